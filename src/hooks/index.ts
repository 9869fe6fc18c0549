export type { GitlabOptions } from "./gitlab-client.ts";
export { GitlabLargeFiles } from "./gitlab-large-files.ts";
export type { ShownObjects, ToldRefusal } from "./hooked-push.ts";
export { Hooks, type HooksDeps, type HooksOptions } from "./hooks.ts";
export { HooksRefused } from "./hooks-refused.ts";
export { maxNoticeBytes, type Notice, type NoticeShelf, parseNotice, type ReadNotice } from "./notices.ts";
export { type HookedRepositories, PushHooks } from "./push-hooks.ts";
