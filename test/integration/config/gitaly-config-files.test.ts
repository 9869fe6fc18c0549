import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { loadConfig } from "../../../src/config/index.ts";
import { configInput } from "../../support/config/config-input.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

// The keys that each distribution writes by default. Their values lead into the test's directory.
const files: Readonly<Record<string, (dir: string) => string>> = {
  Omnibus: (dir) => `
    socket_path = "${dir}/gitaly.socket"
    runtime_dir = "${dir}/run"
    bin_dir = "${dir}/bin"
    prometheus_listen_addr = "localhost:0"
    storage = [{ name = "default", path = "${dir}/repositories" }]
    logging = { dir = "${dir}/log", format = "json" }
    git = { bin_path = "git", use_bundled_binaries = true, ignore_gitconfig = true }
    gitlab = { url = "http+unix://${encodeURIComponent(`${dir}/workhorse.socket`)}", relative_url_root = "" }
    gitlab-shell = { dir = "${dir}/shell" }`,
  GDK: (dir) => `
    socket_path = "${dir}/gitaly.socket"
    auth = {}
    git = { use_bundled_binaries = true, catfile_cache_size = 10, ignore_gitconfig = true }
    storage = [{ name = "default", path = "${dir}/repositories" }]
    logging = { level = "info", format = "json", dir = "${dir}/log" }
    gitaly-ruby = { dir = "${dir}/ruby" }
    gitlab-shell = { dir = "${dir}/shell" }
    gitlab = { url = "http://127.0.0.1:3000", http-settings = { self_signed_cert = false } }`,
  "the Helm chart": (dir) => `
    listen_addr = ":8075"
    prometheus_listen_addr = ":0"
    graceful_restart_timeout = "25s"
    storage = [{ name = "default", path = "${dir}/repositories" }]
    logging = { format = "json", dir = "${dir}/log" }
    auth = { token = "secret" }
    git = { ignore_gitconfig = true }
    gitlab-shell = { dir = "${dir}/elsewhere", gitlab_url = "of an older Gitaly" }
    gitlab = { url = "http://127.0.0.1:8181/", secret_file = "${dir}/shell/.gitlab_shell_secret", http-settings = {} }
    hooks = { custom_hooks_dir = "${dir}/shell/hooks" }`,
  "the example, with its stray lines": (dir) => `
    socket_path = "${dir}/gitaly.socket"
    internal_clients = ["gitlab-kas"]
    storage = [{ name = "default", path = "${dir}/repositories", dir = "/ruby", sentry_environment = "" }]
    hooks = { custom_hooks_dir = "${dir}/shell/hooks", post_receive_wait_timeout = "60s" }
    archive_cache = { enabled = true }
    gitlab = { url = "http://127.0.0.1:3000", secret_file = "${dir}/shell/.gitlab_shell_secret" }`,
};

test.each(Object.entries(files))("the configuration file of %s starts a node", async (_, file) => {
  await using fixture = await ServerFixture.open();
  const { root } = fixture;
  for (const name of ["repositories", "shell"]) await mkdir(join(root, name));
  await writeFile(join(root, "shell", ".gitlab_shell_secret"), "shared\n");
  const toml = file(root);
  expect(loadConfig(configInput({ toml }))).toMatchObject({
    gitlab: { secretFile: join(root, "shell", ".gitlab_shell_secret") },
    hooks: { customHooksDir: join(root, "shell", "hooks") },
  });
  const { server } = await fixture.start("node", {}, { toml });
  await server.whenReady(neverAborted);
});

test("a secret in the file comes before the default secret file", () => {
  const toml = 'gitlab-shell = { dir = "/shell" }\ngitlab = { url = "http://127.0.0.1:3000", secret = "shared" }';
  expect(loadConfig(configInput({ toml })).gitlab).toMatchObject({ secret: "shared", secretFile: undefined });
});

test("auth.token_file gives the token, and contradicts auth.token", () => {
  const load = (auth: string) => {
    const input = configInput({ toml: `auth = { ${auth} }` });
    return loadConfig({ ...input, readFile: (path) => (path === "/token" ? "secret\n" : input.readFile(path)) });
  };
  expect(load('token_file = "/token"').auth.token).toBe("secret");
  expect(() => load('token_file = "/token", token = "other"')).toThrow(expect.objectContaining({ code: "bad_config" }));
});

test("max_concurrency comes before max_per_repo", () => {
  const toml = 'concurrency = [{ rpc = "/gitaly.RefService/ListRefs", max_concurrency = 3, max_per_repo = 5 }]';
  expect(JSON.stringify(loadConfig(configInput({ toml })).limits)).toContain('"limit":3');
});
