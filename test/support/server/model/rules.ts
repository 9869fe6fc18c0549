import { deepStrictEqual, ok } from "node:assert";
import { onLive, type Place } from "./place.ts";
import { type Life, repositoryAt, type World } from "./world.ts";

/** Whether the model's patterns forbid pointing `ref` at `oid`, or deleting it. */
export async function isForbidden({ patterns, refs, plain }: Life, ref: string, oid?: string): Promise<boolean> {
  const old = refs.get(ref);
  if (old === undefined || ![...patterns].some((pattern) => new RegExp(`^${pattern.replaceAll("*", ".*")}$`).test(ref))) return false;
  return oid === undefined || (await plain.run(["merge-base", "--is-ancestor", old, oid])).code !== 0;
}

/** Protection, placement and tokens. */
export const ruleOperations = {
  /** Adds the pattern, or removes it if it is there. */
  toggleProtection: onLive(async ({ world, path, life, node }, branch: string) => {
    const pattern = `refs/heads/${branch}`;
    const isListed = life.patterns.delete(pattern);
    if (!isListed) life.patterns.add(pattern);
    await node.client.cluster.setProtection({
      repository: repositoryAt(path),
      [isListed ? "unprotect" : "protect"]: [Buffer.from(pattern)],
    });
    await world.changed(path, life, node);
    return true;
  }),

  /** An empty `zone` stands for any. */
  setZone: onLive(async ({ world, path, life, node }, zone: string) => {
    await node.client.cluster.setPlacement({ repository: repositoryAt(path), zone: { name: zone } });
    life.zone = zone;
    await world.changed(path, life, node);
    return true;
  }),

  createToken: onLive(async ({ world, path, life }) => {
    const { client } = await world.nodes.guarded();
    const { token } = await client.cluster.createRepositoryToken({ repository: repositoryAt(path), lifetimeMs: 3_600_000 });
    world.tokens.push({ token, path, life, isRevoked: false });
    return true;
  }),

  /** Revokes the path's oldest token that is not revoked yet. */
  revokeToken: async ({ world, path }: Place) => {
    const issued = world.tokens.find((each) => each.path === path && !each.isRevoked);
    if (!issued) return false;
    await (await world.nodes.guarded()).client.cluster.revokeRepositoryToken({ token: issued.token });
    issued.isRevoked = true;
    await checkTokens(world);
    return true;
  },
};

/** A token reads the repository for which it was issued until that is removed, and none after its revocation. */
export async function checkTokens(world: World): Promise<void> {
  for (const { token, path, life, isRevoked } of world.tokens) {
    const url = `${(await world.nodes.guarded()).urlOf(path)}/info/refs?service=git-upload-pack`;
    const response = await fetch(url, { headers: { Authorization: `Basic ${btoa(`ci:${token}`)}` } });
    const expected = isRevoked ? [401] : world.lives.get(path) === life ? [200] : [403, 404];
    const body = await response.text();
    ok(expected.includes(response.status), `a token gets the wrong status: ${path} ${response.status}, not ${expected}: ${body}`);
  }
}

/** Compares the patterns and the zone of a live repository on the node of this name. */
export async function checkRules(world: World, nodeName: string, path: string, { patterns, zone }: Life): Promise<void> {
  const { client } = await world.nodes.get(nodeName);
  const { protectedBranches, repository } = await client.cluster.getRepository({ repository: repositoryAt(path) });
  deepStrictEqual([protectedBranches.map(String), repository?.zone], [[...patterns].sort(), zone], `the rules differ: ${path}`);
}
