import type { ByteString } from "../../base/index.ts";
import type { ConfigEntry } from "../../git/index.ts";

/** The values of `transfer.hideRefs` and of the service's own `hideRefs` in a repository's configuration. */
export function hideRefsValues(entries: readonly ConfigEntry[], service: "uploadpack" | "receive"): readonly ByteString[] {
  const names = ["transfer.hiderefs", `${service}.hiderefs`];
  return entries.flatMap(({ name, value }) => (names.includes(name) && value ? [value] : []));
}
