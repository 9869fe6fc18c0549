import { parseDuration } from "../base/index.ts";
import { hourMs, key } from "./key-spec.ts";
import { duration, flag, gitlabUrl, integer, orWithUnit, sharedSecret, text, webhookUrl } from "./values.ts";

function parseSeconds(text: string): number | string {
  const ms = parseDuration(text);
  return typeof ms === "string" ? ms : ms / 1000;
}

/** The keys of `[hooks]` and `[gitlab]`. */
export const hookKeys = {
  "hooks.custom_hooks_dir": key(
    "path",
    text(),
    "Directory of server hooks: `pre-receive.d/*`, `update.d/*` and `post-receive.d/*` for all repositories. In a cluster also those of single repositories, in `repositories/PATH/custom_hooks`.",
    undefined,
    { unset: "none; in standalone mode a repository can still have its own in `custom_hooks`" },
  ),
  "hooks.run_stored": key(
    "boolean",
    flag,
    "Whether a cluster runs the hooks that `SetCustomHooks` stored. Whoever has `auth.token` can then run programs on the nodes. A standalone node always runs them.",
    false,
  ),
  "hooks.timeout": key(
    "duration",
    duration(100, 24 * hourMs),
    "Timeout for a push's hooks, applied once before and once after the ref update. On timeout the hooks are killed, and a push that still waits for them is rejected.",
    "1m",
  ),
  "hooks.pre_receive_url": key("url", webhookUrl, "Webhook that can reject a push.", undefined, { unset: "none" }),
  "hooks.update_url": key("url", webhookUrl, "Webhook that can reject a single ref of a push.", undefined, { unset: "none" }),
  "hooks.post_receive_url": key("url", webhookUrl, "Webhook that is notified of each push after its refs are updated.", undefined, {
    unset: "none",
  }),
  "hooks.webhook_secret": key(
    "secret",
    sharedSecret,
    "Secret that signs webhook requests, so that the receiver can authenticate them.",
    undefined,
    { unset: "requests are not signed" },
  ),

  "gitlab-shell.dir": key(
    "path",
    text(),
    "As in Gitaly, the directory that has the defaults of `gitlab.secret_file` (`.gitlab_shell_secret`) and `hooks.custom_hooks_dir` (`hooks`).",
    undefined,
    { unset: "none" },
  ),
  "gitlab.url": key(
    "url",
    gitlabUrl,
    "URL of GitLab's internal API: `http://`, `https://`, or `http+unix://` with the path of a socket, its slashes as `%2F`. GitLab then authorizes every push, and one that does not come through GitLab is rejected.",
    undefined,
    { unset: "no GitLab integration" },
  ),
  "gitlab.relative_url_root": key("string", text(), "GitLab's relative URL root, if `gitlab.url` is a socket.", undefined, {
    unset: "none",
  }),
  "gitlab.secret_file": key("path", text(), "File with the secret that GitLab shares with its components.", undefined, { unset: "none" }),
  "gitlab.secret": key("secret", sharedSecret, "That secret itself, instead of a file.", undefined, { unset: "read from the file" }),
  "gitlab.second_secret_file": key(
    "path",
    text(),
    "File with a secret that is tried when GitLab refuses the first. For rotations, because GitLab accepts only one.",
    undefined,
    { unset: "none" },
  ),
  "gitlab.second_secret": key("secret", sharedSecret, "The second secret itself, instead of a file.", undefined, {
    unset: "read from the file",
  }),
  "gitlab.gitaly_version": key(
    "string",
    text(),
    "Version that `ServerInfo` reports. GitLab calls a server outdated unless this equals its file `GITALY_SERVER_VERSION`.",
    undefined,
    { unset: "this software's version" },
  ),
  "gitlab.http-settings.read_timeout": key(
    "integer",
    orWithUnit(integer(1, 3600), parseSeconds),
    "Timeout for GitLab's response, in seconds.",
    300,
  ),
  "gitlab.http-settings.user": key("string", text(), "User name for a proxy in front of GitLab.", undefined, { unset: "none" }),
  "gitlab.http-settings.password": key("secret", sharedSecret, "Its password.", undefined, { unset: "none" }),
  "gitlab.http-settings.ca_file": key("path", text(), "CA bundle that verifies GitLab's certificate.", undefined, {
    unset: "the system's CAs",
  }),
  "gitlab.http-settings.ca_path": key("path", text(), "Directory of CA certificates.", undefined, { unset: "none" }),
} as const;
