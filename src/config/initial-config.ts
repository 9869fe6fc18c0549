import { statfsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { stringify } from "smol-toml";
import { configFileVariable, type Random } from "../base/index.ts";
import { envName, type KeyName, keys } from "./keys.ts";
import { type ConfigInput, mergeSources } from "./merge.ts";
import { defaultDataDir } from "./paths.ts";
import { configError, type Problem } from "./problems.ts";

const requiredKeys = ["object_storage.url", "database.url"] as const;
const secretBytes = 32;

/**
 * Returns the text of a configuration file for every host of a new cluster: listeners on all interfaces, new secrets, a cache size for
 * this host's disk, and the object store and database that the flags or the environment name. Errors: `bad_config`.
 */
export function initialConfig(input: ConfigInput, random: Random, freeBytesOf: (dir: string) => number = freeBytesAt): string {
  // The variable names the file that is to be written.
  const { settings, problems } = mergeSources({ ...input, env: { ...input.env, [configFileVariable]: undefined } });
  if (problems.length > 0) throw configError(problems);
  const missing = requiredKeys.filter((key) => !settings.has(key));
  if (missing.length > 0) throw configError(missing.map(missingProblem));

  const line = (name: string, value: unknown) => stringify({ [name]: value }).trim();
  const given = (key: KeyName) => settings.get(key)?.raw;
  const secret = (encoding: "base64" | "hex") => Buffer.from(random.bytes(secretBytes)).toString(encoding);
  const cacheDir = settings.get("cache.dir")?.value ?? settings.get("data_dir")?.value;
  const freeBytes = freeBytesOf(resolve(input.cwd, typeof cacheDir === "string" ? cacheDir : defaultDataDir(input.env)));
  return `# The same file on every host of the cluster. It contains secrets.

# gRPC, and git over HTTP, on every IPv4 and IPv6 interface. Neither uses TLS: see docs/guides/security.md.
listen_addr = "[::]:8075"
http_addr = "[::]:8076"
# Other nodes reach a host at its first external address. To name another, set GITALY_ADVERTISE_HOST there.

[auth]
# Authenticates gRPC clients and the nodes to each other. Over HTTP it is an administrator's password.
${line("token", secret("hex"))}

[http]
# Git needs the token above or a repository token. For users, add auth = "basic" and password_file.
# Signs the repository tokens of "gitaly token create".
${line("token_keys", [secret("base64")])}

[cluster]
# The number of nodes that keep a repository cached. With 1, a failover starts cold.
replicas = 2
# Whom a node contacts first, instead of --join-addr.
# join_addrs = ["http://HOST-1", "http://HOST-2"]
# Gossip, over UDP and TCP.
gossip_addr = "[::]:7946"
${line("encryption_keys", [secret("base64")])}

[cache]
# Half of the free disk space of the host that wrote this file. On a smaller disk the cache stops before the disk is full,
# but compactions need room too: set GITALY_CACHE_MAX_BYTES there.
${line("max_bytes", roundedSize(freeBytes / 2))}

[object_storage]
# Holds the repositories. Back it up.
${line("url", given("object_storage.url"))}

[database]
# Holds only an index of the object store, which can be rebuilt.
${line("url", given("database.url"))}
${line("replicas", given("database.replicas"))}
`;
}

/** The free space on the disk that holds `dir`, or will hold it. */
function freeBytesAt(dir: string): number {
  try {
    const { bavail, bsize } = statfsSync(dir);
    return bavail * bsize;
  } catch (error) {
    if (dirname(dir) === dir) throw error;
    return freeBytesAt(dirname(dir));
  }
}

function roundedSize(bytes: number): string {
  return bytes >= 4 * 2 ** 30 ? `${Math.floor(bytes / 2 ** 30)}GiB` : `${Math.max(1, Math.floor(bytes / 2 ** 20))}MiB`;
}

function missingProblem(key: (typeof requiredKeys)[number]): Problem {
  const message = `is required, because all hosts must share it; give a URL with a password in ${envName(key)}`;
  return { code: "bad_config", where: "command line", name: `--${keys[key].flag}`, message };
}
