import { type Clock, CodedError, startDeadline } from "../../../base/index.ts";
import { type Findings, mergeFindings } from "../../../storage/index.ts";
import type { CopiesRequest, CopiesResult } from "../../generations.ts";

/** A node that may have copies of a repository's records and artifacts. */
export interface CopyHolder {
  readonly name: string;
  /** See `Generations.checkCopies`. */
  checkCopies(path: string, request: CopiesRequest, signal: AbortSignal): Promise<CopiesResult>;
}

const recordsTimeoutMs = 30_000;
/** A node reads, and may upload, whole packs. */
const artifactsTimeoutMs = 3_600_000;

/** The nodes that take part in one check. A peer that fails is left out from then on, so that it delays the check only once. */
export class CopyHolders {
  readonly #path: string;
  readonly #own: CopyHolder | undefined;
  readonly #nodes: readonly CopyHolder[];
  readonly #clock: Clock;
  readonly #failures = new Map<CopyHolder, CodedError>();

  constructor(path: string, own: CopyHolder | undefined, peers: readonly CopyHolder[], clock: Clock) {
    this.#path = path;
    this.#own = own;
    this.#nodes = own ? [own, ...peers] : peers;
    this.#clock = clock;
  }

  /** One line for each peer whose copies are unknown. `withOld` includes those whose version takes no part in checks. */
  failures(withOld: boolean): readonly string[] {
    return [...this.#failures]
      .filter(([, { code }]) => withOld || code !== "not_built_yet")
      .map(([{ name }, { message }]) => `node ${name} could not be searched for copies: ${message}`);
  }

  /** Has every node compare its newest known record with the store, and release the copies that the store has again. */
  async checkRecords(repair: boolean, signal: AbortSignal): Promise<Findings> {
    const checkNode = (node: CopyHolder, writes: boolean) => this.#request(node, { artifacts: [], repair: writes }, signal);
    const results = await Promise.all(this.#nodes.map(async (node) => ({ node, found: await checkNode(node, false) })));
    const findings: Findings[] = [];
    // Repairs run sequentially, so that two nodes do not race for one slot.
    for (const { node, found } of results) findings.push(repair && found.problems.length > 0 ? await checkNode(node, true) : found);
    return mergeFindings(findings);
  }

  /** By artifact, the name of a node that has a copy. Every such node keeps it; with `repair`, the first one uploads it. */
  async findArtifacts(names: readonly string[], repair: boolean, signal: AbortSignal): Promise<ReadonlyMap<string, string>> {
    const holders = new Map<string, string>();
    for (const node of this.#nodes) {
      const artifacts = repair ? names.filter((name) => !holders.has(name)) : names;
      if (artifacts.length === 0) break;
      for (const name of (await this.#request(node, { artifacts, repair }, signal)).artifacts) {
        if (!holders.has(name)) holders.set(name, node.name);
      }
    }
    return holders;
  }

  async #request(node: CopyHolder, request: CopiesRequest, signal: AbortSignal): Promise<CopiesResult> {
    const nothing = { problems: [], repairs: [], artifacts: [] };
    if (node === this.#own) return await node.checkCopies(this.#path, request, signal);
    if (this.#failures.has(node)) return nothing;
    using deadline = startDeadline(this.#clock, request.artifacts.length > 0 ? artifactsTimeoutMs : recordsTimeoutMs, signal);
    try {
      return await node.checkCopies(this.#path, request, deadline.signal);
    } catch (error) {
      if (signal.aborted || !CodedError.is(error)) throw error;
      this.#failures.set(node, error);
      // A node that has found damage must not drop out unnoticed while it repairs it.
      return request.repair ? { ...nothing, problems: [`node ${node.name} could not repair: ${error.message}`] } : nothing;
    }
  }
}

/** What the peers that respond know of a path's records, and the store has lost. */
export async function recordsLostToStore(
  path: string,
  peers: readonly CopyHolder[],
  clock: Clock,
  signal: AbortSignal,
): Promise<readonly string[]> {
  return (await new CopyHolders(path, undefined, peers, clock).checkRecords(false, signal)).problems;
}
