import { join } from "node:path";
import type { Config } from "./config.ts";
import type { KeyName, ValueOf } from "./keys.ts";
import type { Merged } from "./merge.ts";
import type { Problem } from "./problems.ts";

/** The settings of hooks. `resolvePath` makes a path absolute. */
export function hooksConfig(value: ValueOf, resolvePath: (path: string) => string): Pick<Config, "hooks" | "gitlab"> {
  const absolute = (path: string | undefined) => (path === undefined ? undefined : resolvePath(path));
  const shellDir = value("gitlab-shell.dir");
  const inShellDir = (name: string) => (shellDir === undefined ? undefined : join(shellDir, name));
  const secret = value("gitlab.secret");
  const url = value("gitlab.url");
  return {
    hooks: {
      customHooksDir: absolute(value("hooks.custom_hooks_dir") ?? inShellDir("hooks")),
      ...(value("hooks.custom_hooks_dir") === undefined && shellDir !== undefined && { customHooksDirIsDefault: true }),
      runStored: value("hooks.run_stored"),
      timeoutMs: value("hooks.timeout"),
      urls: {
        "pre-receive": value("hooks.pre_receive_url"),
        update: value("hooks.update_url"),
        "post-receive": value("hooks.post_receive_url"),
      },
      webhookSecret: value("hooks.webhook_secret"),
    },
    gitlab:
      url === undefined
        ? undefined
        : {
            url,
            relativeUrlRoot: value("gitlab.relative_url_root") ?? "",
            secret,
            secretFile: absolute(value("gitlab.secret_file") ?? (secret === undefined ? inShellDir(".gitlab_shell_secret") : undefined)),
            secondSecret: value("gitlab.second_secret"),
            secondSecretFile: absolute(value("gitlab.second_secret_file")),
            gitalyVersion: value("gitlab.gitaly_version"),
            readTimeoutMs: value("gitlab.http-settings.read_timeout") * 1000,
            user: value("gitlab.http-settings.user"),
            password: value("gitlab.http-settings.password"),
            caFile: absolute(value("gitlab.http-settings.ca_file")),
            caPath: absolute(value("gitlab.http-settings.ca_path")),
          },
  };
}

/** Finds missing GitLab settings without which pushes would go unchecked, or never be allowed. */
export function gitlabProblems({ settings }: Merged, problemAt: (key: KeyName, message: string) => Problem): Problem[] {
  const isSet = (key: KeyName) => settings.has(key) && settings.get(key)?.source !== "default";
  if (isSet("gitlab.url")) {
    const hasSecret = isSet("gitlab.secret") || isSet("gitlab.secret_file") || isSet("gitlab-shell.dir");
    return hasSecret ? [] : [problemAt("gitlab.url", "needs gitlab.secret_file")];
  }
  const secrets = (["gitlab.secret_file", "gitlab.secret", "gitlab.second_secret_file", "gitlab.second_secret"] as const).filter(isSet);
  return secrets.map((key) => problemAt(key, "needs gitlab.url, without which no push is checked"));
}
