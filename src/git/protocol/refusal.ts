import type { GitService } from "../git.ts";
import { encodePkt } from "./pkt-line.ts";
import { sideBand } from "./side-band.ts";

/**
 * A response that rejects a request of `git-upload-pack` or `git-receive-pack` before any work, with a reason that git shows to its user.
 */
export function refusal(service: GitService, reason: string): Uint8Array {
  const text = Buffer.from(reason.slice(0, 1000));
  if (service === "git-upload-pack") return encodePkt(Buffer.concat([Buffer.from("ERR "), text]));
  return Buffer.concat([...sideBand(3, text), Buffer.from("0000")]);
}
