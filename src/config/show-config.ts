import { stringify } from "smol-toml";
import type { KeySpec } from "./key-spec.ts";
import { type KeyName, keys } from "./keys.ts";
import { loadConfig } from "./load-config.ts";
import { maskWebhookUrl } from "./mask-webhook-url.ts";
import { type ConfigInput, mergeSources } from "./merge.ts";
import { isInapplicable } from "./storages.ts";
import { maskUrl } from "./urls.ts";
import { gitlabUrl, webhookUrl } from "./values.ts";

/** One key of the merged configuration, for display. */
interface FormattedSetting {
  readonly key: string;
  /** The value as it would be written in the file, with masked passwords; undefined if it is not set. */
  readonly value: unknown;
  /** `gitaly.toml:12`, `env GITALY_CLUSTER_REPLICAS`, `flag --insecure` or `default`. */
  readonly from: string;
}

/** The merged configuration as a list, and as TOML that can be loaded again, except for masked passwords. */
export interface FormattedConfig {
  readonly settings: readonly FormattedSetting[];
  readonly toml: string;
}

/** Lists each key that applies to this node, with its value and the value's source. Errors: those of `loadConfig`. */
export function showConfig(input: ConfigInput): FormattedConfig {
  loadConfig(input);
  const merged = mergeSources(input);
  const applicable = (Object.keys(keys) as KeyName[]).filter((key) => !isInapplicable(merged, key));
  const settings = applicable.map((key) => {
    const setting = merged.settings.get(key);
    if (!setting) return { key, value: undefined, from: "default" };
    const prefix = { default: "", file: "", environment: "env ", flag: "flag " }[setting.source];
    return { key, value: displayed(keys[key], setting.raw), from: `${prefix}${setting.from}` };
  });
  return { settings, toml: toToml(settings) };
}

function displayed({ kind, schema }: KeySpec, raw: unknown): unknown {
  if (kind === "secret" || kind === "secrets") return redacted(raw);
  return schema === webhookUrl || schema === gitlabUrl ? maskWebhookUrl(String(raw)) : masked(raw);
}

function masked(raw: unknown): unknown {
  if (typeof raw === "string") return maskUrl(raw);
  return Array.isArray(raw) ? raw.map(masked) : raw;
}

function redacted(raw: unknown): unknown {
  return Array.isArray(raw) ? raw.map(() => "***") : "***";
}

function toToml(settings: readonly FormattedSetting[]): string {
  const lines = ["# Merged from defaults, file, environment and flags; each overrides the ones before it."];
  let table = "";
  // Arrays of tables come last, because TOML would count the keys after them as part of their last entry.
  const [tables, others] = [settings.filter(isTables), settings.filter((setting) => !isTables(setting))];
  for (const { key, value, from } of others) {
    const dot = key.lastIndexOf(".");
    if (key.slice(0, Math.max(dot, 0)) !== table) {
      table = key.slice(0, dot);
      lines.push("", `[${table}]`);
    }
    const name = key.slice(dot + 1);
    if (value === undefined) lines.push(`# ${name} is not set: ${(keys[key as KeyName] as KeySpec).unset ?? "none"}`);
    else lines.push(`${stringify({ [name]: value }).trimEnd()}  # ${from.replaceAll(/\p{Cc}/gu, "?")}`);
  }
  for (const { key, value, from } of tables) {
    if (Array.isArray(value) && value.length > 0) lines.push("", `# ${from}`, stringify({ [key]: value }).trimEnd());
    else lines.push("", `# There is no [[${key}]]`);
  }
  return `${lines.join("\n")}\n`;
}

function isTables({ key }: FormattedSetting): boolean {
  return (keys[key as KeyName] as KeySpec).kind === "tables";
}
