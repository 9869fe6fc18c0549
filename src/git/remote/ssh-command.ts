import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { shellQuote } from "../../base/index.ts";
import type { Remote } from "./remote-address.ts";

const fixedOptions = [
  ...["BatchMode=yes", "IdentitiesOnly=yes", "StrictHostKeyChecking=yes", "CheckHostIP=no"],
  ...["ConnectTimeout=60", "ServerAliveInterval=60"],
];

/**
 * Writes a request's key and known hosts into the private directory `dir`, and returns the shell command with which git starts ssh. Ssh uses
 * neither the configuration nor the keys of the node's user.
 */
export async function sshCommand({ sshKey = "", knownHosts = "" }: Remote, options: readonly string[], dir: string): Promise<string> {
  // Ssh refuses a key without a trailing newline.
  await writeFile(join(dir, "ssh-key"), `${sshKey.trim()}\n`, { mode: 0o600 });
  await writeFile(join(dir, "known-hosts"), knownHosts, { mode: 0o600 });
  // Git runs in `dir`. Ssh would expand `%` and split at spaces in an absolute path.
  const files = [`IdentityFile=${sshKey === "" ? "none" : "ssh-key"}`, "UserKnownHostsFile=known-hosts"];
  return ["ssh", "-F/dev/null", ...[...fixedOptions, ...files, ...options].map((option) => shellQuote(`-o${option}`))].join(" ");
}
