import type { ByteString } from "../../../base/index.ts";
import type { RefEntry, RefView } from "../../../refs/index.ts";

/** The first `max` refs whose names start with `prefix`. */
export function firstRefs(refs: Pick<RefView, "withPrefix">, prefix: ByteString, max: number): readonly RefEntry[] {
  const found: RefEntry[] = [];
  for (const ref of refs.withPrefix(prefix)) {
    if (found.push(ref) === max) break;
  }
  return found;
}
