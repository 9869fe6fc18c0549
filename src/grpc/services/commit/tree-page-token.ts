import { type ByteString, CodedError } from "../../../base/index.ts";

/** Bounds the JSON that is parsed. A path of 40,000 bytes fits in any encoding. */
const maxTokenLength = 512 * 1024;

/** Where a page of a tree's listing begins. */
export interface TreePageToken {
  /** The entry before the page: its path, or its object in tokens of Gitaly before 17. */
  readonly after: { readonly path: ByteString } | { readonly oid: string };
  /** The tree of the first page. Later pages list the same one, regardless of concurrent pushes. */
  readonly treeOid?: string;
}

/** Writes a token as Gitaly does. JSON cannot hold a name that is not UTF-8, which gets a field of its own. */
export function writeTreePageToken(path: ByteString, treeOid: string): string {
  const bytes = Buffer.from(path, "latin1");
  const text = bytes.toString("utf8");
  const exact = Buffer.from(text, "utf8").equals(bytes) ? {} : { path_hex: bytes.toString("hex") };
  return Buffer.from(JSON.stringify({ file_name: text, tree_oid: treeOid, ...exact })).toString("base64");
}

/** Reads any token: what is not Gitaly's JSON is an object id. Errors: `invalid_argument` if it is too long. */
export function readTreePageToken(token: string): TreePageToken {
  if (token.length > maxTokenLength)
    throw new CodedError("invalid_argument", `the page token is too long: it may have at most ${maxTokenLength} characters`);
  try {
    const fields: unknown = JSON.parse(Buffer.from(token, "base64").toString("utf8"));
    if (typeof fields === "object" && fields !== null) {
      const { file_name: name, tree_oid: treeOid, path_hex: hex } = fields as Record<string, unknown>;
      const bytes = typeof hex === "string" ? Buffer.from(hex, "hex") : Buffer.from(String(name ?? ""), "utf8");
      return {
        after: { path: bytes.toString("latin1") },
        ...(typeof treeOid === "string" && /^[0-9a-f]{40,64}$/.test(treeOid) && { treeOid }),
      };
    }
  } catch {
    // Not JSON, so an object id.
  }
  return { after: { oid: token } };
}
