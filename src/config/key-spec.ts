import type { z } from "zod";

/** A value as written in the file. Text from the environment or a flag is converted to it. */
export type RawValue = string | number | bigint | boolean | readonly string[] | readonly Readonly<Record<string, string>>[];

/** The type of a key. It decides how text is converted, and the reference names it. */
export type KeyKind =
  | "string"
  | "path"
  | "address"
  | "url"
  | "duration"
  | "size"
  | "integer"
  | "number"
  | "boolean"
  | "list"
  | "secret"
  | "secrets"
  | "tables";

/** One key of the configuration. */
export interface KeySpec<T = unknown, D extends RawValue | undefined = RawValue | undefined> {
  readonly kind: KeyKind;
  readonly schema: z.ZodType<T>;
  /** The default as it would be written in the file; undefined if there is none. */
  readonly default: D;
  /** What the node does if the key has neither a value nor a default. */
  readonly unset?: string;
  /** The flag of `gitaly serve`, without its dashes. */
  readonly flag?: string;
  /** One sentence for the reference. */
  readonly doc: string;
}

type Extra = Pick<KeySpec, "unset" | "flag">;

/** Creates an entry of the key table. */
export function key<T, const D extends RawValue>(
  kind: KeyKind,
  schema: z.ZodType<T>,
  doc: string,
  fallback: D,
  extra?: Extra,
): KeySpec<T, D>;
export function key<T>(kind: KeyKind, schema: z.ZodType<T>, doc: string, fallback: undefined, extra: Extra): KeySpec<T, undefined>;
export function key(kind: KeyKind, schema: z.ZodType, doc: string, fallback: RawValue | undefined, extra: Extra = {}): KeySpec {
  return { kind, schema, doc, default: fallback, ...extra };
}

/** Milliseconds of an hour, the unit of many bounds. */
export const hourMs = 3_600_000;
