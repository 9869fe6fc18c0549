/** A text of a source file and what takes its place. The text occurs once in the file. */
export interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/** The storage with one of its rules left out. */
export interface Mutant {
  readonly title: string;
  /** What histories must be about to show it. */
  readonly theme: string;
  /** The first seed whose history shows it. If a change to the storage or the simulator moves it, the test searches on from here. */
  readonly seed: number;
  /** How the broken rule is reported. */
  readonly shows: RegExp;
  readonly edits: readonly Edit[];
}

/** Clients were answered something else than what happened. */
const wrongAnswer = /does not match its pushes|lacks what was acknowledged|was returned and is not in the store/;
/** A generation that may be read lacks something. */
const missing = /which is not in the store|which was deleted|which a ref reaches/;

/** An edit of a file below `src/storage`. */
export const edit = (file: string, find: string, replace: string): Edit => ({ file: `src/storage/${file}`, find, replace });
const collector = "collect/collect-pool.ts";
const members = "collect/pool-members.ts";

/** Overwrites or deletes the record before the newest one at the end of each collection. */
const spoilOldRecords = (spoil: string): Edit[] => [
  edit(
    collector,
    "const waiting =",
    `for (const { marker } of members.incarnations.values()) {
      const newest = await this.#deps.reader.newestOfEncoded(marker.encodedPath, signal);
      const old = newest && newest.n > 1 ? await this.#deps.reader.slot(newest.path, newest.n - 1, signal) : undefined;
      const key = "repos/" + marker.encodedPath + "/g/" + (Number.MAX_SAFE_INTEGER - newest.n + 1).toString(16).padStart(14, "0");
      if (old) await ${spoil};
    }
    const waiting =`,
  ),
];

export const mutants: readonly Mutant[] = [
  {
    title: "an occupied slot counts as lost, whoever has it",
    theme: "pushes",
    seed: 21,
    shows: wrongAnswer,
    edits: [edit("records/slot.ts", 'if (owner.txid === own.txid) return { outcome: "won" };', "")],
  },
  {
    title: "a push of unknown outcome is called refused",
    theme: "pushes",
    seed: 502,
    shows: wrongAnswer,
    edits: [
      edit(
        "commit/group-commit.ts",
        "    return outcome;\n  }",
        '    return { outcome: "refused", error: commitTimeoutError(base.path) };\n  }',
      ),
    ],
  },
  {
    title: "a record is refused while its slot is unresolved",
    theme: "pushes",
    seed: 185,
    shows: wrongAnswer,
    edits: [
      edit(
        "records/slot.ts",
        "    try {\n      await deps.clock.sleep(",
        '    return { outcome: "refused", error: new CodedError("store_unavailable", "gave up") };\n    try {\n      await deps.clock.sleep(',
      ),
    ],
  },
  {
    title: "another body is sent to an unresolved slot",
    theme: "pushes",
    seed: 21,
    shows: wrongAnswer,
    edits: [
      edit(
        "records/slot.ts",
        "deps.store.createIfAbsent(key, record.bytes, signal)",
        'deps.store.createIfAbsent(key, sent ? (deps as any).encode({ ...record.generation, txid: "ab".repeat(16) }).bytes : record.bytes, signal)',
      ),
    ],
  },
  {
    title: "after a lost race a push changes its old base",
    theme: "pushes",
    seed: 19,
    shows: wrongAnswer,
    edits: [
      edit("commit/group-commit.ts", "base = outcome.record;", "base = { ...base, n: outcome.record.n, digest: outcome.record.digest };"),
    ],
  },
  {
    title: "a read joins a request that was sent before it",
    theme: "pushes",
    seed: 147,
    shows: /a read returned generation|the store lost generations/,
    edits: [
      edit("../base/coalescer.ts", "lane.next = undefined;", ""),
      edit("../base/coalescer.ts", "lane.running--;", "lane.running--;\n lane.next = undefined;"),
      edit("../base/coalescer.ts", "if (lane.next !== batch) return;", "if (lane.running > 0) return;"),
    ],
  },
  {
    title: "uploads never grow too old",
    theme: "packs",
    seed: 25,
    shows: missing,
    edits: [edit("commit/commit-blocker.ts", "gcEpoch - own.gcEpoch > gcEpochSlack", "false")],
  },
  {
    title: "uploads may be one epoch older than the collector assumes",
    theme: "packs",
    seed: 25,
    shows: missing,
    edits: [edit("commit/commit-blocker.ts", "gcEpoch - own.gcEpoch > gcEpochSlack", "gcEpoch - own.gcEpoch > gcEpochSlack + 1")],
  },
  {
    title: "the age of uploads is counted from the last attempt",
    theme: "packs",
    seed: 318,
    shows: missing,
    edits: [
      edit(
        "commit/push-member.ts",
        "commitBlocker(this.request.base, base)",
        "commitBlocker({ ...this.request.base, gcEpoch: this.#checked.gcEpoch }, base)",
      ),
    ],
  },
  {
    title: "what no generation names is deleted at once",
    theme: "packs",
    seed: 10,
    shows: missing,
    edits: [edit(collector, "owner.gcEpoch > gcEpoch + gcEpochSlack", "true")],
  },
  {
    title: "generations do not say when they dropped something",
    theme: "packs",
    seed: 5,
    shows: missing,
    edits: [edit("records/successor.ts", "lastDrop: drops ? draft.n : base.lastDrop", "lastDrop: base.lastDrop")],
  },
  {
    title: "a push goes on in a repository that was created anew",
    theme: "lives",
    seed: 116,
    shows: new RegExp(`${missing.source}|a push to an earlier repository`),
    edits: [edit("commit/commit-blocker.ts", 'state !== "live" || repoId !== own.repoId', 'state !== "live"')],
  },
  {
    title: "a push brings a removed repository back",
    theme: "networks",
    seed: 81,
    shows: /brings a removed repository back/,
    edits: [
      edit("commit/commit-blocker.ts", 'state !== "live" || repoId !== own.repoId', "repoId !== own.repoId"),
      edit(
        "commit/group-commit.ts",
        "const draft = successor(base, transaction, {",
        'const draft = successor(base, transaction, { state: "live",',
      ),
    ],
  },
  {
    title: "a repository is forgotten while it can still be restored",
    theme: "lives",
    seed: 74,
    shows: missing,
    edits: [edit(members, "for (const name of names) this.needed", "for (const name of isLive ? names : []) this.needed")],
  },
  {
    title: "a fork reads its source before it writes its marker",
    theme: "forks",
    seed: 7935,
    shows: missing,
    edits: [
      edit(
        "lifecycle/fork.ts",
        "const content = async (",
        "const before = await deps.reader.newest(source.path, signal);\n  const content = async (",
      ),
      edit("lifecycle/fork.ts", "const newest = await deps.reader.newest(source.path, limited);", "const newest = before;"),
    ],
  },
  {
    title: "a fork that lost its slot tries the next one with what it read before",
    theme: "forks",
    seed: 586,
    shows: missing,
    edits: [
      edit("lifecycle/begin-incarnation.ts", "  for (;;) {", "  let known: any;\n  for (;;) {"),
      edit(
        "lifecycle/begin-incarnation.ts",
        "const content = await request.content(scope, signal, before);",
        "const content = (known ??= await request.content(scope, signal, before));",
      ),
    ],
  },
  {
    title: "the collector ignores repositories that have no generation yet",
    theme: "forks",
    seed: 178,
    shows: missing,
    edits: [edit(members, "if (mayBePending) return undefined;", 'return { state: "ended" };')],
  },
  {
    title: "the collector lists repositories only once",
    theme: "forks",
    seed: 3890,
    shows: missing,
    edits: [edit(members, "if (fresh.length === 0) return true;", "return true;")],
  },
  {
    title: "the collector knows repositories by their path",
    theme: "networks",
    seed: 6804,
    shows: /which is not in the store|which was deleted|stays for ever/,
    edits: [
      edit(
        members,
        "!this.incarnations.has(marker.repoId)",
        "![...this.incarnations.values()].some((one) => one.marker.encodedPath === marker.encodedPath)",
      ),
    ],
  },
  {
    title: "a repository without a marker counts as ended",
    theme: "packs",
    seed: 2,
    shows: missing,
    edits: [edit(collector, 'owner.state === "unknown") return "report";', 'owner.state === "unknown") return "delete";')],
  },
  {
    title: "a fork has only one marker",
    theme: "forks",
    seed: 79,
    shows: missing,
    edits: [edit("records/markers.ts", "return isFork ?", "return false ?")],
  },
  {
    title: "markers are deleted without a tombstone",
    theme: "networks",
    seed: 73,
    shows: /stays for ever/,
    edits: [
      edit(
        "records/markers.ts",
        "await store.put(tombstonesPrefix(incarnation.poolId) + markerName(incarnation), new Uint8Array(), signal);",
        "",
      ),
    ],
  },
  {
    title: "a prune drops objects that a new ref needs",
    theme: "prunes",
    seed: 25,
    shows: missing,
    edits: [edit("commit/replace-packs.ts", "if (!prunes || (hasSameRefs(newest, base) && !hasNewPacks))", "if (true)")],
  },
  {
    title: "connectivity is not checked again after a prune",
    theme: "prunes",
    seed: 16,
    shows: missing,
    edits: [edit("commit/push-member.ts", "if (lost) {", "if (false) {")],
  },
  {
    title: "old records are deleted",
    theme: "packs",
    seed: 6,
    shows: /a read returned generation|was written when|not clean|which was deleted|lost the record/,
    edits: spoilOldRecords("this.#deps.store.delete(key, signal)"),
  },
  {
    title: "old records are overwritten without their transaction",
    theme: "packs",
    seed: 39,
    shows: /does not continue the one before it/,
    edits: spoilOldRecords('this.#deps.store.put(key, this.#deps.encode({ ...old, txid: "ab".repeat(16) }).bytes, signal)'),
  },
  {
    title: "old records are overwritten without their repository",
    theme: "packs",
    seed: 16,
    shows: /does not continue the one before it|which was deleted|is not in the store/,
    edits: spoilOldRecords('this.#deps.store.put(key, this.#deps.encode({ ...old, repoId: "ab".repeat(16) }).bytes, signal)'),
  },
];
