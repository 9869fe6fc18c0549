import { edit, type Mutant } from "../storage/mutants.ts";

const staleRead = /a read returned generation \d+ after \d+ was written/;
const grants = "leases/grants.ts";

/** Read leases, each with one of their rules left out. */
export const leaseMutants: readonly Mutant[] = [
  {
    title: "L1: a term never ends",
    theme: "leases",
    seed: 9,
    shows: staleRead,
    edits: [edit("leases/own-lease.ts", "elapsedSince(this.#renewedAt, clock) < this.#lease.termMs", "true")],
  },
  {
    title: "L1: only the monotonic clock ends a term",
    theme: "leases",
    seed: 11,
    shows: staleRead,
    edits: [edit("leases/instant.ts", "clock.now() - wallMs", "0")],
  },
  {
    title: "L2: a generation is served that does not name the lease",
    theme: "upgrades",
    seed: 5,
    shows: staleRead,
    edits: [edit(grants, "!holders.some(({ id }) => id === leaseId)", "false")],
  },
  {
    title: "L2: a recalled generation is served",
    theme: "pushes",
    seed: 1,
    shows: staleRead,
    edits: [edit(grants, "entry.recalledUpTo = n;", "")],
  },
  {
    title: "L3: a writer recalls only other holders",
    theme: "evictions",
    seed: 2,
    shows: staleRead,
    edits: [edit("leases/read-leases.ts", "return this.#grants.recall(recall.path, recall.n);", "return;")],
  },
  {
    title: "L3: only pushes recall",
    theme: "everything",
    seed: 1,
    shows: staleRead,
    edits: [edit("records/slot.ts", "if (baseHolders.length > 0)", 'if (generation.change?.kind === "push")')],
  },
  {
    title: "L4: a writer does not wait after a revocation",
    theme: "leases",
    seed: 10,
    shows: staleRead,
    edits: [edit("leases/revocations.ts", "await this.#tasks.pause(clock.sleep(withDriftMargin(termMs), closing));", "")],
  },
  {
    title: "L5: a record that names a node gives it the grant",
    theme: "evictions",
    seed: 1,
    shows: staleRead,
    edits: [
      edit(grants, "entry?.grantedTo !== leaseId", "!entry"),
      edit(
        grants,
        "if (entry?.confirmed && n >=",
        "if (!entry) this.#entries.set(path, { recalledUpTo: 0, confirmed: { n, digest, sentAt } });\nif (entry?.confirmed && n >=",
      ),
    ],
  },
  {
    title: "L6: leases serve every read of the node",
    theme: "broken clocks",
    seed: 24,
    shows: staleRead,
    edits: [
      edit(
        "create-repository-storage.ts",
        "await this.#leasedReads.lookUp(",
        "this.leased(path)?.generation ?? await this.#leasedReads.lookUp(",
      ),
    ],
  },
  {
    title: "L6: a write is refused on its leased base alone",
    theme: "broken clocks",
    seed: 30,
    shows: /a write was refused on generation/,
    edits: [edit("commit/leased-reads.ts", "this.#verify(generation, lease, signal)", "Promise.resolve()")],
  },
];
