import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hash } from "bcrypt";
import { expect, test } from "vitest";
import { tempDir } from "../../support/base/temp-dir.ts";
import { startPagesNode } from "../../support/http/pages-node.ts";
import { basic } from "../../support/policy/http-users.ts";

test("failed logins limit one client of a trusted proxy, not the others", async () => {
  await using dir = await tempDir();
  const users = join(dir.path, "users");
  await writeFile(users, `ada:${await hash("secret", 4)}\n`, { mode: 0o600 });
  const env = { GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: users, GITALY_HTTP_TRUSTED_PROXIES: "127.0.0.0/8" };
  await using node = await startPagesNode("plain disk", env);
  const login = async (client: string, password: string) =>
    (await fetch(`${node.url}/-/cluster`, { headers: { authorization: basic("ada", password), "x-forwarded-for": client } })).status;
  for (let attempt = 0; attempt < 10; attempt++) expect(await login("192.0.2.1", `wrong ${attempt}`)).toBe(401);
  expect([await login("192.0.2.1", "secret"), await login("192.0.2.2", "secret")]).toEqual([429, 200]);
});
