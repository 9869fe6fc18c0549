import { CodedError, decodeLfsPointer, lfsPointerCutoffBytes } from "../../../base/index.ts";
import { type Chunks, readAll } from "../byte-stream.ts";
import type { TarHeader, TarReader } from "./tar-reader.ts";

/** The content of an LFS object. */
export interface LfsObject {
  /** Undefined if the source gives no size. */
  readonly sizeBytes: number | undefined;
  readonly content: AsyncIterable<Uint8Array>;
}

/** Opens an LFS object by its SHA-256. Undefined if it does not exist. */
export type OpenLfsObject = (sha256: string, signal: AbortSignal) => Promise<LfsObject | undefined>;

/** A file of an archive. Its content must be consumed before the next file is requested. */
export interface ArchivedFile {
  readonly header: TarHeader;
  readonly sizeBytes: number;
  readonly content: Chunks;
}

/** The files of a tar archive, with LFS pointers replaced by their objects. A pointer to a missing object is left as it is. */
export async function* archivedFiles(tar: TarReader, openLfsObject: OpenLfsObject, signal: AbortSignal): AsyncGenerator<ArchivedFile> {
  for (let header = await tar.next(); header; header = await tar.next()) {
    const { type, sizeBytes } = header;
    if (type !== "file" || sizeBytes === 0 || sizeBytes >= lfsPointerCutoffBytes) {
      yield { header, sizeBytes, content: tar.content() };
      continue;
    }
    const content = await readAll(tar.content());
    const pointer = decodeLfsPointer(content);
    const lfsObject = pointer && (await openLfsObject(pointer.oid, signal));
    if (lfsObject) {
      const lfsBytes = lfsObject.sizeBytes ?? pointer.size;
      yield { header, sizeBytes: lfsBytes, content: checkLength(lfsObject.content, lfsBytes) };
    } else yield { header, sizeBytes, content: [content] };
  }
}

/** An archive has the size before the content, so the two must match. */
async function* checkLength(content: AsyncIterable<Uint8Array>, sizeBytes: number): AsyncGenerator<Uint8Array> {
  let received = 0;
  for await (const chunk of content) {
    received += chunk.length;
    if (received > sizeBytes) break;
    yield chunk;
  }
  if (received !== sizeBytes) throw new CodedError("corrupt", "an LFS object does not have the announced size", { sizeBytes, received });
}
