/** The SHA-256 and size of an LFS object. */
export interface LfsObjectId {
  readonly oid: string;
  readonly size: number;
}

/** Git-lfs takes only smaller blobs for pointers. */
export const lfsPointerCutoffBytes = 1024;

/** Git-lfs also reads the versions of its predecessors, CRLF, and lines of extensions. */
const pointerPattern =
  /^version (?:https:\/\/(?:git-lfs|hawser)\.github\.com\/spec\/v1|http:\/\/git-media\.io\/v\/2)\n(?:ext-\d-.*\n)*oid sha256:([0-9a-f]{64})\nsize (\d{1,15})$/;

/** The object that git-lfs downloads for a blob. Undefined if the blob is not a pointer. */
export function decodeLfsPointer(content: Uint8Array): LfsObjectId | undefined {
  if (content.length >= lfsPointerCutoffBytes) return undefined;
  const text = Buffer.from(content).toString("latin1").trim();
  const [, oid, size] = pointerPattern.exec(text.replace(/(?:\r?\n)+/g, "\n")) ?? [];
  return oid === undefined ? undefined : { oid, size: Number(size) };
}

/** The pointer that git-lfs writes for an object. */
export function encodeLfsPointer({ oid, size }: LfsObjectId): Uint8Array {
  return Buffer.from(`version https://git-lfs.github.com/spec/v1\noid sha256:${oid}\nsize ${size}\n`);
}
