import { expect, test } from "vitest";
import { defaultPlacement, type Placement } from "../../../../../src/base/index.ts";
import { previewRing } from "../../../../../src/grpc/services/cluster/preview-ring.ts";
import type { PreviewRingRequest__Output } from "../../../../../src/proto/gen/gitaly_gossip/v1/PreviewRingRequest.ts";
import { catalogEntry } from "../../../../../src/repository/clustered/catalog-entry.ts";
import { Ring } from "../../../../../src/ring/index.ts";
import { memberInfo, memberView } from "../../../../support/cluster/member-view.ts";
import { collect, fakeGeneration, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const names = ["n1", "n2", "n3"];
const paths = Array.from({ length: 2500 }, (_, i) => `g/${String(i).padStart(5, "0")}.git`);
/** Each repository has a size of its own. The first one has three owners. */
const entries = paths.map((path, i) => ({ ...catalogEntry(fakeGeneration(path), 3), sizeBytes: i + 1, replicas: i === 0 ? 3 : 0 }));
const placements = new Map<string, Placement>([[paths[0] ?? "", { ...defaultPlacement, replicas: 3 }]]);

const site = (name: string, weight: number, zone = "") => ({ name, weight, zone });

const nothing: PreviewRingRequest__Output = { added: [], removed: [], reweighted: [], listAll: false };

async function preview(change: Partial<PreviewRingRequest__Output>, replicas = 1) {
  const fixture = new ServicesFixture();
  fixture.setView(
    memberView(
      "n1",
      names.map((name) => memberInfo(name)),
      names,
      replicas,
    ),
  );
  let pages = 0;
  fixture.catalog = {
    placementOf: (path) => placements.get(path) ?? defaultPlacement,
    list: async ({ after, limit }) => {
      pages++;
      const first = entries.findIndex(({ path }) => path > after);
      return first < 0 ? [] : entries.slice(first, first + limit);
    },
  };
  const responses = await collect(previewRing(fixture.deps)({ ...nothing, ...change }, fixture.call()));
  const summary = responses.at(-1)?.summary;
  return { moves: responses.flatMap(({ moves = [] }) => moves), summary, pages };
}

const ownersIn = (weights: Record<string, number>, path: string, replicas: number) =>
  new Ring(
    Object.entries(weights).map(([name, weight]) => ({ name, weight })),
    { replicas },
  )
    .owners(`default\0${path}`)
    .map(({ name }) => name);

test.each([
  { change: { added: [site("n4", 2)] }, next: { n1: 1, n2: 1, n3: 1, n4: 2 }, replicas: 1 },
  { change: { removed: ["n2"] }, next: { n1: 1, n3: 1 }, replicas: 2 },
  { change: { removed: ["n1"], reweighted: [site("n3", 0.5)] }, next: { n2: 1, n3: 0.5 }, replicas: 1 },
])("every repository that $change moves is listed, with the owners that the ring will have", async ({ change, next, replicas }) => {
  const { moves, summary, pages } = await preview({ ...change, listAll: true }, replicas);
  expect(pages).toBe(3);
  const expected = entries.flatMap(({ path, sizeBytes }, i) => {
    const k = i === 0 ? 3 : replicas;
    const before = ownersIn({ n1: 1, n2: 1, n3: 1 }, path, k);
    const after = ownersIn(next, path, k);
    const move = { from: before.filter((name) => !after.includes(name)), to: after.filter((name) => !before.includes(name)) };
    return move.from.length + move.to.length === 0 ? [] : [{ relativePath: path, sizeBytes, ...move }];
  });
  expect(expected.length).toBeGreaterThan(100);
  expect(moves).toEqual(expected);
  const bytesTo = (name: string) => expected.filter(({ to }) => to.includes(name)).reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  expect(summary).toMatchObject({
    repositories: paths.length,
    movedRepositories: expected.length,
    movedBytes: Object.keys(next).reduce((sum, name) => sum + bytesTo(name), 0),
  });
  for (const { name, weight, gainedBytes, repositoriesBefore, repositoriesAfter, gainedRepositories, lostRepositories } of summary?.nodes ??
    []) {
    expect([weight, gainedBytes]).toEqual([(next as Record<string, number>)[name as string] ?? 0, bytesTo(name as string)]);
    expect(repositoriesAfter).toBe(Number(repositoriesBefore) + Number(gainedRepositories) - Number(lostRepositories));
  }
});

test("zones count: a repository stays in its zone, whatever the weights there, and goes to a new node in it", async () => {
  const fixture = new ServicesFixture();
  const ring = new Ring([site("n1", 1, "eu"), site("n2", 1, "us"), site("n3", 1, "us")]);
  fixture.setView({ ...memberView("n1", [], []), ring });
  fixture.catalog = {
    placementOf: () => ({ ...defaultPlacement, zone: "eu", pinned: true }),
    list: async () => entries.slice(0, 100),
  };
  const summaryOf = async (change: Partial<PreviewRingRequest__Output>) =>
    (await collect(previewRing(fixture.deps)({ ...nothing, ...change }, fixture.call()))).at(-1)?.summary;
  expect(await summaryOf({ reweighted: [site("n1", 0.01)] })).toMatchObject({ movedRepositories: 0 });
  const { nodes } = (await summaryOf({ removed: ["n1"], added: [site("n4", 1, "eu"), site("n5", 9, "us")] })) ?? {};
  expect(nodes?.map(({ name, repositoriesAfter }) => [name, repositoriesAfter])).toEqual([
    ["n1", 0],
    ["n2", 0],
    ["n3", 0],
    ["n4", 100],
    ["n5", 0],
  ]);
});

test("without list_all, only the largest are named", async () => {
  const { moves } = await preview({ removed: ["n2"] });
  const all = await preview({ removed: ["n2"], listAll: true });
  expect(moves).toEqual(all.moves.reverse().slice(0, 20));
});

test.each<[string, Partial<PreviewRingRequest__Output>]>([
  ["no change", {}],
  ["a node that is there already", { added: [site("n1", 1)] }],
  ["an unknown node", { removed: ["n9"] }],
  ["the weight of an unknown node", { reweighted: [site("n9", 1)] }],
  ["a node named twice", { removed: ["n1"], reweighted: [site("n1", 1)] }],
  ["a weight of 0", { reweighted: [site("n1", 0)] }],
  ["a weight that is no number", { added: [site("n4", Number.NaN)] }],
  ["a strange name", { added: [site("n 4", 1)] }],
  ["no node left", { removed: names }],
  ["too many changes", { removed: Array.from({ length: 101 }, (_, i) => `x${i}`) }],
])("%s is refused before anything is read", async (_, change) => {
  await expect(preview(change)).rejects.toMatchObject({ code: "invalid_argument" });
});
