import { contradictionIn, type Push } from "./push-book.ts";
import type { Scene } from "./scene.ts";

/** Compares the responses that clients got with what is in the store. */
export function checkResponses({ ledger, pushes, answers }: Scene): void {
  const byPath = new Map<string, Push[]>();
  for (const push of pushes) byPath.set(push.base.path, [...(byPath.get(push.base.path) ?? []), push]);
  for (const [path, chain] of ledger.chains) {
    const contradiction = contradictionIn(chain, byPath.get(path) ?? []);
    if (contradiction) ledger.break(`${path}: ${contradiction}`);
    for (const { generation } of chain) {
      const { kind, actor } = generation.change ?? { kind: "", actor: "" };
      const answer = answers.get(actor);
      if (kind === "push" || answer === undefined || answer === "open") continue;
      if (answer === "failed") ledger.break(`${path}: ${actor} failed, but is generation ${generation.n}`);
      else if (answer.digest !== generation.digest) ledger.break(`${path}: ${actor} is in two generations`);
    }
  }
}
