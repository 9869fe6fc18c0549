import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, plain } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { checkLifetime } from "./lifetime-option.ts";
import { describePlacement, type PlacementOptions, placementChange } from "./placement-options.ts";
import { formatPattern, type ProtectionOptions, type ProtectionPatterns, protectionChange } from "./protection-options.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";

/** Options of `repo set`. */
export interface SetOptions extends RepoOptions, PlacementOptions, ProtectionOptions {
  readonly defaultBranch?: string;
  readonly symbolicRef?: string;
  readonly expires?: string;
}

/** A changed setting, as JSON and as text. */
interface Changed {
  readonly json: Readonly<Record<string, unknown>>;
  readonly line: string;
}

/** Changes settings of a repository: the branch that HEAD names, a symbolic ref, its protected branches, where it is served, and when it is removed. */
export async function runRepoSet(path: string, options: SetOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const branch = options.defaultBranch?.replace(/^refs\/heads\//, "");
  if (branch === "") throw new UsageError("--default-branch must not be empty");
  const symbolicRef = options.symbolicRef === undefined ? undefined : checkSymbolicRef(options.symbolicRef);
  const placement = placementChange(options);
  const protection = protectionChange(options);
  const { expires } = options;
  if ([branch, symbolicRef, protection, expires, placement].every((setting) => setting === undefined)) {
    throw new UsageError(
      "nothing to set",
      "add --default-branch NAME, --protect BRANCH, --symbolic-ref NAME=TARGET, --replicas 3, --zone NAME or --expires 7d",
    );
  }
  const { clock } = context.deps;
  const expiresAtMs = expires === undefined ? undefined : expires === "never" ? 0 : clock.now() + checkLifetime(expires);
  const changed = await withRepository(relativePath, options, context, async (call) => {
    // These two come first: a cluster may refuse them, and then nothing else is changed.
    const placed = placement === undefined ? [] : [await setPlacement(call, placement)];
    const protectedBranches = protection === undefined ? [] : [await setProtection(call, protection)];
    return [
      ...(branch === undefined ? [] : [await setBranch(call, branch)]),
      ...(symbolicRef === undefined ? [] : [await setSymbolicRef(call, symbolicRef)]),
      ...protectedBranches,
      ...placed,
      ...(expiresAtMs === undefined ? [] : [await setExpiry(call, expiresAtMs)]),
    ];
  });
  if (options.json) context.io.stdout(formatJson(Object.assign({ relative_path: path }, ...changed.map(({ json }) => json))));
  else for (const { line } of changed) context.io.stdout(`${line}\n`);
  return 0;
}

async function setBranch({ client, repository, signal }: RepositoryCall, branch: string): Promise<Changed> {
  const { exists } = await client.cluster.setDefaultBranch({ repository, defaultBranch: Buffer.from(branch, "utf8") }, { signal });
  const note = exists ? "" : "; it has no such branch yet, and clones check out nothing until it is pushed";
  return {
    json: { default_branch: branch, branch_exists: exists },
    line: `the default branch of ${plain(repository.relativePath)} is ${plain(branch)}${note}`,
  };
}

async function setSymbolicRef({ client, repository, signal }: RepositoryCall, { name, target }: SymbolicRefOption): Promise<Changed> {
  const symbolicRef = { name: Buffer.from(name, "utf8"), target: Buffer.from(target, "utf8") };
  const { exists } = await client.cluster.setSymbolicRef({ repository, symbolicRef }, { signal });
  const where = `in ${plain(repository.relativePath)}, ${plain(name)}`;
  if (target === "") return { json: { symbolic_ref: name, target: null }, line: `${where} is no longer a symbolic ref` };
  const note = exists ? "" : "; that does not exist yet, and neither is listed until it is pushed";
  return { json: { symbolic_ref: name, target, target_exists: exists }, line: `${where} points to ${plain(target)}${note}` };
}

async function setProtection({ client, repository, signal }: RepositoryCall, change: ProtectionPatterns): Promise<Changed> {
  const response = await client.cluster.setProtection({ repository, ...change }, { signal });
  const patterns = response.protectedBranches.map(formatPattern);
  const unmatched = response.unmatched.map(formatPattern);
  const note = unmatched.length === 0 ? "" : `; no branch matches ${unmatched.join(" or ")} yet`;
  const state = patterns.length === 0 ? "has no protected branches" : `protects ${patterns.join(" ")}${note}`;
  return { json: { protected_branches: patterns, unmatched_patterns: unmatched }, line: plain(`${repository.relativePath} ${state}`) };
}

async function setPlacement(
  { client, repository, signal }: RepositoryCall,
  change: NonNullable<ReturnType<typeof placementChange>>,
): Promise<Changed> {
  const { owners } = await client.cluster.setPlacement({ repository, ...change }, { signal });
  const { replicas, zone } = change;
  // An older node names no owners.
  const warmth = owners.map(
    ({ node, problem }) => `\n  ${plain(node)} ${problem === "" ? "has it cached" : `is not warm yet: ${plain(problem)}`}`,
  );
  return {
    json: {
      ...(replicas !== undefined && { replicas: replicas || null }),
      ...(zone && { zone: zone.name || null, zone_pinned: zone.pinned ?? false }),
      ...(owners.length > 0 && { owners: owners.map(({ node, problem }) => ({ node, warm: problem === "", problem })) }),
    },
    line: `${plain(repository.relativePath)} is served ${describePlacement(change)}${warmth.join("")}`,
  };
}

async function setExpiry({ client, repository, signal }: RepositoryCall, expiresAtMs: number): Promise<Changed> {
  await client.cluster.setExpiry({ repository, expiresAtMs }, { signal });
  const expiresAt = expiresAtMs === 0 ? null : new Date(expiresAtMs).toISOString();
  const expiryText = expiresAt ? `will be removed at ${expiresAt}` : "does not expire";
  return { json: { expires_at: expiresAt }, line: `${plain(repository.relativePath)} ${expiryText}` };
}

/** A symbolic ref as `--symbolic-ref` names it, in full names. */
interface SymbolicRefOption {
  readonly name: string;
  /** "" removes the symbolic ref. */
  readonly target: string;
}

/** Reads `name=target`, where a short name is that of a branch. Errors: `UsageError`. */
function checkSymbolicRef(text: string): SymbolicRefOption {
  const [, name, target = ""] = /^([^=]+)=(.*)$/.exec(text) ?? [];
  if (name === undefined) {
    throw new UsageError("--symbolic-ref needs a name and a target", "for example --symbolic-ref master=main; master= removes the name");
  }
  return { name: fullName(name), target: target === "" ? "" : fullName(target) };
}

function fullName(name: string): string {
  return name.startsWith("refs/") ? name : `refs/heads/${name}`;
}
