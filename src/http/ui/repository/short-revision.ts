import type { ByteString } from "../../../base/index.ts";
import { decodeText } from "../../../operations/read/index.ts";
import { plainText } from "../layout/plain-text.ts";

/** The name of a branch or tag, or an abbreviated commit id. */
export function shortRevision(revision: ByteString): string {
  return /^[0-9a-f]{40,64}$/.test(revision) ? revision.slice(0, 10) : plainText(decodeText(revision));
}
