import type { ByteString } from "../../../base/index.ts";
import type { RefView } from "../../../refs/index.ts";

/** The names of the first `max` refs that start with `prefix`, without the prefix. */
export function firstRefNames(refs: Pick<RefView, "withPrefix">, prefix: ByteString, max: number): readonly ByteString[] {
  const names: ByteString[] = [];
  for (const { name } of refs.withPrefix(prefix)) {
    if (names.push(name.slice(prefix.length)) === max) break;
  }
  return names;
}
