import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Argument, Command, type Option } from "commander";
import { z } from "zod";
import { packageRoot } from "../../../src/base/index.ts";
import { addAddrOptions } from "../../../src/cli/addr-options.ts";
import { createProgram } from "../../../src/cli/program.ts";
import { ignoredEnv, ignoredKeys } from "../../../src/config/ignored-keys.ts";
import type { KeySpec } from "../../../src/config/key-spec.ts";
import { envName, type KeyName, keys } from "../../../src/config/keys.ts";
import { gitRestrictionMessage, notBuilt } from "../../../src/config/not-built.ts";

const kindNames: Readonly<Record<KeySpec["kind"], string>> = {
  string: "string",
  path: "path",
  address: "HOST:PORT",
  url: "URL",
  duration: "duration",
  size: "bytes",
  integer: "integer",
  number: "number",
  boolean: "boolean",
  list: "list",
  secret: "secret",
  secrets: "list of secrets",
  tables: "tables",
};

/** Returns a page of docs/reference as committed and as it should be. With UPDATE_REFERENCE=1, writes it first. */
export function referencePage(name: string, wanted: string): { committed: string; wanted: string } {
  const path = join(packageRoot, "docs", "reference", name);
  if (process.env["UPDATE_REFERENCE"] === "1") writeFileSync(path, wanted);
  return { committed: readFileSync(path, "utf8"), wanted };
}

/** The keys that a production cluster must decide on. */
const commonKeys: readonly KeyName[] = [
  "object_storage.url",
  "database.url",
  "cluster.join_addrs",
  "cluster.replicas",
  "auth.token",
  "http.auth",
  "tls.certificate_path",
  "advertise_host",
  "cache.max_bytes",
  "routing.unaware_clients",
];

/** Limits, timers and thresholds, whose defaults suit most clusters. */
const tuningKeys = [
  /^(drain_linger|graceful_restart_timeout|concurrency|rate_limiting|logging\.format)$/,
  /^(catalog|cgroups|pack_objects_limiting)\./,
  /^storage\.(epoch_interval|pending_timeout|gc_interval|full_pass_interval|compactions)$/,
  /^cluster\.(gossip_port|gossip_preset|require_id|hash_seed|adapt_weight|suspicion_|probe_|warm_up_|hot_)/,
  /^(git\.max_process|cache\.(min_free|max_answer)_bytes)/,
];

const keyNames = Object.keys(keys) as KeyName[];
const isDatabaseKey = (name: KeyName) => name.startsWith("database.");
const isTuningKey = (name: KeyName) => tuningKeys.some((pattern) => pattern.test(name));

/** The pages of the configuration reference by file name, from the table of keys. */
export function configurationReference(): Record<string, string> {
  return {
    "configuration.md": mainConfigurationPage(),
    "configuration-database.md": keysPage(
      "Database keys",
      "They configure the [load balancer](../libraries/db.md) of the catalog. Most clusters need only `database.url`.",
      keyNames.filter(isDatabaseKey),
    ),
    "configuration-tuning.md": keysPage(
      "Tuning keys",
      "These are limits, timers and thresholds, whose defaults suit most clusters.",
      keyNames.filter(isTuningKey),
    ),
  };
}

function keysPage(title: string, purpose: string, names: readonly KeyName[]): string {
  const syntax = "[Configuration](configuration.md#values) explains the types.";
  return [`# ${title}`, generated("the tables of keys in `src/config`"), `${purpose} ${syntax}`, "", ...keySections(names)].join("\n");
}

function keySections(names: readonly KeyName[]): string[] {
  return [...new Set(names.map(tableOf))].flatMap((table) => [
    table === "" ? "## Top level" : `## \`[${table}]\``,
    ...keyTable(names.filter((name) => tableOf(name) === table)),
  ]);
}

function keyTable(names: readonly KeyName[]): string[] {
  return ["", "| key | type | default | flag | meaning |", "|---|---|---|---|---|", ...names.map(keyRow), ""];
}

/** An entry of `ignoredKeys`, with the keys that do have an effect although it covers them. */
function ignoredLine(entry: string): string {
  const honoured = entry.endsWith(".*") ? keyNames.filter((name) => name.startsWith(entry.slice(0, -1))) : [];
  return `- \`${entry}\`${honoured.length > 0 ? `, except ${honoured.map((name) => `\`${name}\``).join(", ")}` : ""}`;
}

function mainConfigurationPage(): string {
  return `${[
    "# Configuration",
    generated("the tables of keys in `src/config`"),
    "The [database keys](configuration-database.md) and the [tuning keys](configuration-tuning.md) have their own pages.",
    "",
    "## Common keys",
    "",
    "[Production](../guides/production.md) shows them in a complete file.",
    ...keyTable(commonKeys),
    "## Values",
    "",
    "`gitaly serve --config FILE` reads a TOML file. Environment variables override the file, and flags override both. An empty variable counts as",
    "not set. Lists are separated by commas in the environment; a flag for a list is given once per entry.",
    "",
    '- **duration**: numbers with units from `ns` to `d`, `w` and `y` (365 days): `"300ms"`, `"1m30s"`, `"1h 30m"`, `"5min"`, `"7d"`.',
    '- **bytes**: a whole number, or text with a unit in any case. `"10GB"` is decimal; `"1.5GiB"`, `"10Gi"` and, as in git, `"10G"` are binary.',
    "- **HOST:PORT**: port 0 means any free one; an IPv6 host goes in brackets; an empty host means every IPv4 interface. A listener with a default may omit the port.",
    "- **path**: relative to the working directory. A leading `~` or `$HOME` is the home directory, unless the path exists literally.",
    "- **boolean**: in the environment also `1`, `yes` and `on`, or `0`, `no` and `off`.",
    "",
    "Configuration, token, users, secret, key and certificate files may have CRLF line ends and a BOM, and may be UTF-16 with a BOM.",
    "",
    "A key that these pages do not list is an error. `gitaly config show` prints every value and where it came from; passwords and keys are masked.",
    "",
    ...keySections(keyNames.filter((name) => !isDatabaseKey(name) && !isTuningKey(name))),
    "## Environment",
    "",
    "The variable of a key is `GITALY_` and its name in capitals, every other character an underscore:",
    `\`cluster.replicas\` is \`${envName("cluster.replicas")}\`, \`listen_addr\` is \`${envName("listen_addr")}\`.`,
    "",
    "## Not built yet",
    "",
    "These are refused with exit code 2, never ignored:",
    "",
    "| setting | message |",
    "|---|---|",
    ...notBuilt.map(
      ({ key, values, message }) =>
        `| \`${key}\`${values ? ` = ${values.map((value) => `\`${JSON.stringify(value)}\``).join(", ")}` : ""} | ${message} |`,
    ),
    `| \`receive.*\`, \`transfer.*\`, \`uploadpack.*\` and \`uploadarchive.*\` in \`[[git.config]]\`, except those that its row above names, and \`fsckObjects\`, \`advertisePushOptions\` and \`unpackLimit\`, which are ignored | ${gitRestrictionMessage} |`,
    "",
    "## Keys of Gitaly's without an effect",
    "",
    "They are accepted, so that a Gitaly configuration file works, and reported at startup:",
    "",
    ...ignoredKeys.map(ignoredLine),
    "",
    `In the environment: ${ignoredEnv.map((name) => `\`${name}\``).join(", ")}. Any other unknown \`GITALY_…\` variable is reported at startup, too.`,
    "",
  ].join("\n")}`;
}

const nodeOptions = addAddrOptions(new Command()).options.map(optionLine);

/** docs/reference/cli.md, from the commands themselves. */
export function cliReference(): string {
  const program = createProgram(() => {}, {});
  const commands = program.commands.flatMap((command) => (command.commands.length > 0 ? [...command.commands] : [command]));
  return `${[
    "# Commands",
    generated("the commands in `src/cli`"),
    "Exit codes: 0 done, 1 failed, 2 bad usage or configuration. Errors are lines on stderr that begin with `gitaly:`.",
    "",
    "| command | |",
    "|---|---|",
    ...commands.map((command) => `| [\`${nameOf(command)}\`](#${nameOf(command).replaceAll(" ", "-")}) | ${command.description()} |`),
    "| `gitaly --version` | print the version |",
    "",
    "## Node options",
    "",
    "Every command that calls a node takes these:",
    "",
    ...nodeOptions,
    "",
    ...commands.flatMap(commandSection),
  ].join("\n")}`;
}

function generated(source: string): string {
  return `\nThis page is generated from ${source}; run its test with \`UPDATE_REFERENCE=1\` to update it.\n`;
}

function tableOf(name: string): string {
  return name.slice(0, Math.max(0, name.lastIndexOf(".")));
}

function keyRow(name: KeyName): string {
  const spec = keys[name] as KeySpec;
  const unset = spec.unset === undefined || spec.unset === "none" ? "not set" : `not set: ${spec.unset}`;
  const fallback = spec.default === undefined ? unset : `\`${JSON.stringify(spec.default)}\``;
  const type = spec.schema instanceof z.ZodEnum ? spec.schema.options.map((option) => `\`"${option}"\``).join(", ") : kindNames[spec.kind];
  return `| \`${spec.kind === "tables" ? `[[${name}]]` : name}\` | ${type} | ${fallback} | ${spec.flag === undefined ? "" : `\`--${spec.flag}\``} | ${spec.doc} |`;
}

function commandSection(command: Command): string[] {
  const words = command.registeredArguments.map((argument) => ` ${usageOf(argument)}`).join("");
  const options = command.options.map(optionLine);
  const callsNode = nodeOptions.every((line) => options.includes(line));
  return [
    `## ${nameOf(command)}`,
    "",
    `\`${nameOf(command)}${words} [options]\``,
    "",
    `${command.description()}.`,
    "",
    ...command.registeredArguments.map((argument) => `- \`${argument.name().toUpperCase()}\`: ${argument.description}`),
    ...(callsNode ? [...options.filter((line) => !nodeOptions.includes(line)), "- the [node options](#node-options)"] : options),
    "",
  ];
}

function usageOf(argument: Argument): string {
  const word = `${argument.name().toUpperCase()}${argument.variadic ? "…" : ""}`;
  return argument.required ? word : `[${word}]`;
}

function optionLine(option: Option): string {
  const choices = option.argChoices ? `: ${option.argChoices.join(" or ")}` : "";
  const fallback = option.defaultValue === undefined ? "" : ` (default: ${String(option.defaultValue)})`;
  return `- \`${option.flags}\`: ${option.description}${choices}${fallback}`;
}

function nameOf(command: Command): string {
  return command.parent ? `${nameOf(command.parent)} ${command.name()}` : command.name();
}
