// The surface that operators and their scripts use: flags, keys, metrics, RPCs, error codes and the JSON API.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Command, Option } from "commander";
import type { KeySpec } from "../../../src/config/key-spec.ts";
import { absent, type SurfaceBuilder, type Value } from "./graph.ts";

const literals = (texts: readonly unknown[]): Value => texts.map((text) => JSON.stringify(text));
const load = (root: string, path: string) => import(pathToFileURL(join(root, "src", path)).href);

export async function addCommands(surface: SurfaceBuilder, root: string): Promise<void> {
  const { createProgram } = (await load(root, "cli/program.ts")) as typeof import("../../../src/cli/program.ts");
  const visit = (command: Command, name: string): void => {
    const options = command.options.flatMap((option) =>
      [option.long, option.short].flatMap((flag) => (flag === undefined ? [] : [[flag, optionValue(option)]])),
    );
    const positional = command.registeredArguments.map(({ required, variadic, argChoices }, index) => [
      `argument ${index + 1}`,
      [...(argChoices ? literals(argChoices) : ["string"]), ...(variadic ? ["several"] : []), ...(required ? [] : [absent])],
    ]);
    surface.root("in", name, surface.node(name, Object.fromEntries([...positional, ...options])));
    for (const inner of command.commands) for (const alias of [inner.name(), ...inner.aliases()]) visit(inner, `${name} ${alias}`);
  };
  visit(
    createProgram(() => {}, {}),
    "gitaly",
  );
}

function optionValue({ required, optional, argChoices, mandatory, defaultValue }: Option): Value {
  const values = argChoices ? literals(argChoices) : ["string"];
  return [
    ...(required || optional ? values : []),
    ...(required ? [] : ["no value"]),
    ...(mandatory && defaultValue === undefined ? [] : [absent]),
  ];
}

const powers = [0, 1, 2, 3, 4, 5, 6, 9].map((exponent) => 10 ** exponent);
const sampleDurations = ["0s", "1ms", "10ms", "100ms", "1s", "1m", "1h", "24h", "168h", "720h", "8760h", "7d"];
const sampleUrls = [
  "http://h",
  "https://h/p",
  "postgres://h/d",
  "redis://h",
  "rediss://h",
  "s3://b/p",
  "file:///d",
  "grpc://h",
  "gossip://h",
];
const sampleTexts = ["a", "h:1", ":1", "[::1]:1", "1GiB", "0123456789abcdef", ...sampleUrls];

/** A key's schema is recorded as the samples that it accepts. */
function samplesFor({ kind, schema, default: fallback }: KeySpec): unknown[] {
  const last: object = "out" in schema ? (schema.out as object) : schema;
  const choices = "options" in last && kind === "string" ? (last.options as unknown[]) : [];
  const byKind: Partial<Record<KeySpec["kind"], unknown[]>> = {
    duration: sampleDurations,
    size: [0, 1, "1GiB", "1TB"],
    boolean: [true, false],
    integer: [0, 64, 256, 65_535, ...powers],
    number: [0, 0.5, ...powers],
    list: [[], ...sampleTexts.map((text) => [text])],
    secrets: [[], ["0123456789abcdef"], "0123456789abcdef", [Buffer.alloc(32).toString("base64")]],
  };
  return [...(byKind[kind] ?? sampleTexts), ...choices, ...(fallback === undefined ? [] : [fallback])];
}

export async function addKeys(surface: SurfaceBuilder, root: string): Promise<void> {
  const { keys, envName } = (await load(root, "config/keys.ts")) as typeof import("../../../src/config/keys.ts");
  for (const [name, spec] of Object.entries<KeySpec>(keys)) {
    const accepted = samplesFor(spec).filter((sample) => spec.schema.safeParse(sample).success);
    surface.root("in", `key ${name}`, [envName(name), ...new Set(literals(accepted))]);
  }
}

/** Reads the generated reference pages, which their own tests keep equal to the sources. */
export function addReferenceTables(surface: SurfaceBuilder, root: string): void {
  for (const [name = "", kind = "", labels = ""] of rowsOf(root, "metrics.md")) {
    const members = labels.split(", ").flatMap((label) => (label === "" ? [] : [[label, ["string"]]]));
    surface.root("out", `metric ${name}`, surface.node(name, { "(kind)": [kind], ...Object.fromEntries(members) }));
  }
  for (const [code] of rowsOf(root, "errors.md")) surface.root("out", `error ${code}`, []);
  for (const [call] of rowsOf(root, "rpc.md")) surface.root("out", `rpc ${call}`, []);
}

/** The cells of the rows that begin with a name in backticks. */
function rowsOf(root: string, page: string): string[][] {
  const path = join(root, "docs", "reference", page);
  const lines = existsSync(path) ? readFileSync(path, "utf8").split("\n") : [];
  return lines
    .filter((line) => line.startsWith("| `"))
    .map((line) =>
      line
        .replaceAll("`", "")
        .split("|")
        .slice(1)
        .map((cell) => cell.trim()),
    );
}
