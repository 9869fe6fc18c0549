import { hostname } from "node:os";
import { expect, test } from "vitest";
import { loadConfig } from "../../../../src/config/index.ts";
import { openHttpAccess } from "../../../../src/server/open-services.ts";
import { configInput } from "../../../support/config/config-input.ts";
import { accessDeps } from "../../../support/policy/http-users.ts";

test("a node answers to every name that it announces or that its operator gives it", async () => {
  const flags = { "advertise-host": "node-1", "advertise-http": "https://git.example.com/base" };
  const access = await openHttpAccess(
    loadConfig(configInput({ flags, env: { GITALY_HTTP_NAMES: "pool.example.com,Other" } })),
    accessDeps(),
  );
  for (const host of ["node-1:8076", "git.example.com", "pool.example.com", "other", hostname()]) access.checkSite({ headers: { host } });
  expect(() => access.checkSite({ headers: { host: "evil.example" } })).toThrow("http.names");
});

test("a password file that cannot be read ends the start", async () => {
  const env = { GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: "none/users" };
  const opening = openHttpAccess(loadConfig(configInput({ env })), accessDeps());
  await expect(opening).rejects.toMatchObject({ code: "bad_config", fields: { key: "http.password_file", errno: "ENOENT" } });
});
