import { deepStrictEqual, strictEqual } from "node:assert";
import { join } from "node:path";
import { Readable } from "node:stream";
import { readAll } from "../../base/read-all.ts";
import { git, runGit } from "../../git/stock-git.ts";
import { downloadLfs } from "./lfs.ts";
import type { ModelNode } from "./nodes.ts";
import { parseRefs } from "./plain-repository.ts";
import { checkRules, checkTokens } from "./rules.ts";
import { type Life, repositoryAt, type World } from "./world.ts";

/** Compares every repository with its model, on a node that has never seen it. Resolves with the number of packs cloned by URI. */
export async function checkWorld(world: World): Promise<number> {
  const cold = await world.nodes.cold();
  let downloads = 0;
  for (const path of world.snapshots.keys()) {
    const life = world.lives.get(path);
    const { exists } = await cold.client.repository.repositoryExists({ repository: repositoryAt(path) });
    strictEqual(exists, life !== undefined, `existence differs: ${path}`);
    if (!life) continue;
    await checkRules(world, "cold", path, life);
    const dir = join(world.nodes.root, "clones", path);
    await checkClone("clone", cold.urlOf(path), join(dir, "plain"), life, []);
    downloads += await checkClone("clone by URI", cold.urlOf(path), join(dir, "uri"), life, ["-c", "fetch.uriprotocols=http"]);
    const { problems } = await cold.client.cluster.checkRepository({ repository: repositoryAt(path), content: true });
    deepStrictEqual(problems, [], `repo fsck found problems: ${path} ${problems.join("; ")}`);
    for (const content of world.uploads) {
      strictEqual(
        await downloadLfs(cold.urlOf(path), content),
        life.lfs.has(content) ? content : undefined,
        `LFS differs: ${path} ${content}`,
      );
    }
    // A warm cache has files that a cold one never gets.
    for (const node of [cold, await world.nodes.get("n1")]) await checkObjects(node, path, life);
  }
  // After a restart, the node knows only the revocations in the store.
  await world.nodes.crash("guarded");
  await checkTokens(world);
  return downloads;
}

async function checkClone(what: string, url: string, dir: string, { refs }: Life, config: readonly string[]): Promise<number> {
  const { code, stderr } = await runGit([...config, "clone", "--quiet", "--mirror", "--template=", url, dir], { env: { GIT_TRACE: "1" } });
  strictEqual(code, 0, `${what} failed: ${url} ${stderr.replace(/^.* trace: .*\n/gm, "")}`);
  const cloned = parseRefs(await git("-C", dir, "for-each-ref", "--format=%(objectname) %(refname)"));
  deepStrictEqual(cloned, refs, `${what} has other refs than the model: ${url}`);
  await git("-C", dir, "fsck", "--full", "--strict");
  return stderr.match(/run_command: git http-fetch /g)?.length ?? 0;
}

/** The repository serves what it must have, and nothing that belongs only to another repository or was pruned. */
async function checkObjects({ client }: ModelNode, path: string, { plain, refs, permitted, squashed }: Life): Promise<void> {
  const [needed, allowed] = [await plain.reachedBy([...refs.values(), ...squashed]), await plain.reachedBy(permitted)];
  const cloned = await plain.reachedBy(refs.values());
  const asked = (await plain.everyObject()).filter((oid) => !cloned.has(oid) && (needed.has(oid) || !allowed.has(oid)));
  const request = { repository: repositoryAt(path), revisions: asked.map((oid) => Buffer.from(oid)) };
  const results = (await readAll(client.commit.checkObjectsExist(Readable.from([request])))).flatMap(({ revisions }) => revisions);
  strictEqual(results.length, asked.length);
  for (const { name, exists } of results) {
    strictEqual(
      exists,
      needed.has(String(name)),
      `${exists ? "a foreign or pruned object is served" : "a squash is lost"}: ${path} ${name}`,
    );
  }
}
