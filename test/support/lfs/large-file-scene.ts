import { join } from "node:path";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { ServerFixture } from "../server/server-fixture.ts";

/** Starts a whole node for tests of large files. `env` and `toml` are its settings. */
export async function startLargeFileNode(settings: { readonly env?: Record<string, string>; readonly toml?: (root: string) => string }) {
  const nodes = await ServerFixture.open();
  const { env = {}, toml } = settings;
  const { server } = await nodes.start("n1", {}, { env, ...(toml ? { toml: toml(nodes.root) } : {}) });
  await server.whenReady(neverAborted);
  const client = new GitalyClient({ addresses: [server.info.grpc] });
  return {
    url: `http://${server.info.http}`,
    inboxDir: join(nodes.root, "n1", "lfs"),
    async create(relativePath: string): Promise<void> {
      await client.repository.createRepository({ repository: { storageName: "default", relativePath } });
    },
    [Symbol.asyncDispose]: async () => {
      await client.close();
      await nodes[Symbol.asyncDispose]();
    },
  };
}
