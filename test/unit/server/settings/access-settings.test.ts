import { expect, test } from "vitest";
import { loadConfig } from "../../../../src/config/index.ts";
import { keys } from "../../../../src/config/keys.ts";
import { accessSettings, type SettingFiles } from "../../../../src/server/settings/access-settings.ts";
import { differencesOf } from "../../../../src/server/settings/setting-digests.ts";
import { configInput } from "../../../support/config/config-input.ts";
import { uncomparedKeys } from "../../../support/config/uncompared-keys.ts";
import { createCertificate } from "../../../support/network/certificates.ts";

/** The lines of a configuration file, and what the node has read from other files. */
type Node = string | readonly [string, Partial<SettingFiles>];

function settingsOf(node: Node) {
  const [toml, files] = typeof node === "string" ? [node, {}] : node;
  const input = configInput({ toml: toml.replaceAll("; ", "\n") });
  const config = loadConfig({ ...input, readFile: (path) => (path.startsWith("/") ? path : input.readFile(path)) });
  const { gitlab, git } = config;
  const { committerName: name = "", committerEmail: email = "" } = git;
  return accessSettings(config, {
    ...{ passwordHashes: undefined, clientCa: undefined, scripts: { common: "", ofRepositories: "" } },
    gitlab: gitlab && { ...gitlab, secret: gitlab.secret ?? "", ca: undefined },
    signer: { committer: { name, email } },
    ...files,
  });
}

function differences(own: Node, ...others: Node[]): string[] {
  const members = others.map((other, i) => ({ node: `n${i + 2}`, settings: settingsOf(other) }));
  return differencesOf(settingsOf(own), members).map(({ kind, setting, nodes }) => `${kind} ${setting} ${nodes.join()}`);
}

const [oldKey, newKey] = [1, 2].map((byte) => JSON.stringify(Buffer.alloc(32, byte).toString("base64")));
const [oldCa = "", newCa = ""] = ["old", "new"].map((subject) => createCertificate({ subject }).certificate);
const token = 'auth.token = "t"';
const tls = 'tls_listen_addr = "127.0.0.1:9"; tls.certificate_path = "c"; tls.key_path = "k"';
const webhook = 'http.auth = "webhook"; http.webhook_url = "http://h"';
const gitlab = 'gitlab.url = "http://h"; gitlab.secret = "s"';
const socket = 'gitlab.url = "http+unix://%2Fsocket"; gitlab.secret = "s"';
const sticking = 'database.sticking.store = "token"';
const rpc = 'rpc = "/gitaly.SSHService/SSHUploadPack"';
const gitConfig = (key: string, value: string) => `git.config = [{ key = "${key}", value = "${value}" }]`;
const signing = (publicKey: string, ...rotated: string[]): Node => [
  "",
  { signer: { committer: undefined, publicKey, knownKeys: [publicKey, ...rotated] } },
];
const users = (...entries: [string, string][]): Node => ["", { passwordHashes: new Map(entries) }];
const scripts = (common: string, ofRepositories?: string): Node => ["", { scripts: { common, ofRepositories } }];

/** A case in which one node sets `key`, and the other does not. */
const only = (key: string, value: string | undefined, both = "", expected = `conflict ${key}`) =>
  [key, both, `${both}; ${key} = ${value}`, expected] as const;

/** The cases of a credential for another service: only one node has it, and both have different ones. */
const outgoing = (key: string, both: string) =>
  [only(key, '"s"', both), [key, `${both}; ${key} = "old"`, `${both}; ${key} = "new"`, `outgoing ${key} (value)`]] as const;

const cases: (readonly [keys: string, Node, Node, expected: string])[] = [
  only("auth.token", '"t"', 'http.auth = "none"'),
  ["auth.token_file", token, 'auth.token_file = "/u"', "conflict auth.token"],
  only("auth.second_token", '"u"', token, "rotation auth.token"),
  only("auth.second_token_file", '"/u"', token, "rotation auth.token"),
  only("auth.transitioning", "true", `${token}; http.auth = "token"`),
  only("cluster.encryption_keys", `[${oldKey}]`),
  only("cluster.encryption", '"preferred"', `cluster.encryption_keys = [${oldKey}]`, "rotation cluster.encryption_keys"),
  only("cluster.require_id", "true"),
  only("database.sticking.secret", oldKey, sticking),
  ["tls.client_ca_path", tls, [tls, { clientCa: oldCa }], "conflict tls.client_ca_path"],
  ["tls.client_ca_path", [tls, { clientCa: newCa }], [tls, { clientCa: oldCa }], "conflict tls.client_ca_path"],
  ["tls.client_ca_path", [tls, { clientCa: oldCa + newCa }], [tls, { clientCa: oldCa }], "rotation tls.client_ca_path"],
  only("tls.min_version", '"TLS 1.3"', tls),
  only("http.auth", '"none"', token),
  ["http.password_file", users(["ada", "$2y$one"]), users(["ada", "$2y$two"]), "conflict http.password_file"],
  only("http.token_keys", `[${oldKey}]`, token),
  only("http.trusted_proxies", '["10.0.0.0/8"]'),
  ["http.trusted_proxies", 'http.trusted_proxies = ["fd00::1"]', 'http.trusted_proxies = ["fd00:1::"]', "conflict http.trusted_proxies"],
  only("http.names", '["git.example.com"]', "", "tolerated http.names"),
  ["http.webhook_url", webhook, webhook.replace("//h", "//i"), "conflict http.webhook_url"],
  ...outgoing("http.webhook_secret", webhook),
  only("http.webhook_timeout", '"1s"', webhook),
  only("http.webhook_grace", '"1s"', webhook),
  ["hooks.custom_hooks_dir gitlab-shell.dir", scripts("a"), scripts("b"), "conflict hooks.custom_hooks_dir"],
  ["hooks.custom_hooks_dir", scripts("", "a"), scripts("", ""), "conflict hooks.custom_hooks_dir (repositories)"],
  only("hooks.run_stored", "true"),
  only("hooks.timeout", '"1s"'),
  ...["pre_receive", "update", "post_receive"].map((phase) => only(`hooks.${phase}_url`, '"http://h"')),
  ...outgoing("hooks.webhook_secret", 'hooks.update_url = "http://h"'),
  ["gitlab.url", "", gitlab, "conflict gitlab.url"],
  ["gitlab.url", gitlab, gitlab.replace("//h", "//i"), "conflict gitlab.url (address)"],
  ["gitlab.secret gitlab.secret_file", gitlab, gitlab.replace('"s"', '"u"'), "conflict gitlab.secret"],
  ["gitlab.second_secret gitlab.second_secret_file", gitlab, `${gitlab}; gitlab.second_secret = "u"`, "rotation gitlab.secret"],
  only("gitlab.relative_url_root", '"/git"', socket),
  ...outgoing("gitlab.http-settings.user", gitlab),
  ...outgoing("gitlab.http-settings.password", gitlab),
  only("gitlab.http-settings.read_timeout", "1", gitlab),
  only("git.max_push_bytes", '"1MiB"', "", "conflict git.max_push_bytes or git.config (receive.maxInputSize)"),
  only("git.max_object_bytes", '"1MiB"'),
  ["git.config", "", gitConfig("receive.denyDeletes", "true"), "conflict git.config (receive.denyDeletes)"],
  ["git.config", "", gitConfig("receive.denyNonFastForwards", "true"), "conflict git.config (receive.denyNonFastForwards)"],
  ["git.config", "", gitConfig("receive.fsck.badDate", "ignore"), "conflict git.config (receive.fsck)"],
  ["git.signing_key", signing("a"), signing("b"), "conflict git.signing_key or git.rotated_signing_keys"],
  ["git.rotated_signing_keys", signing("a", "b"), signing("b", "a"), "rotation git.signing_key or git.rotated_signing_keys"],
  ...["name", "email"].map((part) => only(`git.committer_${part}`, '"x"', "", "conflict git.committer_name or git.committer_email")),
  only("lfs.max_file_bytes", '"1MiB"'),
  only("routing.unaware_clients", '"refuse"'),
  only("rate_limiting", `[{ ${rpc}, interval = "1s", burst = 1 }]`),
  only("concurrency", `[{ ${rpc}, max_concurrency = 1 }]`, "", "tolerated concurrency"),
  ...Object.entries({ max_concurrency: "1", max_queue_length: "1", max_queue_wait: '"1s"' }).map(([name, value]) =>
    only(`pack_objects_limiting.${name}`, value, "", "tolerated pack_objects_limiting"),
  ),
  only("object_storage.on_outage", '"stale"', "", "tolerated object_storage.on_outage"),
];

test.each(cases)("both nodes notice a difference in %s (case %#)", (_keys, a, b, expected) => {
  expect([differences(a, b), differences(b, a), differences(b, b)]).toEqual([[`${expected} n2`], [`${expected} n2`], []]);
});

test("every configuration key is either compared, or listed with the reason why it is not", () => {
  const compared = new Set(cases.flatMap(([names]) => names.split(" ")));
  expect([...compared, ...uncomparedKeys].sort()).toEqual(Object.keys(keys).sort());
});

test.each<[Node, Node]>([
  ['auth.token = "/t "', 'auth.token_file = "/t"'],
  [token, `${token}; http.auth = "token"`],
  ["", tls],
  ["", 'routing.unaware_clients = "relay"; cache.max_bytes = "1GiB"; hooks.webhook_secret = "unused"'],
  ['git.max_push_bytes = "1MiB"', gitConfig("receive.maxinputsize", "1m")],
  [gitConfig("receive.fsck.badDate", "warn"), gitConfig("RECEIVE.fsck.baddate", "warn")],
  ['hooks.update_url = "http://H:80"', 'hooks.update_url = "http://h/"'],
  ['http.trusted_proxies = ["10.1.2.3/8", "fd00::1"]', 'http.trusted_proxies = ["FD00:0:0::0001/128", "10.0.0.0/8"]'],
  ['advertise_host = "a"; http.names = ["a"]', 'advertise_host = "b"; http.names = ["b"]'],
  [users(["ada", "$2y$one"], ["bob", "$2y$two"]), users(["bob", "$2b$two"], ["ada", "$2y$one"])],
  [
    [tls, { clientCa: oldCa + newCa }],
    [tls, { clientCa: `# CAs\n${newCa}${oldCa}${oldCa}` }],
  ],
  [gitlab, socket],
  [gitlab, gitlab.replace("//h", "//h/")],
  [scripts("", "a"), scripts("", undefined)],
])("the same meaning is no difference (case %#)", (a, b) => {
  expect([differences(a, b), differences(b, a)]).toEqual([[], []]);
});

test("neighbouring steps of a rotation are compatible, and the node between two others sees that they are not", () => {
  const [first = "", second = "", third = "", fourth = ""] = [[oldKey], [oldKey, newKey], [newKey, oldKey], [newKey]].map(
    (list) => `${token}; http.token_keys = [${list.join()}]`,
  );
  expect([differences(first, second), differences(second, third), differences(third, fourth)].flat()).toEqual(
    Array(3).fill("rotation http.token_keys n2"),
  );
  expect([differences(first, third), differences(fourth, second)].flat()).toEqual(Array(2).fill("conflict http.token_keys n2"));
  expect(differences(second, third, first)).toEqual(["conflict http.token_keys n3"]);
});
