import { type ByteString, CodedError, decodeLfsPointer, lfsPointerCutoffBytes } from "../../../../base/index.ts";
import { isSymbolicLink, typeOfMode } from "../../../../git/index.ts";
import { Attributes, encodingSampleBytes, fileEncoding, readAll, readBlob, streamBlobRange } from "../../../../operations/read/index.ts";
import type { PagesDeps } from "../../page.ts";
import type { PageLocation } from "../repository-view.ts";
import { type Content, openLfsObject } from "./lfs-object.ts";

/** A file as a checkout has it: with its LFS object instead of the pointer. */
export interface OpenFile extends Content {
  readonly path: ByteString;
  readonly isLink: boolean;
  /** Undefined if the blob is no LFS pointer. If its object is `missing`, the content is the pointer. */
  readonly lfs: "stored" | "missing" | undefined;
}

/** A file with the encoding of its text. */
export interface TextFile extends OpenFile {
  /** Undefined if the file is binary. */
  readonly encoding: string | undefined;
  /** The first `encodingSampleBytes`. */
  readonly start: Buffer;
}

/** Opens the file of a tree entry. Errors: `not_found`, also for directories and submodules. */
export async function openFile(
  view: PageLocation,
  { path, mode, oid }: { readonly path: ByteString; readonly mode: number; readonly oid: string },
  deps: PagesDeps,
): Promise<OpenFile> {
  const { version, signal } = view;
  const blob = typeOfMode(mode) === "blob" ? await version.describeObject(oid, {}, signal) : undefined;
  if (!blob) throw new CodedError("not_found", "there is no file at this path");
  const isSmall = blob.sizeBytes < lfsPointerCutoffBytes;
  const pointer = isSmall ? decodeLfsPointer(await readAll(readBlob(version, blob, blob.sizeBytes, signal))) : undefined;
  const lfsObject = pointer && (await openLfsObject(view, pointer.oid, deps, signal));
  const content: Content = lfsObject ?? { ...blob, read: (range) => streamBlobRange(version, blob, range, signal) };
  return { ...content, path, isLink: isSymbolicLink(mode), lfs: pointer && (lfsObject ? "stored" : "missing") };
}

/** Reads the start of a file to find its encoding. */
export async function withEncoding({ version, commitOid = "", signal }: PageLocation, file: OpenFile): Promise<TextFile> {
  const start = await readAll(file.read({ from: 0, to: Math.min(file.sizeBytes, encodingSampleBytes) }));
  return { ...file, start, encoding: await fileEncoding(start, file.path, new Attributes(version, commitOid), signal) };
}
