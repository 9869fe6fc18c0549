import { type ChildProcess, execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { until } from "../base/until.ts";
import { reservePort } from "../network/reserved-port.ts";

const run = promisify(execFile);
const binaries = ["ceph-mon", "ceph-osd", "ceph", "radosgw", "radosgw-admin", "monmaptool"];

/** The credentials of the gateway's only user. */
export const accessKey = "test-access-key";
export const secretKey = "test-secret-key";

/** A running Ceph cluster. Disposing it kills the daemons. */
export interface Ceph extends AsyncDisposable {
  /** The URL of its S3 gateway. */
  readonly endpoint: string;
}

/** The reason why no gateway can run on this machine; undefined if one can. */
export function cephMissing(): string | undefined {
  const dirs = [...(process.env["PATH"] ?? "").split(delimiter), "/usr/bin", "/usr/sbin"];
  const missing = binaries.filter((name) => !dirs.some((dir) => existsSync(join(dir, name))));
  return missing.length === 0 ? undefined : `radosgw is not installed (missing: ${missing.join(", ")})`;
}

/** Starts Ceph's S3 gateway with one monitor and one in-memory storage daemon. It uses no configuration of the machine. */
export async function startCeph(): Promise<Ceph> {
  const dir = await mkdtemp(join(tmpdir(), "gitaly-radosgw-"));
  const children: ChildProcess[] = [];
  // The daemons must not outlive a test runner that exits early.
  const killAll = () => void children.map((child) => child.kill("SIGKILL"));
  process.once("exit", killAll);
  const stop = async () => {
    process.off("exit", killAll);
    for (const child of children.splice(0).reverse()) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      const exited = new Promise((resolve) => child.once("exit", resolve));
      child.kill("SIGKILL");
      await exited;
    }
    await rm(dir, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 });
  };
  try {
    const ports = { monitor: await reservePort(), gateway: await reservePort() };
    await startDaemons(dir, ports, children);
    return { endpoint: `http://127.0.0.1:${ports.gateway}`, [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

interface Ports {
  readonly monitor: number;
  readonly gateway: number;
}

async function startDaemons(dir: string, ports: Ports, children: ChildProcess[]): Promise<void> {
  const fsid = randomUUID();
  const conf = join(dir, "ceph.conf");
  await mkdir(join(dir, "run"));
  await mkdir(join(dir, "mon"));
  await mkdir(join(dir, "osd"));
  await writeFile(conf, configuration(dir, fsid, ports));
  const tool = async (name: string, ...args: string[]) => (await run(name, args, { timeout: 60_000, env: environment(conf) })).stdout;
  const daemon = (name: string, ...args: string[]) => {
    const child = spawn(name, ["-f", "-c", conf, ...args], { stdio: "ignore", env: environment(conf) });
    child.on("error", () => {});
    children.push(child);
    return child;
  };

  const monMap = join(dir, "monmap");
  await tool("monmaptool", "--create", "--fsid", fsid, "--addv", "a", `[v1:127.0.0.1:${ports.monitor}]`, monMap);
  await tool("ceph-mon", "-c", conf, "--mkfs", "-i", "a", "--monmap", monMap);
  const monitor = daemon("ceph-mon", "-i", "a");
  await ready(monitor, () => accepts(ports.monitor));

  // On a busy machine the monitor may not answer in time.
  const ask = (...args: string[]) => tool("ceph", "-c", conf, "--connect-timeout", "5", ...args).catch(() => undefined);
  const osdId = randomUUID();
  await ready(monitor, async () => (await ask("osd", "new", osdId, "0")) !== undefined);
  await tool("ceph-osd", "-c", conf, "-i", "0", "--mkfs", "--osd-uuid", osdId);
  // Sometimes the daemon's first command reaches the monitor before the monitor knows the cluster's id. The monitor
  // refuses it, and the daemon ends.
  let osd = daemon("ceph-osd", "-i", "0");
  await ready(monitor, async () => {
    if (osd.exitCode !== null) osd = daemon("ceph-osd", "-i", "0");
    return (await ask("osd", "stat"))?.includes("1 up") ?? false;
  });
  const gateway = daemon("radosgw", "-n", "client.rgw");
  await ready(gateway, () => accepts(ports.gateway));
  await tool(
    "radosgw-admin",
    ...["-c", conf, "-n", "client.rgw", "user", "create", "--uid", "test", "--display-name", "test"],
    ...["--access-key", accessKey, "--secret-key", secretKey],
  );
}

function configuration(dir: string, fsid: string, ports: Ports): string {
  return `[global]
fsid = ${fsid}
auth cluster required = none
auth service required = none
auth client required = none
mon host = [v1:127.0.0.1:${ports.monitor}]
public addr = 127.0.0.1
osd pool default size = 1
osd pool default min size = 1
mon allow pool size one = true
osd pool default pg num = 4
osd pool default pgp num = 4
osd crush chooseleaf type = 0
osd objectstore = memstore
memstore device bytes = ${8 * 1024 ** 3}
mon data = ${dir}/mon
osd data = ${dir}/osd
run dir = ${dir}/run
admin socket = ${dir}/run/$name.$pid.asok
log file = ${dir}/$name.log
pid file = ${dir}/run/$name.pid
[client.rgw]
rgw frontends = beast endpoint=127.0.0.1:${ports.gateway} tcp_nodelay=1
rgw data = ${dir}/rgw
`;
}

function environment(conf: string): NodeJS.ProcessEnv {
  return { PATH: `${process.env["PATH"] ?? ""}${delimiter}/usr/sbin`, CEPH_CONF: conf, HOME: tmpdir() };
}

/** Polls until `ask` returns true. Gives up after two minutes, or when `child` has ended. */
async function ready(child: ChildProcess, ask: () => Promise<boolean>): Promise<void> {
  await until(
    `${child.spawnfile} is ready`,
    async () => {
      if (child.exitCode !== null) throw new Error(`${child.spawnfile} ended with ${child.exitCode}`);
      return await ask();
    },
    120_000,
  );
}

async function accepts(port: number): Promise<boolean> {
  return await new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    socket.once("connect", () => {
      socket.destroy();
      resolve(true);
    });
    socket.once("error", () => resolve(false));
  });
}
