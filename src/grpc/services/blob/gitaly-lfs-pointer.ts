/** A parsed Git LFS pointer. */
interface LfsPointer {
  /** The SHA-256 of the LFS object. */
  readonly fileOid: string;
  readonly fileBytes: string;
}

/** Gitaly takes no larger blob for a pointer. */
export const maxLfsPointerBytes = 200;

/** Parses an LFS pointer by the rule of Gitaly's blob RPCs, which differs from git-lfs's. Undefined if `content` is not one. */
export function parseLfsPointer(content: Uint8Array): LfsPointer | undefined {
  if (content.length > maxLfsPointerBytes) return undefined;
  const text = Buffer.from(content).toString("latin1");
  if (!text.startsWith("version https://git-lfs.github.com/spec")) return undefined;
  const fileOid = /^oid sha256:([0-9a-f]{64})$/m.exec(text)?.[1];
  const fileBytes = /^size ([0-9]{1,18})$/m.exec(text)?.[1];
  return fileOid === undefined || fileBytes === undefined ? undefined : { fileOid, fileBytes };
}
