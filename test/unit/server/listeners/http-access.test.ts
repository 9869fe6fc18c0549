import { hostname } from "node:os";
import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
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

test("while the token is introduced, a node admits requests that are relayed with it, but relays none with it", async () => {
  const open = (env: Record<string, string>) => openHttpAccess(loadConfig(configInput({ env })), accessDeps());
  const enforcing = await open({ GITALY_AUTH_TOKEN: "t" });
  const transitioning = await open({ GITALY_AUTH_TOKEN: "t", GITALY_AUTH_TRANSITIONING: "true" });
  const [request, read, ada] = [{ headers: {}, socket: {} }, { access: "read" }, { user: "ada", address: "10.0.0.7" }] as const;
  expect(transitioning.relayHeaders(request, read, ada)).toBeUndefined();
  const headers = enforcing.relayHeaders(request, read, ada) ?? {};
  expect(await transitioning.admit({ ...request, headers }, read, neverAborted)).toEqual(ada);
});
