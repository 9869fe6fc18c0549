import { stringify } from "smol-toml";
import { configFileVariable, type Random } from "../base/index.ts";
import { envName, type KeyName, keys } from "./keys.ts";
import { type ConfigInput, mergeSources } from "./merge.ts";
import { configError, type Problem } from "./problems.ts";

const requiredKeys = ["object_storage.url", "database.url"] as const;
const secretBytes = 32;

/**
 * Returns the text of a configuration file for every host of a new cluster: listeners on all interfaces, new secrets, and the object store
 * and database that the flags or the environment name. Errors: `bad_config`.
 */
export function initialConfig(input: ConfigInput, random: Random): string {
  // The variable names the file that is to be written.
  const { settings, problems } = mergeSources({ ...input, env: { ...input.env, [configFileVariable]: undefined } });
  if (problems.length > 0) throw configError(problems);
  const missing = requiredKeys.filter((key) => !settings.has(key));
  if (missing.length > 0) throw configError(missing.map(missingProblem));

  const line = (name: string, value: unknown) => stringify({ [name]: value }).trim();
  const given = (key: KeyName) => settings.get(key)?.raw;
  const secret = (encoding: "base64" | "hex") => Buffer.from(random.bytes(secretBytes)).toString(encoding);
  return `# The same file on every host of the cluster. It contains secrets.

# gRPC, and git over HTTP, on every IPv4 and IPv6 interface. Neither uses TLS: see docs/guides/security.md.
listen_addr = "[::]:8075"
http_addr = "[::]:8076"

[auth]
# Authenticates gRPC clients and the nodes to each other. Over HTTP it is an administrator's password.
${line("token", secret("hex"))}

[http]
# Signs the repository tokens of "gitaly token create".
${line("token_keys", [secret("base64")])}

[cluster]
# Gossip, over UDP and TCP.
gossip_addr = "[::]:7946"
${line("encryption_keys", [secret("base64")])}

[object_storage]
${line("url", given("object_storage.url"))}

[database]
${line("url", given("database.url"))}
${line("replicas", given("database.replicas"))}
`;
}

function missingProblem(key: (typeof requiredKeys)[number]): Problem {
  const message = `is required, because all hosts must share it; give a URL with a password in ${envName(key)}`;
  return { code: "bad_config", where: "command line", name: `--${keys[key].flag}`, message };
}
