import type { ByteString } from "../base/index.ts";

const maxRunLength = 1024;

/** A sorted set of names. It is kept in short runs, so that a change moves few of them. */
export class SortedNames {
  /** None is empty. */
  readonly #runs: ByteString[][] = [];

  /** `name` must not be in the set. */
  add(name: ByteString): void {
    const { run, runIndex, index } = this.#find(name);
    if (!run) this.#runs.push([name]);
    else {
      run.splice(index, 0, name);
      if (run.length > maxRunLength) this.#runs.splice(runIndex + 1, 0, run.splice(maxRunLength / 2));
    }
  }

  /** `name` must be in the set. */
  delete(name: ByteString): void {
    const { run, runIndex, index } = this.#find(name);
    run?.splice(index, 1);
    if (run?.length === 0) this.#runs.splice(runIndex, 1);
  }

  /** The last name that is less than `name`, and the first that is not. */
  around(name: ByteString): readonly [ByteString | undefined, ByteString | undefined] {
    const { run, runIndex, index } = this.#find(name);
    return [index > 0 ? run?.[index - 1] : this.#runs[runIndex - 1]?.at(-1), run?.[index]];
  }

  /** Where `name` is or belongs. */
  #find(name: ByteString): { readonly run: ByteString[] | undefined; readonly runIndex: number; readonly index: number } {
    const runs = this.#runs;
    const runIndex = countLess(runs.length - 1, name, (at) => runs[at]?.at(-1));
    const run = runs[runIndex];
    return { run, runIndex, index: countLess(run?.length ?? 0, name, (at) => run?.[at]) };
  }
}

function countLess(length: number, name: ByteString, nameAt: (index: number) => ByteString | undefined): number {
  let low = 0;
  for (let high = length; low < high; ) {
    const middle = (low + high) >>> 1;
    if ((nameAt(middle) as ByteString) < name) low = middle + 1;
    else high = middle;
  }
  return low;
}
