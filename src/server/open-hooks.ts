import { readdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { rootCertificates } from "node:tls";
import { CodedError, errnoOf, readTextFile } from "../base/index.ts";
import type { Config } from "../config/index.ts";
import { findMisplacedScripts, type GitlabOptions, Hooks, type HooksDeps } from "../hooks/index.ts";
import { systemCas } from "../network/index.ts";
import { postJson } from "../policy/auth/index.ts";

/** Opens the hooks of a node. Errors: `bad_config` if a file that GitLab's settings name cannot be read. */
export async function openHooks({ hooks, gitlab }: Pick<Config, "hooks" | "gitlab">, deps: Omit<HooksDeps, "post">): Promise<Hooks> {
  const { customHooksDir } = hooks;
  if (customHooksDir !== undefined && !(await isDirectory(customHooksDir))) {
    deps.logger.warn("hooks.custom_hooks_dir is no directory", { customHooksDir });
  }
  const files = customHooksDir === undefined ? [] : await findMisplacedScripts(customHooksDir);
  if (files.length > 0) deps.logger.warn("hooks for all repositories run only from PHASE.d in hooks.custom_hooks_dir", { files });
  const urls = Object.fromEntries(Object.entries(hooks.urls).filter(([, url]) => url !== undefined));
  return new Hooks(
    {
      customHooksDir,
      timeoutMs: hooks.timeoutMs,
      webhooks: Object.keys(urls).length > 0 ? { urls, secret: hooks.webhookSecret } : undefined,
      gitlab: gitlab && (await gitlabOptions(gitlab)),
    },
    { git: deps.git, clock: deps.clock, logger: deps.logger, tracer: deps.tracer, scripts: deps.scripts, post: postJson },
  );
}

/** Empties the directory in which a cluster's node unpacks stored hooks, and returns it. Undefined if the node does not run them. */
export async function storedHooksDir({ hooks }: Pick<Config, "hooks">, dataDir: string): Promise<string | undefined> {
  const dir = join(dataDir, "stored-hooks");
  await rm(dir, { recursive: true, force: true });
  return hooks.runStored ? dir : undefined;
}

async function isDirectory(path: string): Promise<boolean> {
  const found = await stat(path).catch(() => undefined);
  return found?.isDirectory() === true;
}

/** Reads the files that GitLab's settings name. Errors: `bad_config`. */
export async function gitlabOptions(config: NonNullable<Config["gitlab"]>): Promise<GitlabOptions> {
  const { secret, secretFile, secondSecret, secondSecretFile, caFile, caPath } = config;
  const own = [
    ...(caFile === undefined ? [] : [await readConfigured("gitlab.http-settings.ca_file", caFile, readTextFile)]),
    ...(caPath === undefined ? [] : await readConfigured("gitlab.http-settings.ca_path", caPath, readFilesIn)),
  ];
  return {
    ...config,
    secret: secret ?? (await readConfigured("gitlab.secret_file", secretFile ?? "", readTextFile)),
    secondSecret: secondSecret ?? (secondSecretFile && (await readConfigured("gitlab.second_secret_file", secondSecretFile, readTextFile))),
    // As in Gitaly, the system's CAs stay trusted.
    ca: own.length > 0 ? [systemCas() ?? rootCertificates.join("\n"), ...own].join("\n") : undefined,
  };
}

/** Skips subdirectories, as Gitaly does. */
async function readFilesIn(dir: string): Promise<readonly string[]> {
  const texts: string[] = [];
  for (const name of await readdir(dir)) if (!(await isDirectory(join(dir, name)))) texts.push(await readTextFile(join(dir, name)));
  return texts;
}

async function readConfigured<T>(name: string, path: string, read: (path: string) => Promise<T>): Promise<T> {
  try {
    return await read(path);
  } catch (cause) {
    const problems = [{ where: "", name, message: `cannot read ${path}: ${errnoOf(cause)}` }];
    throw new CodedError("bad_config", "the settings of GitLab cannot be used", { problems }, { cause });
  }
}
