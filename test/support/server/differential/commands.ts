import type { Dice } from "../dice.ts";
import type { Refs } from "../model/plain-repository.ts";
import type { Command } from "./side.ts";
import { dateOf, type Source } from "./source.ts";

/** Names that conflict with each other as file and directory. */
const namesIn = (space: string) => [
  ...["a", "a", "a/b", "a/b/c", "d"].map((name) => `refs/heads/${space}/${name}`),
  ...["v", "v/1"].map((name) => `refs/tags/${space}/${name}`),
  `refs/review/${space}`,
];
const conflict = (a: string, b: string) => a.startsWith(`${b}/`) || b.startsWith(`${a}/`);
const spaces = ["p", "q", "r", "s"];
const filters = ["blob:none", "blob:limit=100", "tree:0", "tree:2", "object:type=commit", "combine:blob:none+tree:3"];
const main = "refs/heads/main";

/** Draws the commands of a run. They depend on the server's refs, so that most of them apply. */
export class Commands {
  refs: Refs = new Map();
  readonly #dice: Dice;
  readonly #source: Source;
  /** The number of the newest commit in use. It grows, so that pushes bring objects. */
  #newest = 8;

  constructor(dice: Dice, source: Source) {
    this.#dice = dice;
    this.#source = source;
  }

  firstPush(): Command {
    return { cwd: "../source", args: ["push", "--porcelain", "URL", `${this.#source.commits[this.#newest]}:${main}`] };
  }

  push(): Command {
    const names = [main, main, ...namesIn(this.#dice.pick(spaces))];
    return this.#push(this.#some(names, 4), this.#dice.oneIn(3));
  }

  /**
   * Groups of pushes. No two groups touch the same or conflicting names. A push that is not atomic contends for one name only, because a
   * server may interleave the updates of such pushes.
   */
  round(): Command[][] {
    const dice = this.#dice;
    return spaces.map((space, at) => {
      const size = dice.pick([1, 1, 2, 2, 3]);
      const shared = this.#some(at === 0 ? [main, ...namesIn(space)] : namesIn(space), 3);
      return Array.from({ length: size }, (_, client) => {
        const atomic = dice.oneIn(3);
        const own = dice.maybe(...this.#some(namesIn(`${space}${client}`), 2));
        return this.#push([...this.#some(shared, atomic || size === 1 ? 3 : 1), ...own], atomic);
      });
    });
  }

  clone(name: string): Command {
    const dice = this.#dice;
    const options = [
      ...dice.maybe(...this.#shallowOptions()),
      ...(dice.oneIn(3) ? [`--filter=${dice.pick(filters)}`] : []),
      ...dice.pick([[], ["--mirror"], ["--no-single-branch"], ["--single-branch"], ["--no-tags"], ["--branch", this.#shortName()]]),
    ];
    return { cwd: ".", args: [...this.#protocol(), "clone", "--bare", ...options, "URL", name] };
  }

  fetch(clone: string): Command {
    const dice = this.#dice;
    const history = dice.pick([[], [], this.#shallowOptions(), [`--deepen=${1 + dice.below(3)}`], ["--unshallow"], ["--update-shallow"]]);
    const others = [
      ...["--prune", "--prune-tags", "--tags", "--no-tags", "--force", "--atomic", "--refetch", "--dry-run", "--keep"],
      ...["--server-option=x", "--negotiation-tip=refs/heads/*", `--filter=${dice.pick(filters)}`],
    ];
    const [ref, oid] = dice.pick([...this.refs]);
    const refspecs = dice.pick([
      ["+refs/*:refs/*"],
      ["+refs/heads/*:refs/heads/*"],
      ["refs/heads/*:refs/heads/*", "^refs/heads/p/*"],
      [`+${ref}:refs/fetched`],
      [`+${oid}:refs/fetched`],
    ]);
    const algorithm = `fetch.negotiationAlgorithm=${dice.pick(["consecutive", "skipping", "noop"])}`;
    const options = [...history, ...dice.maybe(...this.#some(others, 3))];
    return { cwd: clone, args: [...this.#protocol(), "-c", algorithm, "fetch", ...options, "origin", ...refspecs] };
  }

  /** A request that changes nothing. */
  query(clone: string): Command {
    const dice = this.#dice;
    if (dice.oneIn(4)) return { cwd: clone, args: ["fetch", "--negotiate-only", "--negotiation-tip=refs/heads/*", "origin"] };
    const options = this.#some(["--symref", "--heads", "--tags", "--refs", "--exit-code"], 2);
    return { cwd: clone, args: [...this.#protocol(), "ls-remote", ...options, "origin", ...dice.maybe(dice.pick(["a", "HEAD", "p/*"]))] };
  }

  /** Pushes a commit that a clone has made. */
  pushFrom(clone: string, oid: string, target = this.#dice.pick([main, ...namesIn("p")])): Command {
    const dice = this.#dice;
    const refspecs = [`${dice.pick(["", "+"])}${oid}:${target}`, ...dice.maybe(`+${oid}:refs/heads/${clone}`)];
    return { cwd: clone, args: ["push", "--porcelain", ...dice.maybe("--atomic"), "URL", ...refspecs] };
  }

  /**
   * Leaves out where a node is known to differ. It lets a push delete `a` and create `a/b`, even an atomic one. And the deletion of a
   * missing ref always succeeds and changes nothing: despite a conflicting name, a failed atomic push, or a creation meanwhile.
   */
  #push(names: readonly string[], atomic: boolean): Command {
    const dice = this.#dice;
    const options = [...(atomic ? ["--atomic"] : []), ...dice.pick([[], [], [], ["--force"], ["--no-thin"], ["--push-option=x"]])];
    const refspecs = names.map((name) => {
      const current = this.refs.get(name);
      const mayDelete = current !== undefined && !names.some((other) => conflict(name, other));
      const value = mayDelete && dice.oneIn(3) ? "" : this.#valueFor(name);
      if (!dice.oneIn(4)) return `${dice.pick(["", "+"])}${value}:${name}`;
      options.push(`--force-with-lease=${name}:${dice.oneIn(4) ? dice.pick(["", this.#valueFor(name)]) : (current ?? "")}`);
      return `${value}:${name}`;
    });
    if (dice.oneIn(12)) refspecs.push(":refs/heads/missing");
    const negotiation = dice.oneIn(10) ? ["-c", "push.negotiate=true"] : [];
    return { cwd: "../source", args: [...negotiation, "push", "--porcelain", ...options, "URL", ...refspecs] };
  }

  /** Now and then a tag for a branch, which servers reject. */
  #valueFor(name: string): string {
    const dice = this.#dice;
    const { commits, tags } = this.#source;
    this.#newest = Math.min(commits.length - 1, this.#newest + dice.below(3));
    const number = this.#newest - dice.below(dice.oneIn(5) ? this.#newest : 3);
    return (dice.oneIn(name.startsWith("refs/heads/") ? 25 : 2) ? tags : commits)[number] as string;
  }

  #shallowOptions(): string[] {
    const dice = this.#dice;
    const [since, exclude] = [`--shallow-since=${dateOf(dice.below(this.#newest))}`, `--shallow-exclude=${this.#shortName()}`];
    return dice.pick([["--depth=1"], [`--depth=${2 + dice.below(4)}`], [since], [exclude], [since, exclude]]);
  }

  #shortName(): string {
    return this.#dice.pick([...this.refs.keys()].flatMap((name) => /^refs\/(?:heads|tags)\/(.*)/.exec(name)?.[1] ?? []));
  }

  #protocol(): string[] {
    return ["-c", `protocol.version=${this.#dice.pick([0, 1, 2, 2, 2])}`];
  }

  /** From one to `most` different items. */
  #some(items: readonly string[], most: number): string[] {
    return [...new Set(Array.from({ length: 1 + this.#dice.below(most) }, () => this.#dice.pick(items)))];
  }
}
