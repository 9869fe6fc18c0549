import { isIP } from "node:net";
import type { Config } from "../../config/index.ts";
import type { Signer } from "../../git/index.ts";
import type { GitlabOptions } from "../../hooks/index.ts";
import { parseCertificates } from "../../network/index.ts";
import { acceptedTokens } from "../../policy/auth/index.ts";
import type { ScriptDigests } from "./script-digests.ts";

/** What a setting means on one node, whatever its spelling and its paths. The values may be secrets. */
export interface Setting {
  /** The value that the node applies or sends. Undefined if it only verifies. */
  readonly used: string | undefined;
  /** All values that the node accepts. */
  readonly accepted: readonly string[];
  /** Why a difference is only a note. `tolerated`: hosts may differ on purpose. `outgoing`: another service verifies it, and may accept both. */
  readonly ifDifferent?: "tolerated" | "outgoing";
}

/** By name. A setting that has no effect on the node is undefined, and is not compared. */
export type Settings = Readonly<Record<string, Setting | undefined>>;

/** What the node uses now of the files that its configuration names. */
export interface SettingFiles {
  readonly passwordHashes: ReadonlyMap<string, string> | undefined;
  /** In PEM. */
  readonly clientCa: string | undefined;
  readonly gitlab: GitlabOptions | undefined;
  readonly scripts: ScriptDigests;
  readonly signer: Pick<Signer, "publicKey" | "knownKeys" | "committer">;
}

/** Stands for a missing secret or CA. No configured value contains a control character. */
const none = "\0";

/**
 * The settings that decide who has access, and which pushes and calls are accepted. Nodes of different versions compare them, so a setting
 * whose values change their form needs a new name.
 */
export function accessSettings(config: Config, files: SettingFiles): Settings {
  return {
    ...clusterSettings(config, files),
    ...httpSettings(config, files),
    ...hookSettings(config, files),
    ...gitlabSettings(files),
    ...gitSettings(config, files),
    ...limitSettings(config),
  };
}

function clusterSettings({ auth, cluster, database, grpcOverTls, https, tls }: Config, { clientCa }: SettingFiles): Settings {
  const gossipKeys = cluster.encryptionKeys.map((key) => Buffer.from(key, "base64").toString("hex"));
  const plaintext = cluster.encryption === "required" ? [] : [none];
  const clientCas = clientCa === undefined ? [none] : parseCertificates(clientCa).map(({ fingerprint256 }) => fingerprint256);
  return {
    "auth.token": slots(acceptedTokens(auth).map((token) => token.trim())),
    "auth.transitioning": auth.token === undefined ? undefined : exact(auth.transitioning),
    "cluster.encryption_keys": slots(cluster.encryption === "accepted" ? [none, ...gossipKeys] : [...gossipKeys, ...plaintext]),
    "cluster.require_id": exact(cluster.requireId),
    "database.sticking.secret": database.sticking.store === "token" ? slots(database.sticking.secrets ?? []) : undefined,
    "tls.client_ca_path": grpcOverTls && { used: undefined, accepted: [...new Set(clientCas)] },
    "tls.min_version": (grpcOverTls ?? https) && exact(tls.minVersion),
  };
}

function httpSettings({ httpAccess, advertiseHost, advertiseHttp }: Config, { passwordHashes }: SettingFiles): Settings {
  const { auth, tokenKeys, names, trustedProxies = [] } = httpAccess;
  const ownNames = [advertiseHost, advertiseHttp && new URL(advertiseHttp).hostname].map((name) => name?.toLowerCase());
  const sharedNames = names.map((name) => name.toLowerCase()).filter((name) => !ownNames.includes(name));
  // The prefixes `$2a$`, `$2b$` and `$2y$` name the same algorithm.
  const users = passwordHashes && [...passwordHashes].map(([user, hash]) => `${user}:${hash.slice("$2y$".length)}`);
  return {
    "http.auth": exact(auth?.method),
    "http.password_file": users && unordered(users),
    "http.token_keys": slots(tokenKeys),
    "http.trusted_proxies": unordered(trustedProxies.map(networkBits)),
    "http.names": auth ? undefined : { ...unordered(sharedNames), ifDifferent: "tolerated" },
    ...(auth?.method === "webhook" && {
      "http.webhook_url": exact(normalUrl(auth.url)),
      ...outgoing("http.webhook_secret", auth.secret),
      "http.webhook_timeout": exact(auth.timeoutMs),
      "http.webhook_grace": exact(auth.graceMs),
    }),
  };
}

function hookSettings({ hooks }: Config, { scripts }: SettingFiles): Settings {
  return {
    "hooks.custom_hooks_dir": exact(scripts.common),
    "hooks.custom_hooks_dir (repositories)": scripts.ofRepositories === undefined ? undefined : exact(scripts.ofRepositories),
    "hooks.run_stored": exact(hooks.runStored === true),
    "hooks.timeout": exact(hooks.timeoutMs),
    "hooks.pre_receive_url": exact(normalUrl(hooks.urls["pre-receive"])),
    "hooks.update_url": exact(normalUrl(hooks.urls.update)),
    "hooks.post_receive_url": exact(normalUrl(hooks.urls["post-receive"])),
    ...(Object.values(hooks.urls).some(Boolean) && outgoing("hooks.webhook_secret", hooks.webhookSecret)),
  };
}

function gitlabSettings({ gitlab }: SettingFiles): Settings {
  if (!gitlab) return { "gitlab.url": exact(false) };
  const { url, relativeUrlRoot, secret, secondSecret, user, password, readTimeoutMs } = gitlab;
  // A node on GitLab's own host may use a socket, whose path is the host's business.
  const isSocket = url.startsWith("http+unix:");
  return {
    "gitlab.url": exact(true),
    "gitlab.url (address)": isSocket ? undefined : exact(normalUrl(url)?.replace(/\/+(?=\?|$)/, "")),
    "gitlab.relative_url_root": isSocket ? exact(relativeUrlRoot.replaceAll(/^\/+|\/+$/g, "")) : undefined,
    "gitlab.secret": slots([secret, ...(secondSecret ? [secondSecret] : [])].map((one) => one.trim())),
    ...(!isSocket && { ...outgoing("gitlab.http-settings.user", user), ...outgoing("gitlab.http-settings.password", password) }),
    "gitlab.http-settings.read_timeout": exact(readTimeoutMs),
  };
}

function gitSettings({ git }: Config, { signer }: SettingFiles): Settings {
  // Git ignores the case of message ids, and the last entry wins.
  const severities = new Map(Object.entries(git.fsck.pushedObjects).map(([id, severity]) => [id.toLowerCase(), severity]));
  const { publicKey = none, knownKeys = [], committer } = signer;
  return {
    "git.max_push_bytes or git.config (receive.maxInputSize)": exact(git.maxPackBytes),
    "git.max_object_bytes": exact(git.maxNewObjectBytes),
    "git.config (receive.denyDeletes)": exact(git.pushRestrictions?.denyDeletes === true),
    "git.config (receive.denyNonFastForwards)": exact(git.pushRestrictions?.denyNonFastForwards === true),
    "git.config (receive.fsck)": unordered([...severities].map((entry) => entry.join("="))),
    "git.signing_key or git.rotated_signing_keys": slots([publicKey, ...knownKeys]),
    "git.committer_name or git.committer_email": exact(committer && [committer.name, committer.email]),
  };
}

function limitSettings({ lfs, limits, routing, objectStorage }: Config): Settings {
  const { limit, maxQueueLength, maxQueueWaitMs } = limits.packObjects;
  const concurrency = limits.concurrency.map((one) => [one.method, one.limit, one.maxQueueLength, one.maxQueueWaitMs].join());
  return {
    "lfs.max_file_bytes": exact(lfs.maxFileBytes),
    "routing.unaware_clients": exact(routing.unawareClients === "refuse"),
    rate_limiting: unordered(limits.rates.map(({ method, intervalMs, burst }) => [method, intervalMs, burst].join())),
    concurrency: { ...unordered(concurrency), ifDifferent: "tolerated" },
    pack_objects_limiting: { ...exact([limit, maxQueueLength, maxQueueWaitMs]), ifDifferent: "tolerated" },
    "object_storage.on_outage": { ...exact(objectStorage.onOutage), ifDifferent: "tolerated" },
  };
}

/** A value that must be the same on every node. */
function exact(value: unknown): Setting {
  return slots([JSON.stringify(value ?? null)]);
}

/** A credential for another service, which holds the second slot during a rotation. Either all nodes have one, or none. */
function outgoing(name: string, value: string | undefined): Settings {
  return {
    [name]: exact(value !== undefined),
    [`${name} (value)`]: value === undefined ? undefined : { ...exact(value), ifDifferent: "outgoing" },
  };
}

function unordered(values: readonly string[]): Setting {
  return exact([...new Set(values)].sort());
}

/** Secrets of which the node sends the first, and accepts all. */
function slots([used = none, ...others]: readonly string[]): Setting {
  return { used, accepted: [...new Set([used, ...others])] };
}

function normalUrl(url: string | undefined): string | undefined {
  return url !== undefined && URL.canParse(url) ? new URL(url).href : url;
}

/** The family and the leading bits of a network, which are the same for all its spellings. */
function networkBits(network: string): string {
  const [address = "", length] = network.split("/");
  const binary = (groups: readonly string[], radix: number, width: number) =>
    groups.map((group) => Number.parseInt(group, radix).toString(2).padStart(width, "0")).join("");
  const leading = (bits: string) => bits.slice(0, Number(length ?? bits.length));
  if (isIP(address) !== 6) return `4/${leading(binary(address.split("."), 10, 8))}`;
  const halves = new URL(`http://[${address}]`).hostname.slice(1, -1).split("::");
  const [head = "", tail = ""] = halves.map((half) => binary(half.split(":").filter(Boolean), 16, 16));
  return `6/${leading(head + tail.padStart(128 - head.length, "0"))}`;
}
