import { expect, test } from "vitest";
import { until } from "../../../support/base/until.ts";
import { startGuardedNodes } from "../../../support/policy/guarded-nodes.ts";
import { basic } from "../../../support/policy/http-users.ts";

test("a token that one node revokes ends on both, without a database, and another of the same repository stays valid", async () => {
  await using nodes = await startGuardedNodes(async () => ({
    GITALY_HTTP_AUTH: "token",
    GITALY_AUTH_TOKEN: "the token of the cluster",
    GITALY_HTTP_TOKEN_KEYS: Buffer.alloc(32, 7).toString("base64"),
  }));
  const path = await nodes.create(nodes.members[0]);
  const [revoked = "", kept = ""] = await Promise.all([nodes.token(path, true), nodes.token(path, true)]);
  const statuses = async (token: string) => {
    const urls = nodes.members.flatMap(({ server }) =>
      ["info/refs?service=git-upload-pack", "-/api/branches", "info/lfs/locks"].map(
        (route) => `http://${server.info.http}/${path}/${route}`,
      ),
    );
    const responses = await Promise.all(urls.map((url) => fetch(url, { headers: { Authorization: basic("ci", token) } })));
    await Promise.all(responses.map((response) => response.arrayBuffer()));
    return [...new Set(responses.map(({ status }) => status))].join();
  };
  expect(await statuses(revoked)).toBe("200");
  expect(await nodes.client.cluster.revokeRepositoryToken({ token: revoked })).toMatchObject({ write: true });
  await until("both nodes refuse the token", async () => (await statuses(revoked)) === "401");
  expect(await statuses(kept)).toBe("200");
  expect(nodes.members.flatMap(({ log }) => log).join()).not.toContain(revoked.slice(-43));
});
