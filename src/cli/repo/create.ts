import type { RepositoryName } from "../../base/index.ts";
import type { CliClient } from "../client.ts";
import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, plain } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { withClient } from "../with-client.ts";
import { lifetimeMetadata } from "./lifetime-option.ts";
import { repositoryUrl } from "./repository-url.ts";
import { type RepoOptions, resolveStorage } from "./storage.ts";

/** Options of `repo create`. */
export interface CreateOptions extends RepoOptions {
  readonly objectFormat: "sha1" | "sha256";
  readonly defaultBranch?: string;
  readonly expires?: string;
}

/** Creates a repository and prints the URL to clone it from and push it to. */
export async function runRepoCreate(path: string, options: CreateOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  if (options.defaultBranch === "") throw new UsageError("--default-branch must not be empty");
  const metadata = lifetimeMetadata(options.expires);
  const storage = await withClient(options, context, async (client, signal) => {
    const storage = await resolveStorage(options, client, signal);
    const repository = { storageName: storage.name, relativePath };
    const objectFormat = options.objectFormat === "sha256" ? "OBJECT_FORMAT_SHA256" : "OBJECT_FORMAT_SHA1";
    const defaultBranch = Buffer.from((options.defaultBranch ?? "").replace(/^refs\/heads\//, ""), "utf8");
    await client.repository.createRepository({ repository, objectFormat, defaultBranch }, { signal, ...metadata });
    await warnOfTwin(repository, client, context, signal);
    return storage;
  });
  const url = repositoryUrl(storage, path);
  const { stdout } = context.io;
  if (options.json) stdout(formatJson({ relative_path: path, object_format: options.objectFormat, url }));
  else if (url !== null) stdout(formatUsage(path, url, options));
  else stdout(`created ${plain(path)}; the node did not report its URL\n`);
  return 0;
}

/** Names the object format too: git cannot push between formats, and Git 3.0 is to make SHA-256 its default. */
function formatUsage(path: string, url: string, { objectFormat, defaultBranch = "main" }: CreateOptions): string {
  const hint = objectFormat === "sha1" ? " (to push a SHA-256 repository, create one with --object-format sha256)" : "";
  return [
    `created ${plain(path)}\n`,
    `  format ${objectFormat}${hint}\n`,
    `  clone  git clone ${plain(url)}\n`,
    `  push   git push ${plain(url)} ${plain(defaultBranch)}\n`,
  ].join("");
}

/** Git LFS appends `.git` to a URL, so it cannot tell `a` from `a.git`. */
async function warnOfTwin(
  { storageName, relativePath }: RepositoryName,
  client: CliClient,
  { io }: CliContext,
  signal: AbortSignal,
): Promise<void> {
  const short = relativePath.replace(/\.git$/, "");
  const twin = short === relativePath ? `${short}.git` : short;
  try {
    await client.cluster.getRepository({ repository: { storageName, relativePath: twin } }, { signal });
  } catch {
    // Usually there is none. Another failure must not hide that the repository was created.
    return;
  }
  io.stderr(
    `warning: ${plain(twin)} exists too. Clones of ${plain(short)} use the LFS objects and locks of ${plain(short)}.git, unless they set lfs.url.\n`,
  );
}
