/** A documented setting that is not implemented yet. The node rejects it instead of ignoring it. */
export interface NotBuilt {
  /** A key, or a table with all its keys. */
  readonly key: string;
  /** The rejected values. Undefined means every value. */
  readonly values?: readonly (string | boolean)[];
  /** The message for the user. */
  readonly message: string;
}

const writeAheadLog =
  "Gitaly's write-ahead log is not built yet, and a storage with one may hold pushes that are not in its repositories; turn it off in Gitaly first";

/** All unimplemented settings. The first matching entry gives the message. */
export const notBuilt: readonly NotBuilt[] = [
  { key: "pack_objects_limiting.adaptive", values: [true], message: "adaptive limits are not built yet; give a fixed one" },
  { key: "transactions.enabled", values: [true], message: writeAheadLog },
  { key: "raft.enabled", values: [true], message: writeAheadLog },
  { key: "config_command", message: "configuration from a command is not built yet; use the file and the environment" },
];

/** The message for an entry of `[[git.config]]` that hides refs or refuses pushes or fetches. */
export const gitRestrictionMessage =
  "git settings that restrict or hide something are not built yet; in standalone mode a repository can have them in its own config file";

/** Whether this git configuration key restricts what clients may see or do. */
export function isRestrictiveGitKey(key: unknown): boolean {
  return (
    typeof key === "string" &&
    /^(receive|transfer|uploadpack|uploadarchive)\./i.test(key) &&
    !/\.(fsckobjects|advertisepushoptions|unpacklimit)$/i.test(key)
  );
}

/** The entry that rejects a key of the file, or an enclosing table, regardless of its value. */
export function notBuiltKey(name: string): NotBuilt | undefined {
  return notBuilt.find(({ key, values }) => values === undefined && (name === key || name.startsWith(`${key}.`)));
}

/** The entry that rejects this value of a key. */
export function notBuiltValue(name: string, value: unknown): NotBuilt | undefined {
  return notBuilt.find((entry) => entry.key === name && entry.values?.some((refused) => refused === value));
}

/** Whether some values of a key below the table are rejected. */
export function hasNotBuiltValues(table: string): boolean {
  return notBuilt.some((entry) => entry.values !== undefined && entry.key.startsWith(`${table}.`));
}
