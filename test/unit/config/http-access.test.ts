import { expect, test } from "vitest";
import { loadConfig, showConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const problems = (env: Record<string, string>, toml?: string) =>
  problemsOf(() => loadConfig(configInput({ env, ...(toml === undefined ? {} : { toml }) })));
const key = "0123456789abcdef";
const guarded = { GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: "users", GITALY_HTTP_TOKEN_KEYS: key };

test("the HTTP listener may leave loopback if it asks for passwords, and no other listener may", () => {
  expect(problems({ ...guarded, GITALY_HTTP_ADDR: "0.0.0.0:80" })).toEqual([]);
  expect(problems({ GITALY_HTTP_ADDR: "0.0.0.0:80" })).toEqual([
    expect.stringContaining("give http.auth, listen on loopback, or give --insecure"),
  ]);
  expect(problems({ ...guarded, GITALY_LISTEN_ADDR: "0.0.0.0:80" })).toHaveLength(1);
});

test("passwords and tokens do nothing without http.auth, and so are refused", () => {
  expect(problems({ GITALY_HTTP_PASSWORD_FILE: "users", GITALY_HTTP_TOKEN_KEYS: key })).toEqual([
    expect.stringMatching(/PASSWORD_FILE: needs http\.auth = "basic"$/),
    expect.stringMatching(/TOKEN_KEYS: needs http\.auth/),
  ]);
  expect(problems({ GITALY_HTTP_AUTH: "basic" })).toEqual([expect.stringContaining("needs http.password_file")]);
});

test("the file has all settings of HTTP", () => {
  const http = (toml: string) =>
    loadConfig(configInput({ toml: `[http]\n${toml}\nnames = ["pool.example.com"]\ntoken_keys = ["${key}"]` })).httpAccess;
  const others = { names: ["pool.example.com"], tokenKeys: [key] };
  expect(http('auth = "basic"\npassword_file = "users"')).toEqual({ auth: { method: "basic", passwordFile: "/home/u/users" }, ...others });
  const webhook = 'auth = "webhook"\nwebhook_url = "https://h/ask"\nwebhook_secret = "hush"\nwebhook_timeout = "2s"\nwebhook_grace = "1h"';
  expect(http(webhook)).toEqual({
    auth: { method: "webhook", url: "https://h/ask", secret: "hush", timeoutMs: 2000, graceMs: 3_600_000 },
    ...others,
  });
});

test.each<[string, Record<string, string>, unknown]>([
  ["token, once gRPC asks for it", { GITALY_AUTH_TOKEN: "t" }, { method: "token", secret: "t" }],
  ["nothing, while the token is introduced", { GITALY_AUTH_TOKEN: "t", GITALY_AUTH_TRANSITIONING: "true" }, undefined],
  ["nothing, if the operator says so", { GITALY_AUTH_TOKEN: "t", GITALY_HTTP_AUTH: "none" }, undefined],
  ["basic, if there are users", { ...guarded, GITALY_AUTH_TOKEN: "t" }, { method: "basic", passwordFile: expect.stringMatching(/users$/) }],
  [
    "a webhook, with its deadline",
    { GITALY_HTTP_AUTH: "webhook", GITALY_HTTP_WEBHOOK_URL: "http://h/ask" },
    { method: "webhook", url: "http://h/ask", timeoutMs: 5000, graceMs: 0 },
  ],
])("HTTP is guarded by %s", (_what, env, auth) => {
  expect(loadConfig(configInput({ env })).httpAccess.auth).toEqual(auth);
});

test.each<[Record<string, string>, string]>([
  [{ GITALY_HTTP_AUTH: "token" }, "HTTP_AUTH: needs auth.token"],
  [{ GITALY_HTTP_AUTH: "webhook" }, "HTTP_AUTH: needs http.webhook_url"],
  [{ GITALY_HTTP_WEBHOOK_URL: "http://h" }, 'WEBHOOK_URL: needs http.auth = "webhook"'],
  [{ GITALY_HTTP_AUTH: "none", GITALY_HTTP_ADDR: "0.0.0.0:80", GITALY_AUTH_TOKEN: "t" }, "give http.auth, listen on loopback"],
])("with %j, what is missing is named", (env, problem) => {
  expect(problems(env)).toEqual([expect.stringContaining(problem)]);
});

test("a node with plain directories has users and no tokens", () => {
  const toml = '[[storage]]\nname = "default"\npath = "/r"';
  const { GITALY_HTTP_TOKEN_KEYS: _, ...users } = guarded;
  expect(problems(users, toml)).toEqual([]);
  expect(problems(guarded, toml)).toEqual([expect.stringContaining("have no id that a token could name")]);
});

test("config show hides the keys of tokens and the webhook's secret", () => {
  const webhook = { GITALY_HTTP_AUTH: "webhook", GITALY_HTTP_WEBHOOK_URL: "http://h", GITALY_HTTP_WEBHOOK_SECRET: "hush" };
  expect(showConfig(configInput({ env: webhook })).toml).not.toContain("hush");
  const { toml } = showConfig(configInput({ env: guarded }));
  expect(toml).toContain('token_keys = [ "***" ]');
  expect(toml).not.toContain(key);
});
