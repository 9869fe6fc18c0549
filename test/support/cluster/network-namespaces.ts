import { execFileSync } from "node:child_process";
import { randomBytes, randomInt } from "node:crypto";
import { networkInterfaces } from "node:os";

/** A host of its own for the kernel, with one address. */
export interface NamespaceHost {
  readonly address: string;
  /** Put this before a command to run it there. */
  readonly prefix: readonly string[];
}

/** Network namespaces on one bridge of this machine. Disposing removes them. */
export interface NamespaceNetwork extends Disposable {
  /** The address of this machine on the bridge. */
  readonly address: string;
  readonly hosts: readonly NamespaceHost[];
}

function run(command: string): void {
  const [program = "", ...args] = command.split(" ");
  execFileSync(program, args, { stdio: ["ignore", "ignore", "pipe"] });
}

/** A /24 that no interface of this machine is in, out of the range for benchmarks of network devices (RFC 2544), which nobody routes. */
function freeSubnet(): string {
  const addresses = Object.values(networkInterfaces()).flatMap((list) => (list ?? []).map(({ address }) => address));
  const first = randomInt(256);
  const subnets = Array.from({ length: 256 }, (_, i) => `198.18.${(first + i) % 256}`);
  const free = subnets.find((subnet) => !made.has(subnet) && !addresses.includes(`${subnet}.1`)) ?? "";
  made.add(free);
  return free;
}

/** A new bridge is listed only once its links are up. */
const made = new Set<string>();

/** Makes `count` hosts that send at most `mbitPerSecond` each, if given. Takes root, `ip` and `tc`; returns the reason if there is something missing. */
export function openNamespaces(count: number, mbitPerSecond?: number): NamespaceNetwork | { readonly missing: string } {
  const id = randomBytes(3).toString("hex");
  const subnet = freeSubnet();
  const bridge = `gt${id}`;
  const names = Array.from({ length: count }, (_, i) => `${bridge}n${i}`);
  const remove = () => {
    for (const command of [...names.map((name) => `ip netns del ${name}`), `ip link del ${bridge}`]) {
      try {
        run(command);
      } catch {
        // It was not made.
      }
    }
  };
  try {
    run(`ip link add ${bridge} type bridge`);
    run(`ip addr add ${subnet}.1/24 dev ${bridge}`);
    run(`ip link set ${bridge} up`);
    names.forEach((name, i) => {
      run(`ip netns add ${name}`);
      run(`ip link add ${name} type veth peer name eth0 netns ${name}`);
      run(`ip link set ${name} master ${bridge} up`);
      run(`ip -n ${name} addr add ${subnet}.${10 + i}/24 dev eth0`);
      run(`ip -n ${name} link set eth0 up`);
      run(`ip -n ${name} link set lo up`);
      if (mbitPerSecond === undefined) return;
      run(`tc -n ${name} qdisc add dev eth0 root tbf rate ${mbitPerSecond}mbit burst 256kb latency 100ms`);
    });
  } catch (error) {
    remove();
    return { missing: `network namespaces cannot be made here: ${error instanceof Error ? error.message : error}` };
  }
  process.once("exit", remove);
  const dispose = () => {
    process.off("exit", remove);
    remove();
  };
  const hosts = names.map((name, i) => ({ address: `${subnet}.${10 + i}`, prefix: ["ip", "netns", "exec", name] }));
  return { address: `${subnet}.1`, hosts, [Symbol.dispose]: dispose };
}
