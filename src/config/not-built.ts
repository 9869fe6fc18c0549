/** A documented setting that is not built yet. The node refuses it instead of ignoring it. */
export interface NotBuilt {
  /** A key, or a table with all its keys. */
  readonly key: string;
  /** The refused values. Undefined means every value. */
  readonly values?: readonly (string | boolean)[];
  /** The message for the user. */
  readonly sentence: string;
}

const writeAheadLog =
  "Gitaly's write-ahead log is not built yet, and a storage with one may hold pushes that are not in its repositories; turn it off in Gitaly first";

/** All settings that are not built yet. The first matching entry gives the message. */
export const notBuilt: readonly NotBuilt[] = [
  { key: "pack_objects_limiting.adaptive", values: [true], sentence: "adaptive limits are not built yet; give a fixed one" },
  { key: "transactions.enabled", values: [true], sentence: writeAheadLog },
  { key: "raft.enabled", values: [true], sentence: writeAheadLog },
  { key: "config_command", sentence: "configuration from a command is not built yet; use the file and the environment" },
];

/** The message for an entry of `[[git.config]]` that hides refs or refuses pushes or fetches. */
export const gitGuardSentence =
  "git settings that restrict or hide something are not built yet; in standalone mode a repository can have them in its own config file";

/** Whether this setting of git restricts what clients may see or do. */
export function isGuardOfGit(key: unknown): boolean {
  return (
    typeof key === "string" &&
    /^(receive|transfer|uploadpack|uploadarchive)\./i.test(key) &&
    !/\.(fsckobjects|advertisepushoptions|unpacklimit)$/i.test(key)
  );
}

/** The entry that refuses a key of the file, or a table around it, whatever its value. */
export function notBuiltKey(name: string): NotBuilt | undefined {
  return notBuilt.find(({ key, values }) => values === undefined && (name === key || name.startsWith(`${key}.`)));
}

/** The entry that refuses this value of a key. */
export function notBuiltValue(name: string, value: unknown): NotBuilt | undefined {
  return notBuilt.find((entry) => entry.key === name && entry.values?.some((refused) => refused === value));
}

/** Whether a key below the table is refused with some of its values. */
export function hasNotBuiltValues(table: string): boolean {
  return notBuilt.some((entry) => entry.values !== undefined && entry.key.startsWith(`${table}.`));
}
