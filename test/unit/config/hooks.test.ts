import { expect, test } from "vitest";
import { completeConfig, loadConfig, showConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const load = (toml: string) => loadConfig(configInput({ toml }));
const problems = (toml: string) => problemsOf(() => load(toml));
const socket = "http+unix://%2Fvar%2Fopt%2Fgitlab%2Fgitlab-workhorse%2Fsockets%2Fsocket";

test("hooks have a minute, and none are set by default", () => {
  const urls = { "pre-receive": undefined, update: undefined, "post-receive": undefined };
  expect(load("").hooks).toEqual({ customHooksDir: undefined, runStored: false, timeoutMs: 60_000, urls, webhookSecret: undefined });
  const toml = `
[hooks]
custom_hooks_dir = "hooks"
timeout = "90s"
pre_receive_url = "http://h/a"
update_url = "http://h/b"
post_receive_url = "http://h/c"
webhook_secret = "known to few"`;
  expect(load(toml).hooks).toEqual({
    ...{ customHooksDir: "/home/u/hooks", runStored: false, timeoutMs: 90_000, webhookSecret: "known to few" },
    urls: { "pre-receive": "http://h/a", update: "http://h/b", "post-receive": "http://h/c" },
  });
  expect(showConfig(configInput({ toml })).toml).not.toContain("known to few");
});

test("the settings of GitLab are read as Gitaly's file has them", () => {
  const toml = `
[gitlab]
url = "${socket}"
relative_url_root = "/git"
secret_file = "/etc/secret"

[gitlab.http-settings]
read_timeout = 60
user = "proxy"
password = "pass"
ca_file = "ca.pem"
ca_path = "/etc/ssl/certs"
self_signed_cert = false`;
  expect(load(toml).gitlab).toEqual({
    ...{ url: socket, relativeUrlRoot: "/git", secret: undefined, secretFile: "/etc/secret", readTimeoutMs: 60_000 },
    ...{ user: "proxy", password: "pass", caFile: "/home/u/ca.pem", caPath: "/etc/ssl/certs" },
  });
  expect(showConfig(configInput({ toml })).toml).not.toContain('"pass"');
  expect(load('gitlab.url = ""').gitlab).toBeUndefined();
});

test("settings with which pushes would go unchecked, or none would be allowed, are refused", () => {
  expect(problems('gitlab.url = "http://h"')).toEqual([expect.stringContaining("gitlab.url: needs gitlab.secret_file")]);
  expect(problems('gitlab.secret = "s"')).toEqual([expect.stringContaining("gitlab.secret: needs gitlab.url")]);
  for (const url of ["gitlab.example.com", "http+unix:///var/socket", "http+unix://socket", "ftp://h"])
    expect(problems(`gitlab.url = "${url}"\ngitlab.secret = "s"`)).toContainEqual(expect.stringContaining("gitlab.url: must be http://"));
});

test("with GitLab, unaware clients are relayed unless configured otherwise", () => {
  const toml = '[gitlab]\nurl = "https://gitlab.example.com"\nsecret_file = "/secret"\n';
  const env = { GITALY_ROUTING_UNAWARE_CLIENTS: "serve" };
  const inputs = [{}, { toml }, { toml: `${toml}[routing]\nunaware_clients = "refuse"` }, { toml, env }];
  expect(inputs.map((input) => loadConfig(configInput(input)).routing.unawareClients)).toEqual(["serve", "relay", "refuse", "serve"]);
  expect(showConfig(configInput({ toml })).toml).toContain('unaware_clients = "relay"  # default with gitlab.url\n');
  const gitlab = { url: "https://gitlab.example.com", secretFile: "/secret" };
  const programs = [{}, { gitlab }, { gitlab, routing: { http: "relay" } }, { gitlab, routing: { unawareClients: "serve" } }] as const;
  expect(programs.map((config) => completeConfig(config, "/").routing.unawareClients)).toEqual(["serve", "relay", "relay", "serve"]);
});
