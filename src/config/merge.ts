import { CodedError, commaList, configFileVariable, errnoOf, expandPath, withoutLineEnd } from "../base/index.ts";
import { emptyIsUnset, ignoredEnv } from "./ignored-keys.ts";
import type { KeyKind, KeySpec, RawValue } from "./key-spec.ts";
import { envName, type KeyName, keys } from "./keys.ts";
import { type NotBuilt, notBuilt, notBuiltValue } from "./not-built.ts";
import { withPathsExpanded } from "./paths.ts";
import type { Problem } from "./problems.ts";
import { readToml } from "./read-toml.ts";
import { tomlIndex } from "./toml-lines.ts";
import { hasPassword } from "./urls.ts";

/** The value of a flag; a list if the flag can be repeated. */
type FlagValue = string | boolean | readonly string[] | undefined;

/** The sources of the configuration. */
export interface ConfigInput {
  /** Values by the flag's name without dashes. `config` is the path of the file. */
  readonly flags: Readonly<Record<string, FlagValue>>;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Reads a file as text; throws the platform's error. */
  readonly readFile: (path: string) => string;
  /** The directory to which relative paths refer. */
  readonly cwd: string;
}

/** The sources of a value. Later ones win. */
export const sources = ["default", "file", "environment", "flag"] as const;

/** One value of one key. */
interface Setting {
  readonly source: (typeof sources)[number];
  /** `gitaly.toml:12`, `GITALY_CLUSTER_REPLICAS`, `--insecure` or `default`. */
  readonly from: string;
  /** As it would be written in the file. */
  readonly raw: unknown;
  /** Validated and converted. */
  readonly value: unknown;
  /** Finds the location in the file of a value inside `raw`. */
  readonly locationOf?: Candidate["locationOf"];
}

/** The merged sources, with the problems of all of them. */
export interface Merged {
  /** The highest-precedence setting of each key that has one. */
  readonly settings: ReadonlyMap<KeyName, Setting>;
  readonly ignored: readonly string[];
  readonly problems: Problem[];
}

interface Candidate {
  readonly key: KeyName;
  readonly source: Setting["source"];
  readonly from: string;
  readonly where: string;
  readonly name: string;
  readonly raw: unknown;
  /** Finds the location of a value inside `raw`. */
  readonly locationOf?: (path: readonly PropertyKey[]) => { readonly where: string; readonly name: string };
}

/** Merges file, environment and flags. Validates every value, even those that a later source overrides. Never throws. */
export function mergeSources(input: ConfigInput): Merged {
  const problems: Problem[] = [];
  const ignored: string[] = [];
  const settings = new Map<KeyName, Setting>();
  const candidates = [
    ...defaults(),
    ...withTokenFilesRead(fromFile(input, problems, ignored), input, problems),
    ...fromGitLabEnv(input),
    ...withTokenFilesRead(fromEnv(input, problems, ignored), input, problems),
    ...fromFlags(input, problems),
  ];
  for (const candidate of candidates) {
    const spec = keys[candidate.key] as KeySpec;
    const { raw, problems: pathProblems } = withPathsExpanded(candidate.key, candidate.raw, input);
    const result = spec.schema.safeParse(raw);
    const unbuilt = notBuiltValue(candidate.key, candidate.raw);
    const addProblem = (code: Problem["code"], message: string, at = candidate) =>
      problems.push({ code, where: at.where, name: at.name, message });
    for (const message of pathProblems) addProblem("bad_config", message);
    if (unbuilt) addProblem("not_built_yet", unbuilt.message);
    else if (result.success) settings.set(candidate.key, { ...candidate, raw, value: result.data });
    else
      for (const { message, path } of result.error.issues) {
        const inside = spec.kind === "tables" ? candidate.locationOf?.(path) : undefined;
        addProblem("bad_config", issueText(spec.kind, message, path[0], candidate.raw), inside && { ...candidate, ...inside });
      }
  }
  return { settings: withDependentDefaults(settings), ignored, problems };
}

/** Applies the defaults that depend on another key. */
export function withDependentDefaults(settings: Merged["settings"]): Merged["settings"] {
  const key = "routing.unaware_clients";
  if (!settings.has("gitlab.url") || settings.get(key)?.source !== "default") return settings;
  // GitLab's clients follow no redirects, so every node that served them would cache every repository.
  return new Map(settings).set(key, { source: "default", from: "default with gitlab.url", raw: "relay", value: "relay" });
}

function issueText(kind: KeyKind, message: string, index: PropertyKey | undefined, raw: unknown): string {
  if ((kind === "list" || kind === "secrets") && typeof index === "number") return `entry ${index + 1} ${message}`;
  // A URL may contain a password, so the message does not repeat it.
  const isHidden = ["url", "list", "secret", "secrets"].includes(kind) || (typeof raw === "object" && raw !== null);
  return isHidden ? message : `${message}, not ${display(raw)}`;
}

function display(raw: unknown): string {
  return typeof raw === "string" ? JSON.stringify(raw.length > 60 ? `${raw.slice(0, 60)}…` : raw) : String(raw);
}

function keyNames(): KeyName[] {
  return Object.keys(keys) as KeyName[];
}

function defaults(): Candidate[] {
  return keyNames()
    .filter((key) => keys[key].default !== undefined)
    .map((key) => ({ key, source: "default", from: "default", where: "", name: key, raw: keys[key].default }));
}

function fromFile(input: ConfigInput, problems: Problem[], ignored: string[]): Candidate[] {
  const flag = input.flags["config"];
  const path = typeof flag === "string" ? flag : withoutLineEnd(input.env[configFileVariable] ?? "") || undefined;
  if (path === undefined) return [];
  const namedBy = path === flag ? { where: "command line", name: "--config" } : { where: "environment", name: configFileVariable };
  const text = readNamed(input, namedBy, path, problems);
  if (text === undefined) return [];
  const content = readToml(text.replace(/^\uFEFF/, ""), path);
  problems.push(...content.problems);
  ignored.push(...content.ignored);
  const given = [...content.values].filter(([name, { value }]) => value !== "" || !emptyIsUnset.includes(name));
  return given.map(([name, { value, line }]) => {
    const from = `${path}:${line}`;
    const locationOf = (inside: readonly PropertyKey[]) => {
      const keyPath = inside.reduce<string>(
        (outer, step) => (typeof step === "number" ? tomlIndex(outer, step) : `${outer}.${String(step)}`),
        name,
      );
      return {
        where: `${path}:${content.lines.get(keyPath) ?? content.lines.get(tomlIndex(name, Number(inside[0] ?? 0))) ?? line}`,
        name: keyPath,
      };
    };
    return { key: name as KeyName, source: "file", from, where: from, name, raw: value, locationOf };
  });
}

const tokenOfFile: Partial<Record<KeyName, KeyName>> = { "auth.token_file": "auth.token", "auth.second_token_file": "auth.second_token" };

/** Replaces each token file of one source by the token in that file. */
function withTokenFilesRead(candidates: readonly Candidate[], input: ConfigInput, problems: Problem[]): Candidate[] {
  return candidates.flatMap((candidate): Candidate[] => {
    const { where, name, raw } = candidate;
    const key = tokenOfFile[candidate.key];
    if (key === undefined || typeof raw !== "string") return [candidate];
    if (candidates.some((other) => other.key === key)) {
      problems.push({ code: "bad_config", where, name, message: `contradicts ${key}; give one of them` });
    }
    const text = readNamed(input, { where, name }, raw, problems);
    return text === undefined ? [] : [{ ...candidate, key, raw: withoutLineEnd(text) }];
  });
}

/** Reads the file that a flag or variable names. Undefined if it cannot be read, which is then a problem. */
function readNamed(input: ConfigInput, namedBy: Pick<Problem, "where" | "name">, path: string, problems: Problem[]): string | undefined {
  const expanded = expandPath(path, input);
  if ("problem" in expanded) {
    problems.push({ code: "bad_config", ...namedBy, message: expanded.problem });
    return undefined;
  }
  try {
    return input.readFile(expanded.path);
  } catch (error) {
    const why = errnoOf(error) ?? (CodedError.is(error) ? error.message : "unreadable");
    problems.push({ code: "bad_config", ...namedBy, message: `cannot read ${expanded.path}: ${why}` });
    return undefined;
  }
}

function fromEnv({ env }: ConfigInput, problems: Problem[], ignored: string[]): Candidate[] {
  const byName = new Map(keyNames().map((key) => [envName(key), key]));
  const found: Candidate[] = [];
  for (const [name, given = ""] of Object.entries(env)) {
    if (!name.startsWith("GITALY_") || name === configFileVariable || given === "") continue;
    const text = withoutLineEnd(given);
    const key = byName.get(name);
    const unbuilt = key === undefined ? notBuiltEnv(name) : undefined;
    if (key !== undefined) {
      found.push({ key, source: "environment", from: name, where: "environment", name, raw: fromText(keys[key].kind, text) });
    } else if (unbuilt) problems.push({ code: "not_built_yet", where: "environment", name, message: unbuilt.message });
    else ignored.push(name);
  }
  return found;
}

/** GitLab's variable for a key. Our own variable takes precedence. */
function fromGitLabEnv({ env }: ConfigInput): Candidate[] {
  const name = "USE_NEW_LOAD_BALANCER_QUERY";
  const text = env[name];
  if (!text) return [];
  const raw = fromText("boolean", text);
  return [{ key: "database.switches.use_new_load_balancer_query", source: "environment", from: name, where: "environment", name, raw }];
}

function notBuiltEnv(name: string): NotBuilt | undefined {
  if (ignoredEnv.includes(name)) return undefined;
  return notBuilt.find((entry) => {
    if (entry.values !== undefined) return false;
    return name === envName(entry.key) || name.startsWith(`${envName(entry.key)}_`);
  });
}

function fromFlags(input: ConfigInput, problems: Problem[]): Candidate[] {
  const { flags } = input;
  const found: Candidate[] = [];
  const add = (key: KeyName, flag: string, raw: RawValue) => {
    const name = `--${flag}`;
    if ([raw].flat().some((text) => typeof text === "string" && hasPassword(text))) {
      const message = `a URL with a password does not belong on the command line, where others can read it; use the file or ${envName(key)}`;
      problems.push({ code: "bad_config", where: "command line", name, message });
    } else found.push({ key, source: "flag", from: name, where: "command line", name, raw });
  };
  for (const key of keyNames()) {
    const { flag, kind } = keys[key] as KeySpec;
    const given = flag === undefined ? undefined : flags[flag];
    if (flag === undefined || given === undefined) continue;
    if (key === "database.url") {
      const [primary, ...replicas] = [given].flat().map(String);
      if (primary !== undefined) add("database.url", flag, primary);
      // The flag lists all servers, so it replaces the replicas in the file.
      add("database.replicas", flag, replicas);
    } else if (kind === "secret") {
      const name = `--${flag}`;
      const text = readNamed(input, { where: "command line", name }, String(given), problems);
      if (text !== undefined) found.push({ key, source: "flag", from: name, where: "command line", name, raw: withoutLineEnd(text) });
    } else
      add(
        key,
        flag,
        kind === "list" ? [given].flat().map(String) : typeof given === "string" ? fromText(kind, given) : (given as RawValue),
      );
  }
  return found;
}

/** Converts `text` to the type of the key. Returns invalid text unchanged; validation rejects it later. */
function fromText(kind: KeyKind, text: string): RawValue {
  if (kind === "list" || kind === "secrets") return commaList(text);
  const word = text.trim();
  if (kind === "boolean") return /^(true|t|yes|y|on|1)$/i.test(word) || (/^(false|f|no|n|off|0)$/i.test(word) ? false : text);
  if (kind === "integer" && /^[+-]?\d{1,30}$/.test(word)) return Number.isSafeInteger(Number(word)) ? Number(word) : BigInt(word);
  if (kind === "number" && /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(word)) return Number(word);
  return text;
}
