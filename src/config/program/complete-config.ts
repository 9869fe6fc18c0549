import { CodedError } from "../../base/index.ts";
import type { Config } from "../config.ts";
import type { KeySpec } from "../key-spec.ts";
import { type KeyName, keys } from "../keys.ts";
import { build, checkListeners, checkSecondToken, crossValidate, deepFreeze } from "../load-config.ts";
import { type Merged, mergeSources, withDependentDefaults } from "../merge.ts";
import { withPathsExpanded } from "../paths.ts";
import type { Problem } from "../problems.ts";
import { fieldOf, isTable, rawValueOf } from "./fields.ts";
import type { ServerConfig } from "./server-config.ts";

type Table = Readonly<Record<string, unknown>>;

/** A programmatic configuration, and how to interpret it. */
interface ProgramInput {
  readonly fields: Table;
  /** The key behind each field that has one. */
  readonly keyOf: ReadonlyMap<string, KeyName>;
  /** Whether it has every field that 0.1.0 required. */
  readonly isComplete: boolean;
}

/** The fields that every configuration had while none was optional. */
const requiredIn01 = "http gossip joinAddrs insecure cluster objectStorage database catalog cache git routing logging drainLingerMs";

/** Objects that may have fields without a key, such as the load balancer's additional options. */
const openTables = ["database.balancer.", "database.discovery.", "git.fsck."];

/**
 * Gives a program's configuration the defaults and the validation of `gitaly serve`. Reads no file and no environment.
 *
 * Errors: `bad_config`, with every problem in the message and in the field `problems`.
 */
export function completeConfig(config: ServerConfig, cwd: string): Config {
  if (!isTable(config)) throw badConfigError([problem("config", "must be an object")]);
  const fields: Table = config;
  const isComplete = requiredIn01.split(" ").every((name) => fields[name] !== undefined);
  const given = { fields, keyOf: keysByField(fields), isComplete };
  const merged = settingsOf(given, cwd);
  if (merged.problems.length > 0) throw badConfigError(merged.problems);
  const { ignored: _ignored, ...built } = build(merged, cwd);
  // Programs that list every field were written for 0.1.0, which validated nothing. Only an unauthenticated listener is worth breaking
  // them.
  const problems = isComplete
    ? [...checkListeners(merged), ...checkSecondToken(merged)]
    : [...crossValidate(merged, cwd), ...fieldProblems(given, fields, built, "")];
  if (problems.length > 0) throw badConfigError(problems);
  return overlay(given, fields, deepFreeze(built), "") as Config;
}

function keysByField(fields: Table): Map<string, KeyName> {
  const hasOwnSource = typeof valueAt(fields, "database.discovery.source") === "object";
  const hasOwnToken = valueAt(fields, "httpAccess.auth.method") === "token" && Boolean(valueAt(fields, "httpAccess.auth.secret"));
  const found = new Map<string, KeyName>();
  for (const key of Object.keys(keys) as KeyName[]) {
    const field = fieldOf(key);
    // No key can express these two, so they pass through unchanged.
    const passes = (hasOwnSource && field?.startsWith("database.discovery.")) || (hasOwnToken && key === "http.webhook_secret");
    if (field !== undefined && !passes) found.set(field, key);
  }
  return found;
}

/** The defaults, overridden by the given fields, each validated by the schema of its key. */
function settingsOf({ fields, keyOf, isComplete }: ProgramInput, cwd: string): Merged {
  const settings = new Map(mergeSources({ flags: {}, env: {}, cwd, readFile: () => "" }).settings);
  const problems: Problem[] = [];
  for (const [field, key] of keyOf) {
    const value = valueAt(fields, field);
    const given = rawValueOf(key, value);
    if (given === undefined) continue;
    // The values of a complete configuration are used as they are.
    const { raw, problems: pathProblems } = isComplete ? { raw: given, problems: [] } : withPathsExpanded(key, given, { cwd, env: {} });
    problems.push(...pathProblems.map((message) => problem(key, message)));
    const { schema, kind } = keys[key] as KeySpec;
    const result = kind === "duration" && typeof value !== "number" ? undefined : schema.safeParse(raw);
    if (result?.success) settings.set(key, { source: "file", from: "", raw, value: result.data });
    else if (isComplete && workedIn01(kind, value)) settings.set(key, { source: "file", from: "", raw, value });
    else if (kind === "duration" && !(typeof value === "number" && value >= 0)) problems.push(problem(key, "must be milliseconds"));
    else problems.push(...(result?.error.issues ?? []).map(({ message }) => problem(key, message)));
  }
  // In a complete configuration, a missing value means "none" for these two.
  if (isComplete && fields["grpc"] === undefined) settings.delete("listen_addr");
  if (isComplete && fields["httpAccess"] !== undefined && valueAt(fields, "httpAccess.auth") === undefined) {
    settings.set("http.auth", { source: "file", from: "", raw: "none", value: "none" });
  }
  return { settings: withDependentDefaults(settings), ignored: [], problems };
}

/** Whether a value is of the right type, and only outside the bounds that the command sets. */
function workedIn01(kind: KeySpec["kind"], value: unknown): boolean {
  if (kind === "url") return typeof value === "string" && URL.canParse(value);
  if (kind === "secret") return typeof value === "string" && value !== "";
  return ["duration", "size", "integer", "number"].includes(kind) && typeof value === "number" && value >= 0;
}

/** Finds unknown fields, and wrong types in those that no key checks. */
function fieldProblems(given: ProgramInput, table: Table, built: unknown, prefix: string): Problem[] {
  return Object.entries(table).flatMap(([name, value]) => {
    const field = `${prefix}${name}`;
    if (value === undefined || given.keyOf.has(field)) return [];
    const isKnown = isTable(built) && Object.hasOwn(built, name);
    const fallback = isKnown ? built[name] : undefined;
    if (isTable(fallback) || hasKeysBelow(given, field)) {
      return isTable(value) ? fieldProblems(given, value, fallback, `${field}.`) : [problem(field, "must be an object")];
    }
    if (!isKnown) return openTables.some((open) => field.startsWith(open)) ? [] : [problem(field, "is not a setting")];
    return fallback === undefined || typeName(fallback) === typeName(value) ? [] : [problem(field, `must be a ${typeName(fallback)}`)];
  });
}

function hasKeysBelow({ keyOf }: ProgramInput, field: string): boolean {
  return [...keyOf.keys()].some((other) => other.startsWith(`${field}.`));
}

function typeName(value: unknown): string {
  return Array.isArray(value) ? "list" : typeof value;
}

/**
 * Overlays a given value on the built one. In a partial configuration only fields without a key apply: the others are already in `built`,
 * converted as the command converts them.
 */
function overlay(given: ProgramInput, value: unknown, built: unknown, field: string): unknown {
  const key = given.keyOf.get(field);
  if (value === undefined) return built;
  if (key === "cluster.join_addrs") return given.isComplete && (value as unknown[]).every(isTable) ? value : built;
  if (key !== undefined && keys[key].kind === "address") {
    const explicit = valueAt(value, "explicit");
    return typeof explicit === "boolean" ? { ...(built as Table), explicit } : built;
  }
  if (key !== undefined) return given.isComplete ? value : built;
  if (!isTable(value) || !(isTable(built) || hasKeysBelow(given, field))) return value;
  if (!isTable(built)) return undefined;
  const changed = Object.entries(value)
    .map(([name, inner]) => [name, overlay(given, inner, built[name], field === "" ? name : `${field}.${name}`)] as const)
    .filter(([, inner]) => inner !== undefined);
  return { ...built, ...Object.fromEntries(changed) };
}

function valueAt(table: unknown, field: string): unknown {
  return field.split(".").reduce((outer, name) => (isTable(outer) ? outer[name] : undefined), table);
}

function problem(name: string, message: string): Problem {
  return { code: "bad_config", where: "", name, message };
}

/** Names each problem by its field, since the program has never seen the keys of the file. */
function badConfigError(found: readonly Problem[]): CodedError {
  const problems = found.map((one) => ({ ...one, name: (Object.hasOwn(keys, one.name) && fieldOf(one.name as KeyName)) || one.name }));
  const listed = problems.map(({ name, message }) => `${name}: ${message}`).join("; ");
  return new CodedError("bad_config", `the configuration is wrong: ${listed}`, { problems });
}
