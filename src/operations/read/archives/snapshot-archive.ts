import { type ByteString, mapInSlices } from "../../../base/index.ts";
import { objectFiles } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { Chunks } from "../byte-stream.ts";
import { type TarEntry, tarHeader, writeTar } from "./write-tar.ts";

/**
 * A tar archive of a repository that git can clone from once it is unpacked: refs and objects, but no configuration beyond the object
 * format. It may include unreachable objects.
 */
export async function* snapshotArchive(
  version: RepositoryVersion,
  modifiedSeconds: number,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const { objectDir, shallowOids } = await version.read((view) => view.snapshot(signal), signal);
  const toTarEntry = (path: ByteString, sizeBytes: number, content: Chunks): TarEntry => ({
    blocks: tarHeader(path, sizeBytes, modifiedSeconds),
    sizeBytes,
    content,
  });
  const files = async function* (): AsyncGenerator<TarEntry> {
    for await (const [path, text] of textFiles(version, shallowOids)) {
      const content = Buffer.from(text, "latin1");
      yield toTarEntry(path, content.length, [content]);
    }
    for await (const { path, sizeBytes, content } of objectFiles(objectDir)) yield toTarEntry(`objects/${path}`, sizeBytes, content);
  };
  for await (const chunk of writeTar(files())) {
    signal.throwIfAborted();
    yield chunk;
  }
}

async function* textFiles(
  version: RepositoryVersion,
  shallowOids: ReadonlySet<string> = new Set(),
): AsyncGenerator<readonly [ByteString, ByteString]> {
  const { head, refs, symbolicRefs, objectFormat } = version;
  yield ["HEAD", head === "HEAD" ? `${refs.get(head)?.oid}\n` : `ref: ${head}\n`];
  if (objectFormat !== "sha1") {
    yield ["config", `[core]\n\trepositoryformatversion = 1\n\tbare = true\n[extensions]\n\tobjectformat = ${objectFormat}\n`];
  }
  yield ["refs/", ""];
  yield ["objects/", ""];
  const lines = await mapInSlices(refs.withPrefix("refs/"), ({ name, oid }) => (symbolicRefs.has(name) ? "" : `${oid} ${name}\n`));
  yield ["packed-refs", `# pack-refs with: sorted \n${lines.join("")}`];
  if (shallowOids.size > 0) yield ["shallow", Array.from(shallowOids, (oid) => `${oid}\n`).join("")];
}
