import { type ByteString, foldCase } from "../../../base/index.ts";

/** One step of a compiled glob. The matcher keeps a set of possible steps, so no pattern takes exponential time. */
type Step =
  | { readonly kind: "byte"; readonly value: ByteString }
  | { readonly kind: "class"; readonly test: (byte: ByteString) => boolean }
  /** Any number of bytes other than a slash. */
  | { readonly kind: "star" }
  /** Any number of bytes. */
  | { readonly kind: "globstar" }
  /** Consumes no byte. The two steps after it may be skipped. */
  | { readonly kind: "optional" };

const posixClasses: Readonly<Record<string, RegExp>> = {
  alnum: /[A-Za-z0-9]/,
  alpha: /[A-Za-z]/,
  blank: /[ \t]/,
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the class consists of control characters
  cntrl: /[\x00-\x1f\x7f]/,
  digit: /[0-9]/,
  graph: /[\x21-\x7e]/,
  lower: /[a-z]/,
  print: /[\x20-\x7e]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /[ \t-\r]/,
  upper: /[A-Z]/,
  xdigit: /[A-Fa-f0-9]/,
};

/** The part of a glob before its first special byte. */
export function literalPrefix(glob: ByteString): ByteString {
  const end = glob.search(/[*?[\\]/);
  return end === -1 ? glob : glob.slice(0, end);
}

/**
 * Compiles a glob in which only a complete `**` segment crosses slashes, or every `*`, `?` and class if `anySlash` says so. A glob with an
 * unclosed class or a trailing backslash matches nothing.
 */
export function compileGlob(glob: ByteString, anySlash = false): (name: ByteString) => boolean {
  const steps = parse(glob, anySlash);
  return steps ? matcher(steps) : () => false;
}

function parse(glob: ByteString, anySlash: boolean): Step[] | undefined {
  const steps: Step[] = [];
  const classOf = (test: (byte: ByteString) => boolean): Step => ({
    kind: "class",
    test: (byte) => (anySlash || byte !== "/") && test(byte),
  });
  let at = 0;
  while (at < glob.length) {
    const byte = glob[at] as string;
    if (byte === "*") {
      let end = at;
      while (glob[end] === "*") end++;
      const wholeSegment = end - at >= 2 && (at === 0 || glob[at - 1] === "/") && (end === glob.length || glob[end] === "/");
      // "**/" also matches no directory at all, without its slash.
      if (wholeSegment && glob[end] === "/" && !anySlash) steps.push({ kind: "optional" });
      steps.push({ kind: wholeSegment || anySlash ? "globstar" : "star" });
      at = end;
    } else if (byte === "?") {
      steps.push(classOf(() => true));
      at++;
    } else if (byte === "[") {
      const parsed = parseClass(glob, at + 1);
      if (!parsed) return undefined;
      steps.push(classOf(parsed.test));
      at = parsed.end;
    } else {
      const value = byte === "\\" ? glob[++at] : byte;
      if (value === undefined) return undefined;
      steps.push({ kind: "byte", value });
      at++;
    }
  }
  return steps;
}

function parseClass(glob: ByteString, start: number): { test: (byte: ByteString) => boolean; end: number } | undefined {
  const negated = glob[start] === "!" || glob[start] === "^";
  const tests: ((byte: ByteString) => boolean)[] = [];
  let at = negated ? start + 1 : start;
  const first = at;
  while (glob[at] !== "]" || at === first) {
    const named = /^\[:([^:\]]*):\]/.exec(glob.slice(at, at + 16));
    if (named) {
      const test = posixClasses[named[1] as string];
      if (!test) return undefined;
      tests.push((byte) => test.test(byte));
      at += named[0].length;
      continue;
    }
    if (glob[at] === "\\") at++;
    const low = glob[at++];
    let high = low;
    if (glob[at] === "-" && at + 1 < glob.length && glob[at + 1] !== "]") {
      at++;
      if (glob[at] === "\\") at++;
      high = glob[at++];
    }
    if (low === undefined || high === undefined) return undefined;
    const [from, to] = [low, high];
    tests.push((byte) => byte >= from && byte <= to);
  }
  return { test: (byte) => tests.some((test) => test(byte)) !== negated, end: at + 1 };
}

/** Matches by tracking a set of states. `marks` holds the last round in which each state was reached. */
function matcher(steps: readonly Step[]): (name: ByteString) => boolean {
  const marks = new Float64Array(steps.length + 1);
  let round = 0;
  let states: number[] = [];

  /** Adds the state `at`, and the states that it reaches without consuming a byte. */
  const reach = (at: number): void => {
    for (let state = at; marks[state] !== round; state++) {
      marks[state] = round;
      states.push(state);
      const kind = steps[state]?.kind;
      if (kind === "optional") reach(state + 3);
      if (kind === undefined || kind === "byte" || kind === "class") return;
    }
  };

  return (name) => {
    round++;
    states = [];
    reach(0);
    for (const byte of name) {
      const before = states;
      round++;
      states = [];
      for (const at of before) {
        const step = steps[at];
        if (!step) continue;
        if (step.kind === "globstar" || (step.kind === "star" && byte !== "/")) reach(at);
        else if (step.kind === "byte" ? step.value === byte : step.kind === "class" && step.test(byte)) reach(at + 1);
      }
      if (states.length === 0) return false;
    }
    return marks[steps.length] === round;
  };
}

/** One compiled pattern of a ref listing. */
export interface RefPattern {
  /** All matching refs start with this prefix. */
  readonly prefix: ByteString;
  readonly isGlob: boolean;
  matches(name: ByteString): boolean;
}

/**
 * Compiles a pattern with the rules of `git for-each-ref`. A pattern is a full ref name, the start of one up to a
 * slash, or a glob. `*`, `?` and `[]` do not match slashes; a `**` segment does.
 */
export function compileRefPattern(pattern: ByteString, ignoreCase = false): RefPattern {
  if (ignoreCase) {
    const { isGlob, matches } = compileRefPattern(foldCase(pattern));
    return { prefix: "", isGlob, matches: (name) => matches(foldCase(name)) };
  }
  const asPath = (name: ByteString) =>
    name.startsWith(pattern) && (name.length === pattern.length || name[pattern.length] === "/" || pattern.endsWith("/"));
  const prefix = literalPrefix(pattern);
  if (prefix.length === pattern.length) return { prefix, isGlob: false, matches: asPath };
  const glob = compileGlob(pattern);
  return { prefix, isGlob: true, matches: (name) => asPath(name) || glob(name) };
}
