import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { userInfo } from "node:os";
import { join } from "node:path";
import { until } from "../base/until.ts";
import { reservePort } from "./reserved-port.ts";

const sshd = "/usr/sbin/sshd";
export const hasSshd = existsSync(sshd);

export interface SshServer extends AsyncDisposable {
  /** `ssh://USER@HOST:PORT` */
  readonly url: string;
  /** The environment in which stock git uses this key, a name from `commands`. */
  env(key: string): Record<string, string>;
}

/** Starts OpenSSH on loopback with its files in `dir`. Each of `commands` belongs to a key of its own. */
export async function startSshServer(dir: string, commands: Readonly<Record<string, string>>): Promise<SshServer> {
  const port = await reservePort();
  const keygen = (file: string) => execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", join(dir, file)]);
  keygen("host");
  const lines = Object.entries(commands).map(([key, command]) => {
    keygen(key);
    return `restrict,command="${command}" ${readFileSync(join(dir, `${key}.pub`), "utf8")}`;
  });
  writeFileSync(join(dir, "authorized_keys"), lines.join(""), { mode: 0o600 });
  const settings = [
    `Port ${port}`,
    "ListenAddress 127.0.0.1",
    `HostKey ${join(dir, "host")}`,
    `AuthorizedKeysFile ${join(dir, "authorized_keys")}`,
    `PidFile ${join(dir, "sshd.pid")}`,
    ...["StrictModes no", "UsePAM no", "PasswordAuthentication no", "PermitRootLogin forced-commands-only", "AcceptEnv GIT_PROTOCOL"],
  ];
  writeFileSync(join(dir, "sshd_config"), `${settings.join("\n")}\n`);
  // The program insists on this directory if root starts it.
  if (userInfo().uid === 0) mkdirSync("/run/sshd", { recursive: true });
  const child = spawn(sshd, ["-D", "-e", "-f", join(dir, "sshd_config")], { stdio: ["ignore", "ignore", "pipe"] });
  let log = "";
  child.stderr.on("data", (chunk) => {
    log += chunk;
  });
  await until("sshd responds", () => {
    if (child.exitCode !== null) throw new Error(`sshd ended: ${log}`);
    return answers(port);
  });
  const options = `-o UserKnownHostsFile=/dev/null -o StrictHostKeyChecking=no -o IdentitiesOnly=yes -o LogLevel=ERROR -F /dev/null`;
  return {
    url: `ssh://${userInfo().username}@127.0.0.1:${port}`,
    env: (key) => ({ GIT_SSH_COMMAND: `ssh ${options} -i '${join(dir, key)}'` }),
    [Symbol.asyncDispose]: async () => {
      child.kill();
      if (child.exitCode === null) await once(child, "exit");
    },
  };
}

async function answers(port: number): Promise<boolean> {
  const socket = connect(port, "127.0.0.1");
  const isOpen = await new Promise<boolean>((resolve) => {
    socket.once("data", () => resolve(true)).once("error", () => resolve(false));
  });
  socket.destroy();
  return isOpen;
}
