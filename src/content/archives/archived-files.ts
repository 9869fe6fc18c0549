import { CodedError } from "../../base/index.ts";
import { maxLfsPointerBytes, parseLfsPointer } from "../blobs/lfs-pointer.ts";
import { whole } from "../whole.ts";
import type { TarHeader, TarReader } from "./tar-reader.ts";

/** A file that git-lfs keeps outside of the repository. */
export interface LargeFile {
  /** Undefined if the source gives no size. */
  readonly sizeBytes: number | undefined;
  readonly content: AsyncIterable<Uint8Array>;
}

/** Opens a large file by the SHA-256 of its content. Undefined if there is none. */
export type OpenLargeFile = (sha256: string, signal: AbortSignal) => Promise<LargeFile | undefined>;

/** A file of an archive. Its content must be read before the next file is taken. */
export interface ArchivedFile {
  readonly header: TarHeader;
  readonly sizeBytes: number;
  readonly content: AsyncIterable<Uint8Array>;
}

/** The files of a tar archive, with large files in the place of their pointers. A pointer to an unknown file stays. */
export async function* archivedFiles(tar: TarReader, openLargeFile: OpenLargeFile, signal: AbortSignal): AsyncGenerator<ArchivedFile> {
  for (let header = await tar.next(); header; header = await tar.next()) {
    const { type, sizeBytes } = header;
    if (type !== "file" || sizeBytes === 0 || sizeBytes > maxLfsPointerBytes) {
      yield { header, sizeBytes, content: tar.content() };
      continue;
    }
    const content = await whole(tar.content());
    const pointer = parseLfsPointer(content);
    const large = pointer && (await openLargeFile(pointer.fileOid, signal));
    if (large) {
      const largeBytes = large.sizeBytes ?? Number(pointer.fileBytes);
      yield { header, sizeBytes: largeBytes, content: exactly(large.content, largeBytes) };
    } else yield { header, sizeBytes, content: once(content) };
  }
}

async function* once(content: Buffer): AsyncGenerator<Buffer> {
  yield content;
}

/** The size stands before the content in an archive, so both must agree. */
async function* exactly(content: AsyncIterable<Uint8Array>, sizeBytes: number): AsyncGenerator<Uint8Array> {
  let received = 0;
  for await (const chunk of content) {
    received += chunk.length;
    if (received > sizeBytes) break;
    yield chunk;
  }
  if (received !== sizeBytes) throw new CodedError("corrupt", "an LFS object does not have the announced size", { sizeBytes, received });
}
