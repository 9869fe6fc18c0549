export type { GitlabOptions } from "./gitlab-client.ts";
export { GitlabLfs } from "./gitlab-lfs.ts";
export type { ExposedObjects } from "./hooked-push.ts";
export { Hooks, type HooksDeps, type HooksOptions } from "./hooks.ts";
export { HooksRefused } from "./hooks-refused.ts";
export {
  type AppliedCommands,
  committedCommands,
  maxNoticeBytes,
  type Outbox,
  type OutboxEntry,
  type PendingEntry,
  parseOutboxEntry,
} from "./outbox.ts";
export { type HookedRepositories, PushHooks, type PushHooksDeps } from "./push-hooks.ts";
export type { EnqueuedPush, PushTarget, PushThroughHooks } from "./push-through-hooks.ts";
export { findMisplacedScripts } from "./script-files.ts";
export { findOwnDirs, ScriptFinder } from "./script-finder.ts";
