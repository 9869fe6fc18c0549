import { paxHeader } from "../../../src/operations/read/archives/write-tar.ts";
import type { GitalyCaller } from "../grpc/gitaly-scene.ts";

/** The tar entry of an empty file, or of a symbolic link. */
export function entry(path: string, linkTarget?: string): Buffer {
  return paxHeader({ path, sizeBytes: 0, modifiedSeconds: 0, mode: 0o755, linkTarget });
}

export function archiveOf(...entries: Buffer[]): Buffer {
  return Buffer.concat([...entries, Buffer.alloc(1024)]);
}

/** The archive that GetCustomHooks returns. */
export async function storedHooks(node: GitalyCaller, repository: object): Promise<Buffer> {
  return Buffer.concat((await node.messages("gitaly.RepositoryService/GetCustomHooks", { repository })).map(({ data }) => data));
}
