import { defaultHead, noSymbolicRefs, type ObjectFormat } from "../../refs/index.ts";
import type { GenerationDraft } from "./generation-codec.ts";
import type { Transaction } from "./successor.ts";

/** The incarnation of a repository that a generation starts. */
export interface NewIncarnation {
  readonly path: string;
  readonly n: number;
  /** The digest of the record in the previous slot, which belongs to an earlier incarnation; "" if there is none. */
  readonly parentDigest: string;
  readonly repoId: string;
  readonly poolId: string;
  readonly objectFormat: ObjectFormat;
}

/** The first generation of an incarnation, without refs and packs. */
export function firstGeneration(incarnation: NewIncarnation, transaction: Transaction): GenerationDraft {
  return {
    format: 1,
    ...incarnation,
    ...transaction,
    state: "live",
    createdAtMs: transaction.writtenAtMs,
    head: defaultHead,
    headChosen: false,
    symbolicRefs: noSymbolicRefs,
    protectedBranches: [],
    refTables: [],
    inlineRefTable: new Uint8Array(),
    packs: [],
    settings: { replicas: 0, placement: "" },
    pruneEpoch: 0,
    gcEpoch: 0,
    bumpGen: 0,
    trash: {},
    lastDrop: 0,
    expiresAtMs: 0,
    commitGraph: undefined,
    ancestors: [],
    holders: [],
  };
}
