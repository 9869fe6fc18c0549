import { CodedError, displayText, readWholeBody, toByteString } from "../../../base/index.ts";
import { type HookFile, maxHookBytes, maxHookFiles } from "../../../repository/index.ts";
import { ByteStream, readAll } from "../byte-stream.ts";
import { TarReader } from "./tar-reader.ts";
import { paxHeader, type TarEntry, writeTar } from "./write-tar.ts";

const root = "custom_hooks/";
/** Includes the headers and padding that `hookArchive` writes for the longest paths and link targets. */
const maxArchiveBytes = maxHookBytes + 6144 * (maxHookFiles + 1);

/** A tar archive with the directory `custom_hooks`. */
export function hookArchive(files: readonly HookFile[], modifiedSeconds: number): AsyncIterable<Uint8Array> {
  const toTarEntry = ({ path, type, mode, content }: HookFile): TarEntry => {
    const body = type === "file" ? content : Buffer.alloc(0);
    const name = toByteString(root + path + (type === "directory" && path !== "" ? "/" : ""));
    const linkTarget = type === "link" ? content.toString("latin1") : undefined;
    return {
      blocks: paxHeader({ path: name, sizeBytes: body.length, modifiedSeconds, mode, linkTarget }),
      sizeBytes: body.length,
      content: [body],
    };
  };
  return writeTar([{ path: "", type: "directory", mode: 0o755, content: Buffer.alloc(0) } as const, ...files].map(toTarEntry));
}

/**
 * Reads the entries below `custom_hooks` from a tar archive, which may be empty, and ignores all others. Errors: `invalid_argument`,
 * `limit_exceeded`, those of the stream.
 */
export async function readHookArchive(archive: AsyncIterable<Uint8Array>): Promise<readonly HookFile[]> {
  const bytes = await readWholeBody(archive, maxArchiveBytes, tooLarge);
  if (bytes.length === 0) return [];
  const files: HookFile[] = [];
  try {
    const reader = new TarReader(new ByteStream([bytes]));
    for (let header = await reader.next(); header; header = await reader.next()) {
      const { type, mode, linkTarget, blocks } = header;
      if (blocks.toString("latin1", blocks.length - 255, blocks.length - 250) !== "ustar") throw new Error("no tar header");
      const content = await readAll(reader.content());
      const name = header.path.replace(/^\.\//, "").replace(/\/$/, "");
      // GNU tar stores long names as entries of another type, so they are rejected and never truncated.
      const isHook = name.startsWith(root);
      if (type === "other" && (isHook || name.endsWith("@LongLink"))) throw new Error("unsupported entry");
      if (!isHook || type === "other") continue;
      const path = displayText(name.slice(root.length));
      files.push({ path, type, mode: mode & 0o777, content: type === "link" ? Buffer.from(linkTarget, "latin1") : content });
      if (files.length > maxHookFiles) break;
    }
  } catch {
    throw new CodedError("invalid_argument", "the hooks are not a ustar or pax archive of files, directories and symbolic links");
  }
  if (files.length > maxHookFiles || files.reduce((sum, { content }) => sum + content.length, 0) > maxHookBytes) throw tooLarge();
  return files;
}

function tooLarge(): CodedError {
  return new CodedError("limit_exceeded", `custom hooks may have at most ${maxHookBytes} bytes in ${maxHookFiles} files`, {
    maxHookBytes,
    maxHookFiles,
  });
}
