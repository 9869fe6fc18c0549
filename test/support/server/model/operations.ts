import { deepStrictEqual, match, ok, rejects, strictEqual } from "node:assert";
import { holdPush } from "../../git/held-push.ts";
import { ApiClient } from "../../http/api-scene.ts";
import { uploadLfs } from "./lfs.ts";
import type { ModelNode } from "./nodes.ts";
import { type LivePlace, type Operation, onLive, type Place } from "./place.ts";
import { author, noise } from "./plain-repository.ts";
import { recoveryOperations } from "./recovery.ts";
import { isForbidden, ruleOperations } from "./rules.ts";
import { type Life, repositoryAt, type World } from "./world.ts";

const user = { glId: "user-1", name: Buffer.from(author.name), email: Buffer.from(author.email) };
const head = (branch: string) => `refs/heads/${branch}`;
const startOf = ({ refs }: Life, branch: string) => refs.get(head(branch)) ?? refs.get(head("main"));

/** Edits of different sections merge without a conflict, into a blob that no side has. */
const firstText = [0, 1, 2].map((section) => `section ${section}: first\n-\n-\n-\n`).join("");
/** Packs are offered by URI from 1 MiB on. */
const firstFiles = { text: firstText, large: noise("first", 1_100_000).toString("latin1") };

/** Sets a section of the file `text`; a negative section stands for another file. */
async function edit({ plain }: Life, parent: string, section: number, value: number): Promise<Record<string, string>> {
  if (section < 0) return { other: `${value}\n` };
  const text = `${await plain.git(["cat-file", "blob", `${parent}:text`])}\n`;
  return { text: text.replace(new RegExp(`(section ${section}: ).*`), `$1${value}`) };
}

async function pushRef({ world, path, life, node }: LivePlace, refspec: string): Promise<boolean> {
  await life.plain.git(["push", "--quiet", node.urlOf(path), refspec]);
  await world.changed(path, life, node);
  return true;
}

async function pushFiles(place: LivePlace, branch: string, files: () => Record<string, string>): Promise<boolean> {
  const parent = startOf(place.life, branch);
  if (parent === undefined) return false;
  await place.life.plain.commit(head(branch), parent, files());
  return await pushRef(place, head(branch));
}

async function commitByApi(
  { path, life, node }: Pick<LivePlace, "path" | "life" | "node">,
  branch: string,
  parent: string,
  files: Record<string, string>,
): Promise<void> {
  const changes = Object.entries(files).map(([file, content]) => ({ action: "write", path: file, content }));
  const request = { branch, parent, message: "change", author, committer: author, changes };
  const { json } = await new ApiClient(node.urlOf(path)).ask("POST", "/commits", request);
  strictEqual(json.id, await life.plain.commit(head(branch), parent, files), `the API commit differs: ${JSON.stringify(json)}`);
}

async function collectGarbage({ client }: ModelNode, path: string, atOnce: boolean): Promise<void> {
  const { unaccountedFiles } = await client.cluster.collectGarbage({ repository: repositoryAt(path), atOnce });
  strictEqual(unaccountedFiles, 0, "the collector cannot account for files");
}

async function isRefused(write: () => Promise<unknown>): Promise<true> {
  await rejects(write, /protected branch/, "a write to a protected branch was not refused");
  return true;
}

function notePrune(life: Life): void {
  life.permitted = new Set(life.refs.values());
  life.squashed = [];
}

/** Each operation changes the model and a node alike. To add one, put it here and into a story in `stories.ts`. */
export const operations = {
  create: async ({ world, path, nodeName }: Place) => {
    if (world.lives.has(path)) return false;
    const node = await world.nodes.get(nodeName);
    await node.client.repository.createRepository({ repository: repositoryAt(path), defaultBranch: Buffer.from("main") });
    await world.changed(path, await world.begin(path, new Map(), []), node);
    return true;
  },

  remove: onLive(async ({ world, path, node }) => {
    await node.client.repository.removeRepository({ repository: repositoryAt(path) });
    return world.lives.delete(path);
  }),

  /** A new branch starts at `main`, or at the root commit that all repositories share. */
  push: onLive(async (place, branch: string, section: number, value: number) => {
    const { life } = place;
    const parent = startOf(life, branch);
    await life.plain.commit(head(branch), parent, parent === undefined ? firstFiles : await edit(life, parent, section, value));
    return await pushRef(place, head(branch));
  }),

  /**
   * Concurrent writers: a push for each of `branches`, which deletes it if it is `deleted`, a rival of the first push, and an API commit.
   * The last push goes to `otherNode`. Branches with one parent get the same commit, so pushes share objects.
   */
  writeTogether: onLive(async ({ world, path, life, node }, branches: string[], deleted: string, otherNode: string, value: number) => {
    const { plain, refs } = life;
    const mainTip = refs.get(head("main"));
    if (mainTip === undefined) return false;
    const pushes: { readonly ref: string; readonly oid: string }[] = [];
    for (const [at, branch] of [...branches.slice(0, 1), ...branches].entries()) {
      const isDeletion = at > 1 && branch === deleted && refs.has(head(branch));
      const files = { crowd: at === 0 ? "rival\n" : `${value}\n` };
      pushes.push({ ref: head(branch), oid: isDeletion ? "" : await plain.commit("refs/draft", startOf(life, branch), files) });
    }
    await plain.git(["update-ref", "-d", "refs/draft"]);
    const last = await world.nodes.get(otherNode);
    const held = await Promise.all(
      pushes.map(({ ref, oid }, at) =>
        holdPush((at === branches.length ? last : node).urlOf(path), (url) => plain.run(["push", "--quiet", url, `${oid}:${ref}`])),
      ),
    );
    const [results] = await Promise.all([
      Promise.all(held.map((push) => push.release())),
      commitByApi({ path, life, node }, "crowd/api", startOf(life, "crowd/api") ?? mainTip, { other: `${value}\n` }),
    ]);
    const [rival, first, ...others] = results.map(({ code }) => code === 0);
    ok(rival !== first && others.every(Boolean), `concurrent pushes have wrong results: ${JSON.stringify(results)}`);
    const won = pushes.filter((_, at) => results[at]?.code === 0);
    await plain.git(["update-ref", "--stdin"], won.map(({ ref, oid }) => (oid ? `update ${ref} ${oid}\n` : `delete ${ref}\n`)).join(""));
    await world.changed(path, life, node);
    return true;
  }),

  /** Enough objects for a commit-graph. */
  pushManyFiles: onLive((place, branch: string) =>
    pushFiles(place, branch, () => Object.fromEntries(Array.from({ length: 2000 }, (_, i) => [`many/${i}`, `${i}\n`]))),
  ),

  /** Enough bytes for an automatic prune, once they are unreachable. */
  pushLargeFile: onLive((place, branch: string) => pushFiles(place, branch, () => ({ huge: noise("huge", 11 << 20).toString("latin1") }))),

  /** Replaces the branch's newest commit. */
  forcePush: onLive(async (place, branch: string, section: number, value: number) => {
    const { life } = place;
    const parent = (await life.plain.run(["rev-parse", "--quiet", "--verify", `${head(branch)}^`])).stdout.trim();
    if (parent === "") return false;
    const oid = await life.plain.commit(head(branch), parent, await edit(life, parent, section, value));
    if (!(await isForbidden(life, head(branch), oid))) return await pushRef(place, `+${head(branch)}`);
    const { stderr } = await life.plain.run(["push", "--quiet", place.node.urlOf(place.path), `+${head(branch)}`]);
    match(stderr, /protected branch/, `a force-push of a protected branch was not refused: ${stderr}`);
    await life.plain.setRefs(life.refs);
    return true;
  }),

  tag: onLive(async (place, name: string, branch: string) => {
    const target = startOf(place.life, branch);
    if (target === undefined) return false;
    await place.life.plain.git(["tag", "--force", "--message", name, name, target]);
    return await pushRef(place, `+refs/tags/${name}`);
  }),

  /** Sets a ref that forks do not inherit. */
  keepRef: onLive(async (place, branch: string) => {
    const target = startOf(place.life, branch);
    if (target === undefined) return false;
    await place.life.plain.git(["update-ref", "refs/review/1", target]);
    return await pushRef(place, "+refs/review/1");
  }),

  deleteRef: onLive(async (place, ref: string) => {
    if (!place.life.refs.has(ref)) return false;
    const { world, path, life, node } = place;
    // A push cannot delete the default branch.
    const deleteBranch = () => node.client.ref.deleteRefs({ repository: repositoryAt(path), refs: [Buffer.from(ref)] });
    if (await isForbidden(life, ref)) return await isRefused(deleteBranch);
    await life.plain.git(["update-ref", "-d", ref]);
    if (!ref.startsWith("refs/heads/")) return await pushRef(place, `:${ref}`);
    await deleteBranch();
    await world.changed(path, life, node);
    return true;
  }),

  apiCommit: onLive(async ({ world, path, life, node }, branch: string, section: number, value: number) => {
    const parent = startOf(life, branch);
    if (parent === undefined) return false;
    const files = await edit(life, parent, section, value);
    await commitByApi({ path, life, node }, branch, parent, files);
    await world.changed(path, life, node);
    return true;
  }),

  /** Creates `branch` at `main` first, if needed. */
  merge: onLive(async (place, branch: string, source: string) => {
    const { world, path, life, node } = place;
    const [ours, theirs] = [startOf(life, branch), life.refs.get(head(source))];
    if (ours === undefined || theirs === undefined) return false;
    if (!life.refs.has(head(branch))) {
      await life.plain.git(["update-ref", head(branch), ours]);
      await pushRef(place, head(branch));
    }
    const isMerged = (await life.plain.run(["merge-base", "--is-ancestor", theirs, ours])).code === 0;
    const expected = isMerged ? ours : await life.plain.merge(ours, theirs, [ours, theirs]);
    const { status, json } = await new ApiClient(node.urlOf(path)).ask("POST", "/merges", { branch, source, message: "change", author });
    strictEqual(status === 409 ? "conflict" : json.id, expected ?? "conflict", `the merge differs: ${JSON.stringify(json)}`);
    if (expected !== undefined) await life.plain.git(["update-ref", head(branch), expected]);
    await world.changed(path, life, node);
    return true;
  }),

  /** Squashes `source` onto `main`, which moves no ref. */
  squash: onLive(async ({ path, life, node }, source: string) => {
    const [startSha, endSha] = [life.refs.get(head("main")), life.refs.get(head(source))];
    if (startSha === undefined || endSha === undefined) return false;
    const expected = await life.plain.merge(startSha, endSha, [startSha]);
    if (expected === undefined) return false;
    const commit = { user, author: user, commitMessage: Buffer.from("change"), timestamp: { seconds: Date.parse(author.date) / 1000 } };
    const { squashSha } = await node.client.operation.userSquash({ repository: repositoryAt(path), startSha, endSha, ...commit });
    strictEqual(squashSha, expected, "the squash differs");
    life.squashed.push(squashSha);
    life.permitted.add(squashSha);
    return true;
  }),

  /** Points a branch to the newest squash. */
  useSquash: onLive(async ({ world, path, life, node }, branch: string) => {
    const oid = life.squashed.at(-1);
    if (oid === undefined) return false;
    const write = () =>
      node.client.repository.writeRef({ repository: repositoryAt(path), ref: Buffer.from(head(branch)), revision: Buffer.from(oid) });
    if (await isForbidden(life, head(branch), oid)) return await isRefused(write);
    await write();
    await life.plain.git(["update-ref", head(branch), oid]);
    await world.changed(path, life, node);
    return true;
  }),

  /** The full repack that compaction runs. */
  repack: onLive(async ({ path, node }) => {
    await node.client.repository.optimizeRepository({ repository: repositoryAt(path), strategy: "STRATEGY_EAGER" });
    return true;
  }),

  /** `repo gc --now` */
  prune: onLive(async ({ path, life, node }) => {
    await collectGarbage(node, path, true);
    notePrune(life);
    return true;
  }),

  /** `repo purge` of an object that never existed, which has all its side effects. */
  purge: async ({ world, path, nodeName }: Place) => {
    const snapshots = world.snapshots.get(path);
    if (!snapshots) return false;
    const { client } = await world.nodes.get(nodeName);
    const { holders, problems } = await client.cluster.purgeObjects({ repository: repositoryAt(path), objects: ["1".repeat(40)] });
    deepStrictEqual([...holders, ...problems], [], "the purge is incomplete");
    world.hasPurged = true;
    for (const snapshot of snapshots) snapshot.mayBeCollected = true;
    const life = world.lives.get(path);
    if (life) notePrune(life);
    return true;
  },

  /** `repo gc`, also of a removed repository. */
  collect: async ({ world, path, nodeName }: Place) => {
    if (!world.snapshots.has(path)) return false;
    await collectGarbage(await world.nodes.get(nodeName), path, false);
    return true;
  },

  /** Lets retention and the grace period end. */
  passTime: async ({ world }: Place) => {
    if (world.snapshots.size === 0) return false;
    await world.nodes.ageStore(8 * 24 * 3_600_000);
    for (const snapshot of [...world.snapshots.values()].flat()) snapshot.mayBeCollected = true;
    for (const life of world.lives.values()) life.squashed = [];
    return true;
  },

  /** An empty `branch` stands for all branches and tags. */
  fork: onLive(async ({ world, path, life, node }, target: string, branch: string) => {
    const refs = [...life.refs].filter(([name]) => (branch === "" ? /^refs\/(heads|tags)\//.test(name) : name === head(branch)));
    if (world.lives.has(target) || (branch !== "" && refs.length === 0)) return false;
    const revision = Buffer.from(branch === "" ? "" : head(branch));
    await node.client.repository.createFork({ repository: repositoryAt(target), sourceRepository: repositoryAt(path), revision });
    await world.changed(target, await world.begin(target, new Map(refs), life.lfs), node);
    return true;
  }),

  ...recoveryOperations,
  ...ruleOperations,

  uploadLfs: onLive(async ({ world, path, life, node }, value: number) => {
    const content = `LFS object ${value}`;
    await uploadLfs(node.urlOf(path), content);
    life.lfs.add(content);
    world.uploads.add(content);
    return true;
  }),

  loseCache: async ({ world, nodeName }: Place) => {
    await world.nodes.loseCache(nodeName);
    return true;
  },

  restart: async ({ world, nodeName }: Place) => {
    await world.nodes.crash(nodeName);
    await world.nodes.crash("guarded");
    return true;
  },
};

type Operations = typeof operations;
type Arguments<Name extends keyof Operations> = Parameters<Operations[Name]> extends [unknown, ...infer Rest] ? Rest : never;

/** An operation's name and arguments. */
export type Action = { [Name in keyof Operations]: readonly [Name, ...Arguments<Name>] }[keyof Operations];

/** An action on a node and a repository. */
export type Step = readonly [node: string, path: string, ...Action];

/** Resolves with whether the step applied. */
export function runStep(world: World, [nodeName, path, name, ...args]: Step): Promise<boolean> {
  return (operations[name] as Operation<unknown[]>)({ world, path, nodeName }, ...args);
}
