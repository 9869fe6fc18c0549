/**
 * The type of an optional member that one release lacked and the next one required. Programs for the first build values without it, and
 * programs for the second read it without a check. Only `any` compiles in both.
 */
// biome-ignore lint/suspicious/noExplicitAny: see above
export type AddedLater = any;
