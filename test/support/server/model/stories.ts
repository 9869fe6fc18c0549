import { Dice as AnyDice } from "../dice.ts";
import type { Action, Step } from "./operations.ts";

const paths = ["a.git", "b.git", "c.git"];
const branches = ["main", "topic", "trial"];

class Dice extends AnyDice {
  /** Values are few, so that content repeats and writes reuse unreachable objects. */
  write(branch: string, section = this.below(4) - 1): Action {
    return [this.pick(["push", "apiCommit"] as const), branch, section, this.below(3)];
  }

  /** A few names of refs, or none. */
  names(): string[] {
    const refs = [...branches.map((branch) => `refs/heads/${branch}`), "refs/tags/v1", "refs/review/1"];
    return this.maybe(this.pick(refs), this.pick(refs), ...this.maybe("refs/heads/main"));
  }

  rule(): Action {
    return this.oneIn(3) ? ["setZone", this.pick(["eu", "us", ""])] : ["toggleProtection", this.pick(["main", "topic", "t*"])];
  }

  /** The repository is left as it is, removed, or replaced by an empty one. */
  removal(): Action[] {
    return this.maybe<Action>(["remove"], ...this.maybe<Action>(["create"]));
  }
}

/** What one user does to one repository. Faults need several related operations, which independent draws would rarely bring together. */
const stories: Readonly<Record<string, (dice: Dice) => readonly Action[]>> = {
  work: (dice) => [dice.write(dice.pick(branches)), ...dice.maybe(dice.write(dice.pick(branches)))],
  amend: (dice) => {
    const branch = dice.pick(branches);
    return [dice.write(branch), ["forcePush", branch, dice.below(3), dice.below(3)]];
  },
  review: (dice) => [
    dice.write("topic", 0),
    dice.write("main", 2),
    ...dice.pick<Action[]>([
      [["squash", "topic"]],
      [
        ["merge", "trial", "topic"],
        ["deleteRef", "refs/heads/trial"],
      ],
    ]),
    ...dice.maybe(["repack"]),
    dice.write("main", -1),
    ["merge", "main", "topic"],
    ...dice.maybe(["deleteRef", "refs/heads/topic"]),
    ...dice.maybe(["tag", "v1", "main"], ["deleteRef", "refs/tags/v1"]),
  ],
  squash: (dice) => [dice.write("topic"), ["squash", "topic"], ...dice.maybe(["repack"]), ...dice.maybe(["useSquash", "main"])],
  tag: (dice) => [["tag", "v1", dice.pick(branches)], ...dice.maybe(["deleteRef", "refs/tags/v1"])],
  keep: (dice) => [["keepRef", dice.pick(branches)], ...dice.maybe(["deleteRef", "refs/review/1"])],
  undo: (dice) => {
    const branch = dice.pick(branches);
    const upkeep = dice.maybe(dice.pick<Action>([["repack"], ["prune"]]));
    return [dice.write(branch), ["deleteRef", `refs/heads/${branch}`], ...upkeep, ["restore", 1]];
  },
  restore: (dice) => [["restore", dice.below(8)]],
  bulk: (dice) => [
    [dice.pick(["pushManyFiles", "pushLargeFile"] as const), "bulk"],
    ...dice.maybe(["repack"]),
    ["deleteRef", "refs/heads/bulk"],
    ["repack"],
    ...dice.maybe(["passTime"], ["repack"]),
  ],
  upkeep: (dice) => [dice.pick<Action>([["repack"], ["prune"], ["collect"], ["purge"]])],
  expire: (dice) => [["passTime"], dice.pick<Action>([["collect"], ["prune"]])],
  fork: (dice) => [["fork", dice.pick(paths), dice.pick(["", "", "", ...branches])]],
  remove: (dice) => [["remove"], ...dice.maybe(["collect"]), ["restore", dice.below(3)]],
  recreate: (dice) => [["remove"], ["create"], ["push", "main", 0, 0], ...dice.maybe(["restore", 2 + dice.below(3)])],
  replace: (dice) => [["fork", "c.git", ""], ["remove"], ...dice.maybe(["passTime"], ["collect"])],
  lfs: (dice) => [["uploadLfs", dice.below(4)]],
  failure: (dice) => [dice.pick<Action>([["loseCache"], ["restart"]])],
};

/** What an operator does. Only even seeds have these, so that the others stay dense in writes. */
const operatorStories: typeof stories = {
  undoForcePush: (dice) => {
    const branch = dice.pick(branches);
    const names = [`refs/heads/${branch}`];
    const accident = dice.pick<Action>([
      ["forcePush", branch, dice.below(3), dice.below(3)],
      ["deleteRef", `refs/heads/${branch}`],
    ]);
    return [dice.write(branch), accident, dice.write("trial"), ...dice.maybe(["prune"]), ["dryRun", 2, names], ["restoreRefs", 2, names]];
  },
  pickRefs: (dice) => [...dice.removal(), [dice.pick(["dryRun", "restoreRefs"] as const), dice.below(6), dice.names()]],
  protect: (dice) => [
    dice.rule(),
    ...dice.maybe(dice.rule()),
    ...dice.removal(),
    ["restore", dice.below(4)],
    ...dice.maybe(["remove"], ["restore", dice.below(5)]),
    dice.write("main"),
    ["forcePush", "main", dice.below(3), dice.below(3)],
  ],
  revoke: (dice) => [["createToken"], ["createToken"], ...dice.maybe(["backUp"]), ["revokeToken"], ...dice.removal(), ["restore", 1]],
  recover: (dice) => [
    ...dice.maybe(dice.rule()),
    ...dice.maybe(["uploadLfs", dice.below(4)]),
    ["backUp"],
    dice.write(dice.pick(branches)),
    ...dice.removal(),
    ...dice.maybe(["passTime"], ["prune"]),
    ["restoreFromBackup", dice.pick(["", "", ...paths]), dice.names()],
  ],
  repair: (dice) => [["backUp"], ...dice.maybe(dice.write("main")), ["repairFromBackup", dice.below(4)]],
};

/** Interleaves a few stories. Each seed draws from its own subset of them, so that some sequences are dense in what others lack. */
export function generateSequence(seed: number): Step[] {
  const dice = new Dice(seed);
  const all = Object.values(stories);
  const chosen = Array.from({ length: 2 + dice.below(8) }, () => dice.pick(all));
  if (seed % 2 === 0) chosen.push(...Array.from({ length: 2 + dice.below(4) }, () => dice.pick(Object.values(operatorStories))));
  const steps: Step[] = [];
  const add = (path: string, action: Action) => steps.push([dice.pick(["n1", "n2"]), path, ...action]);
  add("a.git", ["create"]);
  add("a.git", ["push", "main", 0, 0]);
  const used = ["a.git"];
  const running: { readonly path: string; readonly actions: Action[] }[] = [];
  for (let left = 2 + dice.below(14); left > 0 || running.length > 0; ) {
    if (left > 0 && dice.below(2 * running.length + 1) === 0) {
      running.push({ path: dice.pick(used), actions: [...dice.pick(chosen)(dice)] });
      left--;
    }
    const story = dice.pick(running);
    const action = story.actions.shift() as Action;
    add(story.path, action);
    if (action[0] === "fork") used.push(action[1]);
    if (action[0] === "restoreFromBackup" && action[1] !== "") used.push(action[1]);
    if (story.actions.length === 0) running.splice(running.indexOf(story), 1);
  }
  // A fork depends on everything that came before.
  add(dice.pick(used), ["fork", "last.git", ""]);
  // Their branches keep much history reachable, so some sequences have no concurrent writers.
  return seed % 3 === 0
    ? steps
    : steps.flatMap((step) => (["push", "apiCommit"].includes(step[2]) && dice.oneIn(2) ? [step, crowdAfter(step, dice)] : [step]));
}

function crowdAfter([node, path]: Step, dice: Dice): Step {
  const crowd = Array.from({ length: 2 + dice.below(5) }, (_, i) => `crowd/${i}`);
  return [node, path, "writeTogether", [...dice.maybe("main"), ...crowd], dice.pick(crowd), dice.pick(["n1", "n2"]), dice.below(3)];
}
