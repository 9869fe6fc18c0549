import { expect, test } from "vitest";
import { type ConfigInput, completeConfig, loadClientConfig, loadConfig, showConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const secret = "geheim, u:p@h";

/** Input with token files beside the other sources. */
function input(given: Parameters<typeof configInput>[0], files: Readonly<Record<string, string>> = {}): ConfigInput {
  const base = configInput(given);
  return { ...base, readFile: (path) => files[path] ?? base.readFile(path) };
}

test("the token file beats the environment, which beats the configuration file", () => {
  const toml = "[auth]\ntoken = 'a'";
  const env = { GITALY_AUTH_TOKEN: "b" };
  const flags = { "token-file": "t" };
  expect(loadConfig(input({ toml })).auth.token).toBe("a");
  expect(loadConfig(input({ toml, env })).auth.token).toBe("b");
  expect(loadConfig(input({ toml, env, flags }, { t: `${secret}\n` })).auth.token).toBe(secret);
});

test("an empty token in a file of Gitaly's turns authentication off", () => {
  expect(loadConfig(input({ toml: "[auth]\ntoken = ''\ntransitioning = false" })).auth.token).toBeUndefined();
});

test.each<[string, Readonly<Record<string, string>>, RegExp]>([
  ["missing", {}, /^bad_config command line --token-file: cannot read t: ENOENT$/],
  ["empty", { t: "\n" }, /--token-file: must not be empty$/],
  ["of several lines", { t: `${secret}\n${secret}\n` }, /--token-file: must not contain control characters$/],
])("a token file that is %s is refused", (_what, files, message) => {
  expect(problemsOf(() => loadConfig(input({ flags: { "token-file": "t" } }, files)))).toEqual([expect.stringMatching(message)]);
});

test("no message about a bad token contains it", () => {
  for (const toml of ["auth.token = 4711", "auth.token = ['4711']", 'auth.token = "4711\\u0007"']) {
    const problems = problemsOf(() => loadConfig(input({ toml }))).join();
    expect(problems).toContain("auth.token");
    expect(problems).not.toContain("4711");
  }
});

test("config show masks the token, and the masked one is no token", () => {
  const { toml, settings } = showConfig(input({ flags: { "token-file": "t" } }, { t: secret }));
  expect(toml).toContain('token = "***"  # flag --token-file');
  expect(toml + settings.map(({ value }) => String(value)).join()).not.toContain("geheim");
  expect(problemsOf(() => loadConfig(input({ toml })))).toEqual([expect.stringContaining("auth.token: is masked")]);
});

test("with a token that is asked for, gRPC and HTTP may listen beyond loopback, and gossip may not", () => {
  const open = { "listen-addr": "0.0.0.0:1" };
  const env = { GITALY_AUTH_TOKEN: secret };
  expect(loadConfig(input({ flags: { ...open, "http-addr": "0.0.0.0:2" }, env })).insecure).toBe(false);
  expect(problemsOf(() => loadConfig(input({ flags: open })))).toEqual([
    expect.stringContaining("without authentication; give auth.token, listen on loopback, or give --insecure"),
  ]);
  expect(problemsOf(() => loadConfig(input({ flags: open, env: { ...env, GITALY_AUTH_TRANSITIONING: "true" } })))).toEqual([
    expect.stringContaining("without authentication; turn auth.transitioning off, listen on loopback"),
  ]);
  const gossip = { "gossip-addr": "0.0.0.0:1" };
  expect(problemsOf(() => loadConfig(input({ flags: gossip, env })))).toEqual([expect.stringContaining("--insecure")]);
});

const rotating = "[auth]\ntoken = 'a'\nsecond_token_file = '/second'";

test("the second token comes from its file, and config show masks it", () => {
  const given = input({ toml: rotating }, { "/second": `${secret}\n` });
  expect(loadConfig(given).auth).toEqual({ token: "a", secondToken: secret, transitioning: false });
  expect(showConfig(given).toml).toContain('second_token = "***"');
  expect(JSON.stringify(showConfig(given).settings.map(({ value }) => String(value)))).not.toContain("geheim");
});

test.each([
  ["second_token = 'b'", "needs auth.token"],
  ["token = ''\nsecond_token = 'b'", "needs auth.token"],
  ["token = 'a'\nsecond_token = ''", "must not be empty"],
  ["token = 'a'\nsecond_token = ' '", "must not be blank"],
  ["token = 'a'\nsecond_token = 'a'", "equals auth.token"],
  ["token = 'a'\nsecond_token = 'b'\nsecond_token_file = '/second'", "contradicts auth.second_token"],
  ["token = 'a'\nsecond_token_file = '/missing'", "cannot read /missing"],
])("%j is refused: %s", (auth, message) => {
  const given = input({ toml: `[auth]\n${auth}` }, { "/second": "c" });
  expect(problemsOf(() => loadConfig(given))).toEqual([expect.stringContaining(message)]);
});

test("a program's second token needs a first, also in a complete configuration", () => {
  const auth = { token: undefined, secondToken: "b", transitioning: false };
  for (const rest of [{}, completeConfig({}, "/")]) expect(() => completeConfig({ ...rest, auth }, "/")).toThrow(/needs auth.token/);
});

test("a command sends the first token, and does not need the file of the second", () => {
  const env = { GITALY_CONFIG_FILE: "/node.toml" };
  expect(loadClientConfig(input({ env }, { "/node.toml": rotating })).token).toBe("a");
});
