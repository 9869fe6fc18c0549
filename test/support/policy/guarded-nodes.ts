import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../base/until.ts";
import { ServerFixture, type ServerNode } from "../server/server-fixture.ts";

/** Two nodes that share repositories out, and a client of theirs. */
export interface GuardedNodes extends AsyncDisposable {
  readonly root: string;
  readonly members: readonly [ServerNode, ServerNode];
  readonly client: GitalyClient;
  /** Creates a repository whose owner is the given member. Returns its path. */
  create(owner: ServerNode): Promise<string>;
  /** Makes a token that is valid for an hour. */
  token(relativePath: string, write: boolean): Promise<string>;
}

/** Starts two nodes whose HTTP listeners are guarded as `env` says. `env` may need the directory of the nodes. */
export async function startGuardedNodes(env: (root: string) => Promise<Record<string, string>>): Promise<GuardedNodes> {
  const fixture = await ServerFixture.open();
  const settings = { env: await env(fixture.root) };
  const first = await fixture.start("n1", {}, settings);
  await first.server.whenReady(neverAborted);
  const second = await fixture.start("n2", { "join-addr": [`http://${first.server.info.grpc}`] }, settings);
  await second.server.whenReady(neverAborted);
  const members = [first, second] as const;
  const token = settings.env["GITALY_AUTH_TOKEN"];
  const client = new GitalyClient({ addresses: members.map(({ server }) => server.info.grpc), ...(token === undefined ? {} : { token }) });
  await until(
    "both members are ready",
    async () => (await client.cluster.listMembers({})).members.filter(({ status }) => status === "ready").length === 2,
  );
  const repository = (relativePath: string) => ({ storageName: "default", relativePath });
  return {
    ...{ root: fixture.root, members, client },
    create: async ({ server }) => {
      for (let i = 0; ; i++) {
        const path = `repo-${i}.git`;
        const { owners } = await client.cluster.route({ repository: repository(path) });
        if (owners[0]?.name !== server.info.node) continue;
        await client.repository.createRepository({ repository: repository(path) });
        return path;
      }
    },
    token: async (relativePath, write) =>
      (await client.cluster.createRepositoryToken({ repository: repository(relativePath), write, lifetimeMs: "3600000" })).token,
    [Symbol.asyncDispose]: async () => {
      await client.close();
      await fixture[Symbol.asyncDispose]();
    },
  };
}
