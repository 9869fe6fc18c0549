import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import type { TempRepo } from "../git/temp-repo.ts";
import { ServerFixture } from "../server/server-fixture.ts";

/** A node in this process whose pages are looked at. */
export interface PagesNode extends AsyncDisposable {
  /** For example `http://127.0.0.1:40321`. */
  readonly url: string;
  readonly addresses: { readonly grpc: string; readonly http: string };
  /** Where a plain disk has its repositories. */
  readonly storageDir: string;
  /** Creates a repository and pushes all refs of `work` to it. Returns the address of its pages, which ends with a slash. */
  push(work: TempRepo, relativePath: string): Promise<string>;
}

/** Starts a node that keeps repositories in an object store, or on a plain disk. */
export async function startPagesNode(
  kind: "object store" | "plain disk" = "object store",
  env: Record<string, string> = {},
): Promise<PagesNode> {
  const nodes = await ServerFixture.open();
  const storageDir = join(nodes.root, "repositories");
  await mkdir(storageDir);
  const onDisk = { toml: `[[storage]]\nname = "default"\npath = "${storageDir}"\n` };
  const { server } = await nodes.start("n1", {}, { env, ...(kind === "plain disk" && onDisk) });
  await server.whenReady(neverAborted);
  const client = new GitalyClient({ addresses: [server.info.grpc] });
  const url = `http://${server.info.http}`;
  return {
    ...{ url, storageDir, addresses: server.info },
    push: async (work, relativePath) => {
      await client.repository.createRepository({ repository: { storageName: "default", relativePath } });
      await work.git("push", "--quiet", "--mirror", `${url}/${relativePath}`);
      return `${url}/${relativePath}/-/`;
    },
    [Symbol.asyncDispose]: async () => {
      await client.close();
      await nodes[Symbol.asyncDispose]();
    },
  };
}
