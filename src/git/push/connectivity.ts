import { type ByteString, forEachInSlices } from "../../base/index.ts";
import { isZeroOid, type RefUpdate } from "../../refs/index.ts";
import type { VersionView } from "../directories/version-view.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { type GitChild, gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { joinPackets } from "../protocol/join-packets.ts";

/** A walk stops at this many known tips. More tips cost more than they save. */
const maxKnownTips = 1000;
/** The maximum number of refs scanned for them, since many refs may point at one object. */
const maxKnownRefs = 2000;
/** One push may start this many children to find the refs that lack objects. */
const maxChecks = 200;

/** Finds the refs whose new value needs an object that neither the quarantine nor the repository has. Its first child can start early. */
export class Connectivity implements AsyncDisposable {
  readonly #gate: ProcessGate;
  readonly #directories: GitDirectories;
  #early: Promise<GitChild> | undefined;

  /** `directories` are those of the quarantine. */
  constructor(gate: ProcessGate, directories: GitDirectories) {
    this.#gate = gate;
    this.#directories = directories;
  }

  /** Starts a child while the objects are still arriving: git looks them up only once it gets its input. */
  startEarly(signal: AbortSignal): void {
    this.#early = this.#start(signal);
    // The error surfaces where the child is awaited.
    this.#early.catch(() => {});
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const unused = await this.#early?.catch(() => undefined);
    await unused?.[Symbol.asyncDispose]();
  }

  /** Starts one child if no object is missing. Otherwise it bisects the refs to find those that lack objects. */
  async disconnected(
    view: VersionView,
    commands: readonly Pick<RefUpdate, "ref" | "newOid">[],
    signal: AbortSignal,
  ): Promise<readonly ByteString[]> {
    const wanted = commands.filter((command) => !isZeroOid(command.newOid));
    if (wanted.length === 0) return [];
    const known = await knownTips(view, wanted);
    const bad: ByteString[] = [];
    const groups = [wanted];
    let checks = 0;
    for (let group = groups.pop(); group; group = groups.pop()) {
      if (checks < maxChecks) {
        checks++;
        if (await this.#isConnected(group, known, signal)) continue;
        if (group.length > 1) {
          const middle = group.length >> 1;
          groups.push(group.slice(0, middle), group.slice(middle));
          continue;
        }
      }
      for (const { ref } of group) bad.push(ref);
    }
    return bad;
  }

  async #isConnected(commands: readonly Pick<RefUpdate, "newOid">[], known: ReadonlySet<string>, signal: AbortSignal): Promise<boolean> {
    const starting = this.#early ?? this.#start(signal);
    this.#early = undefined;
    await using child = await starting;
    child.stdout.resume();
    const tips = new Set<string>();
    await forEachInSlices(commands, ({ newOid }) => void tips.add(newOid));
    child.stdin.end(await joinPackets(walkInput(tips, known)));
    const exit = await child.exited;
    signal.throwIfAborted();
    if (exit.code === undefined) throw gitFailed("rev-list", exit);
    return exit.code === 0;
  }

  #start(signal: AbortSignal): Promise<GitChild> {
    const invocation = { command: "rev-list", flags: ["--objects", "--stdin", "--quiet"], directories: this.#directories } as const;
    return this.#gate.start(invocation, signal);
  }
}

function* walkInput(tips: Iterable<string>, known: Iterable<string>): Generator<string> {
  for (const oid of tips) yield `${oid}\n`;
  for (const oid of known) yield `^${oid}\n`;
}

/** Starts with HEAD and the refs that change, because most pushes build on them. A walk that knows fewer tips only takes longer. */
async function knownTips(view: VersionView, commands: readonly Pick<RefUpdate, "ref">[]): Promise<ReadonlySet<string>> {
  const known = new Set<string>();
  const add = (oid: string | undefined) => {
    if (oid !== undefined && known.size < maxKnownTips) known.add(oid);
  };
  add(view.refs.get(view.head)?.oid);
  await forEachInSlices(commands.slice(0, maxKnownRefs), ({ ref }) => add(view.refs.get(ref)?.oid));
  let scannedRefs = 0;
  for (const prefix of ["refs/heads/", ""]) {
    for (const ref of view.refs.withPrefix(prefix)) {
      if (known.size >= maxKnownTips || scannedRefs++ >= maxKnownRefs) return known;
      known.add(ref.oid);
    }
  }
  return known;
}
