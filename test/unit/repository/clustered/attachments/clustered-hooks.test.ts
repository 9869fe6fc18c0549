import { expect, test } from "vitest";
import { neverAborted, quarantinePath, systemClock, systemRandom } from "../../../../../src/base/index.ts";
import { nodesWithoutRelay } from "../../../../../src/cluster/membership/live-nodes.ts";
import { Hooks } from "../../../../../src/hooks/index.ts";
import { silentLogger } from "../../../../../src/observability/index.ts";
import { type ClusteredHooksDeps, clusteredHooks } from "../../../../../src/repository/clustered/attachments/clustered-hooks.ts";
import { QuarantineRegistry } from "../../../../../src/repository/quarantine-registry.ts";
import { memberInfo, memberView } from "../../../../support/cluster/member-view.ts";
import { pusher } from "../../../../support/hooks/hook-scenes.ts";

test.each([
  [{ version: "0.2.0" }, quarantinePath("0123", "n1")],
  [{ version: "0.1.0" }, undefined],
  [{ version: "0.1.0", status: "draining" }, undefined],
  [{ version: "0.1.0", status: "left" }, quarantinePath("0123", "n1")],
] as const)("with a member %j, GitLab gets the quarantine's name %s", async (peer, expected) => {
  const shared = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const bodies: { env: string }[] = [];
  const gitlab = { url: "http://gitlab.test", relativeUrlRoot: "", secret: "s", readTimeoutMs: 60_000 };
  const hooks = new Hooks(
    { gitlab: { ...gitlab, user: undefined, password: undefined, ca: undefined } },
    {
      ...shared,
      git: { runHook: () => Promise.reject(new Error("not needed")) },
      post: async (_url, body) => {
        bodies.push(JSON.parse(body));
        return { status: 200, body: '{"status":false}' };
      },
    },
  );
  const view = memberView("n1", [memberInfo("n1"), memberInfo("n2", peer)], ["n1"]);
  const cluster = { self: "n1", nodes: () => new Map(), isMine: () => true, withoutRelay: () => nodesWithoutRelay(view) };
  // The check uses neither the store nor the cache.
  const unused = {} as Pick<ClusteredHooksDeps, "store" | "storage" | "copies">;
  const stored = { directoryToRun: async () => undefined, warnIfSkipped: async () => {} };
  await using pushHooks = clusteredHooks({ ...shared, ...unused, hooks, cluster, stored, quarantines: new QuarantineRegistry() });
  const push = await pushHooks.begin(
    {
      repository: { storageName: "default", relativePath: "a.git" },
      caller: pusher,
      symbolicRefs: new Map(),
      base: 1,
    },
    () => {},
  );
  await push?.preReceive({ commands: [] }, { gitDir: "/view", objectDir: "/quarantine/0123" }, neverAborted);
  expect(bodies.map(({ env }) => JSON.parse(env).GIT_OBJECT_DIRECTORY_RELATIVE)).toEqual([expected]);
});
