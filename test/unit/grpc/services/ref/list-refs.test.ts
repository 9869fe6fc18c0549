import { expect, test, vi } from "vitest";
import { listRefs } from "../../../../../src/grpc/services/ref/list-refs.ts";
import type { ListRefsRequest__Output } from "../../../../../src/proto/gen/gitaly/ListRefsRequest.ts";
import { messageCodec } from "../../../../../src/proto/index.ts";
import { PackedRefTable } from "../../../../../src/refs/packed-refs.ts";
import { failureOf } from "../../../../support/base/failure-of.ts";
import { collect, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const oidOf = (digit: string) => digit.repeat(40);
const [a, b, c] = [oidOf("a"), oidOf("b"), oidOf("c")];

function fixtureWithRefs(): ServicesFixture {
  const fixture = new ServicesFixture();
  fixture.add("a.git", {
    "refs/heads/main": a,
    "refs/heads/\xc4hh": b,
    "refs/heads/x/y": c,
    "refs/tags/v1": { name: "refs/tags/v1", oid: oidOf("d"), peeled: a },
  });
  return fixture;
}

function request(content: Partial<ListRefsRequest__Output> & { like?: string[] }): ListRefsRequest__Output {
  return {
    repository: repositoryMessage("a.git"),
    patterns: (content.like ?? ["refs/"]).map((pattern) => Buffer.from(pattern, "latin1")),
    head: false,
    sortBy: null,
    pointingAtOids: [],
    peelTags: false,
    paginationParams: null,
    ignoreCase: false,
    excludePatterns: [],
    includeTaggerDate: false,
    ...content,
  };
}

async function list(fixture: ServicesFixture, content: Parameters<typeof request>[0]) {
  const messages = await collect(listRefs(fixture.deps)(request(content), fixture.call()));
  expect(fixture.openLeases).toBe(0);
  const references = messages.flatMap((message) => message.references ?? []);
  return {
    names: references.map(({ name }) => Buffer.from(name as Buffer).toString("latin1")),
    references,
    cursor: messages.at(-1)?.paginationCursor?.nextCursor,
  };
}

test("refs are sorted by name, and a ref that several patterns match comes once", async () => {
  const { names } = await list(fixtureWithRefs(), { like: ["refs/tags", "refs/heads/*", "refs/heads/main"] });
  expect(names).toEqual(["refs/heads/main", "refs/heads/\xc4hh", "refs/tags/v1"]);
});

test("names can be matched and sorted without regard to case", async () => {
  const fixture = new ServicesFixture();
  fixture.add("a.git", { "refs/heads/Beta": a, "refs/heads/alpha": b, "refs/heads/gamma": c, "refs/heads/other": a });
  const both = { like: ["refs/heads/[ab]*", "refs/HEADS/Gamma"] };
  expect((await list(fixture, both)).names).toEqual(["refs/heads/alpha"]);
  expect((await list(fixture, { ...both, ignoreCase: true })).names).toEqual(["refs/heads/alpha", "refs/heads/Beta", "refs/heads/gamma"]);
});

test("a listing leaves out what exclude_patterns match, which must be full names or begin like them", async () => {
  const excluding = (...patterns: string[]) => ({ excludePatterns: patterns.map((pattern) => Buffer.from(pattern)) });
  const { names } = await list(fixtureWithRefs(), excluding("refs/tags", "refs/heads/x/*"));
  expect(names).toEqual(["refs/heads/main", "refs/heads/\xc4hh"]);
  for (const pattern of ["heads/main", "refs/heads/\0"]) {
    expect(await failureOf(list(fixtureWithRefs(), excluding(pattern)))).toMatchObject({ code: "invalid_argument" });
  }
});

test("a cursor has the form of Gitaly's, and the plain name of a ref serves as well", async () => {
  const page = (pageToken: string) => list(fixtureWithRefs(), { paginationParams: { pageToken, limit: 1 } });
  const cursor = btoa('{"ref_name":"refs/heads/main"}');
  expect(await page("")).toMatchObject({ cursor });
  for (const token of [cursor, "refs/heads/main"]) expect(await page(token)).toMatchObject({ names: ["refs/heads/x/y"] });
});

test("descending order is the reverse", async () => {
  const { names } = await list(fixtureWithRefs(), { like: ["refs/heads/"], sortBy: { key: "REFNAME", direction: "DESCENDING" } });
  expect(names).toEqual(["refs/heads/\xc4hh", "refs/heads/x/y", "refs/heads/main"]);
});

test("HEAD comes first if the request asks for it and its branch exists", async () => {
  const fixture = fixtureWithRefs();
  const { references } = await list(fixture, { like: ["refs/tags/"], head: true });
  expect(references.map(({ target }) => target)).toEqual([a, oidOf("d")]);
  fixture.add("a.git", {}, { head: "refs/heads/none" });
  expect((await list(fixture, { head: true })).names).toEqual([]);
});

test("tags are peeled on request", async () => {
  const { references } = await list(fixtureWithRefs(), { like: ["refs/tags/v1", "refs/heads/main"], peelTags: true });
  expect(references.map(({ peeledTarget }) => peeledTarget)).toEqual([undefined, a]);
});

test("pointing_at_oids keeps the refs and tags that lead to one of the objects", async () => {
  const { names } = await list(fixtureWithRefs(), { pointingAtOids: [Buffer.from(a)] });
  expect(names).toEqual(["refs/heads/main", "refs/tags/v1"]);
});

test("pages follow each other without a gap, even after a ref that is not UTF-8 and one that was deleted in between", async () => {
  const fixture = fixtureWithRefs();
  const page = (pageToken: string) =>
    list(fixture, { paginationParams: { pageToken, limit: 1 }, sortBy: { key: "REFNAME", direction: "DESCENDING" } });
  const first = await page("");
  expect(first.names).toEqual(["refs/tags/v1"]);
  const second = await page(first.cursor ?? "");
  expect(second.names).toEqual(["refs/heads/\xc4hh"]);
  const repository = fixture.repositories.get("a.git");
  if (repository) repository.refs = repository.refs.filter(({ name }) => name !== "refs/heads/\xc4hh");
  const third = await page(second.cursor ?? "");
  expect(third.names).toEqual(["refs/heads/x/y"]);
  const fourth = await page(third.cursor ?? "");
  expect(fourth).toMatchObject({ names: ["refs/heads/main"], cursor: undefined });
});

const commit = (oid: string, author: string, committer: string) => ({
  oid,
  type: "commit" as const,
  sizeBytes: 1,
  content: Buffer.from(`tree x\nauthor A <a> ${author} +0000\ncommitter C <c> ${committer} +0000\n\nm\n`),
});

test("a descending listing with HEAD first continues after a ref that was deleted between two pages", async () => {
  const fixture = fixtureWithRefs();
  const content = { like: ["refs/heads/"], head: true, sortBy: { key: "REFNAME", direction: "DESCENDING" } } as const;
  const first = await list(fixture, { ...content, like: ["refs/heads/"], paginationParams: { pageToken: "", limit: 2 } });
  expect(first.names).toEqual(["HEAD", "refs/heads/\xc4hh", "refs/heads/x/y"]);
  fixture.add("a.git", { "refs/heads/main": a, "refs/heads/\xc4hh": b });
  const next = await list(fixture, { ...content, like: ["refs/heads/"], paginationParams: { pageToken: first.cursor ?? "", limit: 3 } });
  expect(next.names).toEqual(["HEAD", "refs/heads/main"]);
});

test("a sort by date reads the objects' dates, and an object without a date counts as the oldest", async () => {
  const fixture = fixtureWithRefs();
  fixture.objects.set(a, commit(a, "1", "30"));
  fixture.objects.set(b, commit(b, "2", "20"));
  fixture.objects.set(c, commit(c, "3", "broken"));
  const tag = Buffer.from(`object ${a}\ntype commit\ntag v1\ntagger T <t> 25 +0000\n\nm\n`);
  fixture.objects.set(oidOf("d"), { oid: oidOf("d"), type: "tag", sizeBytes: 1, content: tag });
  const by = async (key: "CREATORDATE" | "AUTHORDATE" | "COMMITTERDATE", direction: "ASCENDING" | "DESCENDING") =>
    (await list(fixture, { sortBy: { key, direction } })).names.map((name) => name.split("/").at(-1));
  expect(await by("COMMITTERDATE", "ASCENDING")).toEqual(["y", "v1", "\xc4hh", "main"]);
  expect(await by("CREATORDATE", "DESCENDING")).toEqual(["main", "v1", "\xc4hh", "y"]);
  expect(await by("AUTHORDATE", "DESCENDING")).toEqual(["y", "\xc4hh", "main", "v1"]);
});

test("a sort by date fails if git does not find a ref's object", async () => {
  const sorted = list(fixtureWithRefs(), { sortBy: { key: "CREATORDATE", direction: "ASCENDING" } });
  await expect(sorted).rejects.toMatchObject({ code: "corrupt" });
});

test.each([
  ["no pattern", { patterns: [] }],
  ["an empty pattern", { like: [""] }],
  ["a pattern that is too long", { like: ["x".repeat(1025)] }],
  ["too many patterns", { like: Array.from({ length: 4097 }, (_, i) => `refs/${i}`) }],
  ["too many globs", { like: Array.from({ length: 65 }, (_, i) => `refs/${i}*`) }],
  ["half an object id", { pointingAtOids: [Buffer.from("abcd")] }],
  ["a page token without a limit", { paginationParams: { pageToken: "refs/heads/main", limit: 0 } }],
  ["an unknown order", { sortBy: { key: 9, direction: "ASCENDING" } }],
  [
    "a page token that names no ref",
    { sortBy: { key: "CREATORDATE", direction: "ASCENDING" }, paginationParams: { pageToken: "x", limit: 1 } },
  ],
] as const)("%s is an invalid argument", async (_, content) => {
  const fixture = fixtureWithRefs();
  for (const oid of [a, b, c, oidOf("d")]) fixture.objects.set(oid, commit(oid, "1", "1"));
  await expect(list(fixture, content as unknown as Parameters<typeof request>[0])).rejects.toMatchObject({ code: "invalid_argument" });
  expect(fixture.openLeases).toBe(0);
});

test("60,000 refs come in messages of at most 1 MiB", async () => {
  const fixture = new ServicesFixture();
  const many = Array.from({ length: 60_000 }, (_, i) => [`refs/heads/a-rather-long-branch-name/${i}`, a] as const);
  fixture.add("a.git", Object.fromEntries(many));
  const codec = messageCodec<object, object>("gitaly.ListRefsResponse");
  const sizes: number[] = [];
  let count = 0;
  for await (const message of listRefs(fixture.deps)(request({}), fixture.call())) {
    sizes.push(codec.encode(message).length);
    count += message.references?.length ?? 0;
  }
  expect(count).toBe(60_000);
  expect(sizes.length).toBeGreaterThan(4);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(1024 * 1024);
});

test("a page in name order visits only its own refs, and an unpaged listing sends its first message before it has read all", async () => {
  const fixture = new ServicesFixture();
  const nameAt = (at: number) => `refs/heads/${String(at).padStart(5, "0")}-${"x".repeat(200)}`;
  fixture.add("a.git", Object.fromEntries(Array.from({ length: 8000 }, (_, at) => [nameAt(at), a])));
  using entry = vi.spyOn(PackedRefTable.prototype, "entry");
  const page = await list(fixture, { paginationParams: { pageToken: nameAt(4000), limit: 2 } });
  expect(page.names).toEqual([nameAt(4001), nameAt(4002)]);
  expect(page.cursor).toBeDefined();
  expect(entry.mock.calls.length).toBeLessThan(10);
  for await (const _first of listRefs(fixture.deps)(request({}), fixture.call())) break;
  expect(entry.mock.calls.length).toBeLessThan(5000);
});
