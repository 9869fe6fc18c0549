import { expect, test } from "vitest";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

test("token create prints the token alone, for a script, or with its facts as JSON", async () => {
  const asked: unknown[] = [];
  const createRepositoryToken = async (request: unknown) => {
    asked.push(request);
    return { token: "gitaly-token-1.x", expiresAtMs: "1700000000000" };
  };
  const deps = { connect: fakeConnect({ cluster: { createRepositoryToken } }) };
  expect((await runFakeCli("token create a.git", { deps })).stdout).toBe("gitaly-token-1.x\n");
  const { stdout } = await runFakeCli("token create a.git --write --expires 7d --json", { deps });
  expect(JSON.parse(stdout)).toEqual({
    ...{ relative_path: "a.git", write: true },
    expires_at: "2023-11-14T22:13:20.000Z",
    token: "gitaly-token-1.x",
  });
  const repository = { storageName: "default", relativePath: "a.git" };
  expect(asked).toEqual([
    { repository, write: false, lifetimeMs: "3600000" },
    { repository, write: true, lifetimeMs: "604800000" },
  ]);
  expect(await runFakeCli("token create a.git --expires 1s", { deps })).toMatchObject({ code: 2, stdout: "" });
});

test("token revoke takes the token as an argument or from standard input, and never prints it", async () => {
  const requests: unknown[] = [];
  const revokeRepositoryToken = async (request: unknown) => {
    requests.push(request);
    return { repositoryId: "1234", write: true, expiresAtMs: "1700000000000" };
  };
  const deps = { connect: fakeConnect({ cluster: { revokeRepositoryToken } }) };
  expect((await runFakeCli("token revoke gitaly-token-1.x", { deps })).stdout).toBe(
    "revoked the write token for the repository with id 1234 (expiry 2023-11-14T22:13:20.000Z); all nodes refuse it within seconds\n",
  );
  const { stdout } = await runFakeCli("token revoke --json", { deps, stdin: [Buffer.from("\uFEFFgitaly-token-1.x \r\n")] });
  expect(JSON.parse(stdout)).toEqual({ repository_id: "1234", write: true, expires_at: "2023-11-14T22:13:20.000Z" });
  await runFakeCli("token revoke", { deps, stdin: [Buffer.from("\uFEFFgitaly-token-1.x\r\n", "utf16le")] });
  expect(requests).toEqual(Array(3).fill({ token: "gitaly-token-1.x" }));
  expect(await runFakeCli("token revoke", { deps, stdin: [Buffer.from("\n")] })).toMatchObject({ code: 2, stdout: "" });
});
