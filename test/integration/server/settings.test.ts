import { chmod, mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { hashSync } from "bcrypt";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../../support/base/until.ts";
import { nodeCommand } from "../../support/cli/node-command.ts";
import { basic } from "../../support/policy/http-users.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

const [ada, bob] = ["ada", "bob"].map((user) => `${user}:${hashSync("pw", 4)}`);
const script = "hooks/pre-receive.d/policy";

test("status names the file that differs and its node, until it is repaired, and the nodes stay ready", async () => {
  await using nodes = await ServerFixture.open();
  const pathOf = (name: string, file: string) => join(nodes.root, `etc-${name}`, file);
  const write = async (name: string, file: string, text: string) => {
    await mkdir(dirname(pathOf(name, file)), { recursive: true });
    await writeFile(pathOf(name, file), text, { mode: 0o755 });
  };
  const start = async (name: string, users: string, peer?: ServerNode) => {
    await write(name, "users", users);
    await write(name, script, "#!/bin/sh\n");
    const files = { GITALY_HTTP_PASSWORD_FILE: pathOf(name, "users"), GITALY_HOOKS_CUSTOM_HOOKS_DIR: pathOf(name, "hooks") };
    const flags = { "node-name": name, ...(peer && { "join-addr": [`http://${peer.server.info.grpc}`] }) };
    const node = await nodes.start(name, flags, { env: { GITALY_HTTP_AUTH: "basic", ...files } });
    await node.server.whenReady(neverAborted);
    return node;
  };
  const first = await start("n1", `${ada}\n${bob}\n`);
  const second = await start("n2", `# Users\r\n${bob}\r\n${ada}`, first);
  const shows = async ({ server }: ServerNode, line: RegExp) => {
    const status = () => nodeCommand(server.info.grpc, ["status"]);
    await until(`status shows ${line}`, async () => line.test((await status()).stdout), 60_000, status);
  };
  const same = /^ok +settings$/m;
  await shows(first, same);

  await write("n2", "users", `${ada}\n`);
  await shows(first, /^FAIL +settings.* http\.password_file differs on n2;/m);
  await shows(second, /^FAIL +settings.* http\.password_file differs on n1;/m);
  expect((await fetch(`http://${second.server.info.http}/-/ready`, { method: "HEAD" })).status).toBe(200);
  const page = async () =>
    (await fetch(`http://${first.server.info.http}/-/cluster`, { headers: { authorization: basic("ada", "pw") } })).text();
  await until(
    "the page shows it",
    async () => /fails?: [^<]*settings.*http\.password_file differs on n2/s.test(await page()),
    30_000,
    page,
  );
  await write("n1", "users", `${ada}\n`);
  await shows(first, same);

  const differs = /^FAIL +settings.* hooks\.custom_hooks_dir differs on n2;/m;
  await chmod(pathOf("n2", script), 0o644);
  await shows(first, differs);
  await chmod(pathOf("n2", script), 0o755);
  await write("n2", `${script}~`, "never runs");
  await shows(first, same);
  await write("n2", script, "#!/bin/sh\nexit 1\n");
  await shows(first, differs);
  await write("n1", script, "#!/bin/sh\nexit 1\n");
  await write("n2", "hooks/repositories/group/app.git/custom_hooks/update", "#!/bin/sh\n");
  await shows(first, /^FAIL +settings\W+hooks\.custom_hooks_dir \(repositories\) differs on n2;/m);

  // Other commands call Status too, and do not wait for peers.
  await using client = new GitalyClient({ addresses: first.server.info.grpc });
  expect((await client.cluster.status({})).checks.map(({ name }) => name)).not.toContain("settings");
});
