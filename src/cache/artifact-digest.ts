import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { CodedError } from "../base/index.ts";
import { parseArtifactName } from "../storage/index.ts";

/**
 * The SHA-256 in an artifact's name. Paths are built from it alone, so that no manifest can name a file outside the cache. Errors:
 * `corrupt`.
 */
export function artifactDigest(name: string): string {
  const parts = parseArtifactName(name);
  if (!parts) throw new CodedError("corrupt", "a manifest names an artifact whose name is not valid", { artifact: name.slice(0, 300) });
  return parts.sha256;
}

/** SHA-256 of a file's bytes, in hex. */
export async function digestFile(file: string, signal: AbortSignal): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file, { signal, highWaterMark: 256 * 1024 })) hash.update(chunk as Buffer);
  return hash.digest("hex");
}
