import { availableParallelism } from "node:os";
import { CodedError } from "../../base/index.ts";
import { searchPath } from "./git-program.ts";

/** The directories of a repository that a child may read. */
export interface GitDirectories {
  readonly gitDir: string;
  readonly objectDir: string;
  /** Further object directories to read. */
  readonly alternates?: readonly string[] | undefined;
  /** The file of the index, for commands that use one. */
  readonly indexFile?: string | undefined;
}

const commonConfig: Readonly<Record<string, string>> = {
  "safe.directory": "*",
  "gc.auto": "0",
  "maintenance.auto": "false",
  "core.useReplaceRefs": "false",
  // Git must not look up object ids as ref names.
  "core.warnAmbiguousRefs": "false",
  "core.bigFileThreshold": "50m",
  "core.alternateRefsCommand": "exit 0 #",
  // A repository's own configuration applies, but it may not start programs or open connections.
  "core.hooksPath": "/dev/null",
  "core.fsmonitor": "false",
  "protocol.allow": "never",
  "pack.windowMemory": "100m",
  "pack.threads": String(Math.max(1, Math.floor(Math.log2(availableParallelism())))),
};

export interface GitEnvironmentOptions {
  readonly directories?: GitDirectories | undefined;
  /** Whether to set GIT_DIR. Commands that take the repository as an argument do not need it. */
  readonly setGitDir: boolean;
  /** Whether the child contacts another server. */
  readonly isRemote?: boolean | undefined;
  readonly protocol?: string | undefined;
  /** A key with several values gets them all, in their order. */
  readonly config: Readonly<Record<string, string | readonly string[]>>;
}

/** The variables of this process that select a proxy and the trusted CAs, each with the names under which git gets it. */
const networkVariables: readonly (readonly [string, ...string[]])[] = [
  ...["all_proxy", "http_proxy", "HTTP_PROXY", "https_proxy", "HTTPS_PROXY", "no_proxy", "NO_PROXY"].map((name) => [name] as const),
  // A libcurl that is built with GnuTLS, as Debian's is, ignores OpenSSL's variables.
  ["SSL_CERT_FILE", "GIT_SSL_CAINFO"],
  ["SSL_CERT_DIR", "GIT_SSL_CAPATH"],
];

/** The complete environment of a git child. Only PATH comes from this process, and the network settings if the child contacts a remote. */
export function gitEnvironment(options: GitEnvironmentOptions): Record<string, string> {
  const env: Record<string, string> = {
    PATH: searchPath(),
    HOME: "/nonexistent",
    XDG_CONFIG_HOME: "/nonexistent",
    LANG: "C",
    LC_ALL: "C",
    GIT_CONFIG_NOSYSTEM: "1",
    GIT_CONFIG_GLOBAL: "/dev/null",
    GIT_TERMINAL_PROMPT: "0",
  };
  for (const names of options.isRemote ? networkVariables : []) {
    const value = process.env[names[0]];
    if (value) for (const name of names) env[name] = value;
  }
  const { directories } = options;
  if (directories) {
    if (options.setGitDir) env["GIT_DIR"] = directories.gitDir;
    Object.assign(env, objectEnvironment(directories));
    if (directories.indexFile !== undefined) env["GIT_INDEX_FILE"] = directories.indexFile;
  }
  if (options.protocol) env["GIT_PROTOCOL"] = options.protocol;
  Object.assign(env, configEnvironment({ ...commonConfig, ...options.config }));
  for (const value of Object.values(env)) {
    if (value.includes("\0")) throw new CodedError("internal", "environment of a git child contains NUL");
  }
  return env;
}

/** The variables that give git this configuration. */
export function configEnvironment(config: GitEnvironmentOptions["config"]): Record<string, string> {
  const entries = Object.entries(config).flatMap(([key, value]) =>
    (typeof value === "string" ? [value] : value).map((one) => [key, one] as const),
  );
  const env: Record<string, string> = { GIT_CONFIG_COUNT: String(entries.length) };
  for (const [index, [key, value]] of entries.entries()) {
    env[`GIT_CONFIG_KEY_${index}`] = key;
    env[`GIT_CONFIG_VALUE_${index}`] = value;
  }
  return env;
}

/** The variables that point a git child to a repository's objects. */
export function objectEnvironment({ objectDir, alternates }: Pick<GitDirectories, "objectDir" | "alternates">): Record<string, string> {
  return {
    GIT_OBJECT_DIRECTORY: objectDir,
    ...(alternates ? { GIT_ALTERNATE_OBJECT_DIRECTORIES: alternates.map(quoteAlternate).join(":") } : {}),
  };
}

/** Git splits the list at colons and takes an entry in double quotes for a C string. */
function quoteAlternate(path: string): string {
  if (!/[:"\n\\]/.test(path)) return path;
  const escaped = path.replaceAll("\\", "\\\\").replaceAll('"', '\\"').replaceAll("\n", "\\n");
  return `"${escaped}"`;
}
