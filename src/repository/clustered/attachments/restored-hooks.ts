import { CodedError } from "../../../base/index.ts";
import { attachmentKey, type Generation, ifDamaged, type PoolIncarnation } from "../../../storage/index.ts";
import type { RestoreChoice } from "../../generations.ts";
import type { Attachments } from "./attachments.ts";

/** The stored hooks that a restore brings back. */
export interface RestoredHooks {
  readonly addsHooks: boolean;
  readonly attach: (incarnation: PoolIncarnation, signal: AbortSignal) => Promise<void>;
}

interface Restore extends Pick<RestoreChoice, "names"> {
  readonly earlier: Generation;
  /** The repository that has the name now. */
  readonly live: Generation | undefined;
}

/**
 * A repository that a restore creates gets the earlier one's hooks from `source`. So does another one at the path that has none, unless
 * only some refs are restored. Errors: `corrupt`, since pushes must not pass unchecked.
 */
export async function restoredHooks(
  { earlier, live, names }: Restore,
  source: Attachments,
  attachments: Attachments,
  signal: AbortSignal,
): Promise<RestoredHooks> {
  const hasOwn = async (incarnation: PoolIncarnation, limited: AbortSignal) =>
    incarnation.repoId === earlier.repoId ||
    (await attachments.digestOf(incarnation, "custom-hooks", limited).catch(ifDamaged(""))) !== undefined;
  const keepsOwn = live !== undefined && (names !== undefined || (await hasOwn(live, signal)));
  const hooks = keepsOwn ? undefined : await source.get<object>(earlier, "custom-hooks", signal).catch(ifDamaged("damaged" as const));
  if (hooks === "damaged") {
    throw new CodedError(
      "corrupt",
      `the hooks to restore are damaged; delete ${attachmentKey(earlier, "custom-hooks")} to restore without them`,
    );
  }
  return {
    addsHooks: hooks !== undefined,
    async attach(incarnation, limited) {
      if (hooks && !(await hasOwn(incarnation, limited))) await attachments.put(incarnation, "custom-hooks", hooks.value, limited);
    },
  };
}
