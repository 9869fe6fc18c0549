// From git 2.54 on, a configuration can define hooks, and `core.hooksPath` does not stop them. Nor does `hook.EVENT.enabled`: 2.54 lacks it,
// and later versions ignore it if the configuration gives a hook the event's name. So each hook is switched off by its own name.
import { access, readFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, CodedError, toByteString } from "../../base/index.ts";

/** The sections and keys that can define a hook, or make git read another file. Git allows no escapes in these names. */
const hookSources = /\[(?:hook|include)|worktreeconfig|recentobjectshook/i;

/** Whether git must be asked for the repository's hooks. Most repositories have none, and this saves them a process. */
export async function mayDefineHooks(gitDir: string): Promise<boolean> {
  const [text, sharesConfig] = await Promise.all([
    readFile(join(gitDir, "config"), "latin1").catch(() => undefined),
    access(join(gitDir, "commondir")).then(
      () => true,
      () => false,
    ),
  ]);
  return text === undefined || sharesConfig || hookSources.test(text);
}

/**
 * The settings that switch off all hooks of a configuration with these keys, for a command with these flags. Errors: `failed_precondition`
 * if a hook would still run.
 */
export function withoutHooks(keys: readonly ByteString[], flags: readonly string[]): Record<string, string> {
  // No setting overrides this key. Its program names objects that must not be pruned.
  if (keys.includes("gc.recentobjectshook") && flags.some((flag) => flag.startsWith("--prune="))) {
    throw new CodedError("failed_precondition", "the repository's configuration has gc.recentObjectsHook, which the node does not run");
  }
  const settings: Record<string, string> = {};
  for (const key of keys.filter((one) => /^hook\.(?:.*\.)?event$/s.test(one))) {
    const text = Buffer.from(key, "latin1").toString("utf8");
    // A child's environment can hold only text.
    if (toByteString(text) !== key) {
      throw new CodedError("failed_precondition", "the repository's configuration has a hook whose name is not UTF-8", { key: text });
    }
    // An empty value removes the hook from all events.
    settings[text] = "";
  }
  return settings;
}
