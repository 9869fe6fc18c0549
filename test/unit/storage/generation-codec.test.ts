import { readFile, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import type { Generation as Message } from "../../../src/proto/gen/gitaly_gossip/v1/Generation.ts";
import { messageCodec } from "../../../src/proto/index.ts";
import { decodeGeneration, encodeGeneration, type GenerationDraft } from "../../../src/storage/records/generation-codec.ts";
import { type ArtifactExt, artifactName } from "../../../src/storage/records/keys.ts";

const codec = messageCodec<Message, object>("gitaly_gossip.v1.Generation");
const id = (digit: string) => digit.repeat(32);
const artifact = (ext: ArtifactExt, digit = "1") => ({
  name: artifactName({ repoId: id("a"), gcEpoch: 3, txid: id("b"), sha256: digit.repeat(64), ext }),
  sizeBytes: 1234,
});
const draft: GenerationDraft = {
  format: 1,
  n: 7,
  parentDigest: "e".repeat(64),
  txid: id("b"),
  writer: "node:8075",
  writtenAtMs: 1_700_000_000_000,
  state: "live",
  repoId: id("a"),
  poolId: id("d"),
  path: "gruppe/ü.git",
  objectFormat: "sha256",
  createdAtMs: 1_600_000_000_000,
  head: "refs/heads/m\xe4in",
  headChosen: true,
  refTables: [artifact("refs")],
  inlineRefTable: Uint8Array.from([1, 2, 3]),
  packs: [
    { pack: artifact("pack"), index: artifact("idx"), objectCount: 9 },
    { pack: artifact("pack", "2"), index: artifact("idx", "2"), reverseIndex: artifact("rev"), bitmap: artifact("bitmap"), objectCount: 0 },
  ],
  settings: { replicas: 3, placement: "zone-a" },
  pruneEpoch: 1,
  gcEpoch: 3,
  bumpGen: 5,
  trash: { [artifact("pack", "3").name]: 6 },
  change: undefined,
  lastDrop: undefined,
  expiresAtMs: 0,
  commitGraph: undefined,
  ancestors: [],
  holders: [],
  protectedBranches: [],
  symbolicRefs: new Map(),
};

test("a record read back is the generation that was written", () => {
  const { bytes, generation } = encodeGeneration(draft, 1);
  expect(decodeGeneration(bytes, { n: 7, path: draft.path })).toEqual(generation);
  expect(generation).toMatchObject(draft);
});

test("the encoding of a record never changes", async () => {
  const golden = new URL("golden/generation.hex", import.meta.url);
  const hex = Buffer.from(encodeGeneration(draft, 1).bytes).toString("hex");
  if (process.env["UPDATE_GOLDEN"]) await writeFile(golden, `${hex.replace(/.{120}/g, "$&\n")}\n`);
  const stored = (await readFile(golden, "utf8")).replaceAll("\n", "");
  expect(hex).toBe(stored);
  expect(decodeGeneration(Buffer.from(stored, "hex"), { n: 7 })).toMatchObject(draft);
});

test("the first generation has no parent", () => {
  const { bytes, generation } = encodeGeneration({ ...draft, n: 1, parentDigest: "" }, 1);
  expect(decodeGeneration(bytes, { n: 1 })).toEqual(generation);
});

test("a record in a wrong slot or of another path is corrupt", () => {
  const { bytes } = encodeGeneration(draft, 1);
  expect(() => decodeGeneration(bytes, { n: 8 })).toThrowError(expect.objectContaining({ code: "corrupt" }));
  expect(() => decodeGeneration(bytes, { n: 7, path: "other" })).toThrowError(expect.objectContaining({ code: "corrupt" }));
});

/** "old main": refs/heads/old leads to refs/heads/main. */
const leads = (...pairs: string[]) =>
  pairs.map((pair) => {
    const [name, target] = pair.split(" ");
    return { name: Buffer.from(`refs/heads/${name}`), target: Buffer.from(`refs/heads/${target}`) };
  });
const name = artifact("pack").name;
const damages: Readonly<Record<string, Message>> = {
  "no format": { format: 0 },
  "a short parent digest": { parentDigest: Buffer.alloc(31) },
  "a foreign transaction id": { txid: "../../x" },
  "an upper-case repository id": { repoId: id("A") },
  "no pool": { poolId: "" },
  "an unknown state": { state: "STATE_UNSPECIFIED" },
  "an unknown object format": { objectFormat: "OBJECT_FORMAT_UNSPECIFIED" },
  "an illegal path": { path: "a/../b" },
  "a HEAD outside refs": { head: Buffer.from("HEAD") },
  "a HEAD with a newline": { head: Buffer.from("refs/heads/a\nb") },
  "a path as an artifact's name": { packs: [{ pack: { name: `../${name}` }, index: artifact("idx") }] },
  "an index in a pack's place": { packs: [{ pack: artifact("idx"), index: artifact("idx") }] },
  "a pack without an index": { packs: [{ pack: artifact("pack"), index: null }] },
  "a size beyond 2^53": { refTables: [{ name: artifact("refs").name, sizeBytes: "9007199254740993" }] },
  "too many ref tables": { refTables: Array.from({ length: 65 }, () => artifact("refs")) },
  "a large inline ref table": { inlineRefTable: Buffer.alloc(65 * 1024) },
  "artifacts though deleted": { state: "STATE_DELETED" },
  "a holder before its format": { format: 4, holders: [{ leaseId: Buffer.alloc(16), termMs: 3000 }] },
  "a long writer": { writer: "w".repeat(257) },
  "trash that is no artifact": { trash: { x: 1 } },
  "a symbolic ref before its format": { format: 3, symbolicRefs: leads("old main") },
  "symbolic refs out of order": { format: 4, symbolicRefs: leads("b main", "a main") },
  "a symbolic ref twice": { format: 4, symbolicRefs: leads("a main", "a dev") },
  "a chain of symbolic refs": { format: 4, symbolicRefs: leads("a b", "b main") },
  "a symbolic ref to itself": { format: 4, symbolicRefs: leads("a a") },
  "a symbolic ref without a legal name": { format: 4, symbolicRefs: leads("a..b main") },
  "too many symbolic refs": { format: 4, symbolicRefs: leads(...Array.from({ length: 101 }, (_, i) => `a${1000 + i} main`)) },
};

test.each(Object.entries(damages))("a record with %s is corrupt", (_, damage) => {
  const { change, lastDrop, commitGraph, symbolicRefs, protectedBranches, holders, sameAs, ...known } = draft;
  const message: Message = {
    ...known,
    ancestors: [],
    parentDigest: Buffer.from(draft.parentDigest, "hex"),
    state: "STATE_LIVE",
    objectFormat: "OBJECT_FORMAT_SHA256",
    head: Buffer.from(draft.head, "latin1"),
    refTables: [...draft.refTables],
    packs: [...draft.packs],
    ...damage,
  };
  expect(() => decodeGeneration(codec.encode(message), { n: 7 })).toThrowError(expect.objectContaining({ code: "corrupt" }));
});

test("symbolic refs are kept in a record that older versions refuse, and cost nothing where there are none", () => {
  const symbolicRefs = new Map([
    ["refs/heads/\xe4lt", "refs/heads/main"],
    ["refs/remotes/origin/HEAD", "refs/remotes/origin/main"],
  ]);
  const { bytes, generation } = encodeGeneration({ ...draft, symbolicRefs }, 4);
  expect(generation).toMatchObject({ format: 4, symbolicRefs });
  expect(() => decodeGeneration(bytes, { n: 7 }, 3)).toThrowError(expect.objectContaining({ code: "failed_precondition" }));
  expect(() => encodeGeneration({ ...draft, symbolicRefs }, 3)).toThrowError(expect.objectContaining({ code: "failed_precondition" }));
  expect(encodeGeneration(draft, 4).generation.format).toBe(2);
  expect(encodeGeneration(draft, 4).bytes).toEqual(encodeGeneration(draft, 3).bytes);
});

test("a record with more packs than readers accept is not written", () => {
  const packs = Array.from({ length: 10_001 }, () => draft.packs[0] as (typeof draft.packs)[number]);
  expect(() => encodeGeneration({ ...draft, packs }, 1)).toThrowError(expect.objectContaining({ code: "limit_exceeded" }));
});

test("sizes, counts and epochs up to 2^53 - 1 are kept, and larger ones are refused", () => {
  const most = Number.MAX_SAFE_INTEGER;
  const large = { name: artifact("pack").name, sizeBytes: most };
  const edge: GenerationDraft = {
    ...draft,
    n: most,
    writtenAtMs: most,
    createdAtMs: most,
    pruneEpoch: most,
    gcEpoch: most,
    bumpGen: most,
    packs: [{ pack: large, index: artifact("idx"), objectCount: most }],
    trash: { [artifact("pack", "3").name]: most },
  };
  const { bytes } = encodeGeneration(edge, 1);
  expect(decodeGeneration(bytes, { n: most })).toMatchObject(edge);
  const beyond = codec.encode({ format: 1, n: String(2 ** 53) });
  expect(() => decodeGeneration(beyond, { n: 2 ** 53 })).toThrowError(expect.objectContaining({ code: "corrupt" }));
});

test.each([
  ["a writer's name of 257 characters", { writer: "x".repeat(257) }],
  ["a large inline ref table", { inlineRefTable: new Uint8Array(65_537) }],
  ["a HEAD that is no ref", { head: "main" }],
  ["an epoch beyond 2^53", { gcEpoch: 2 ** 53 }],
  ["artifacts of a deleted repository", { state: "deleted" }],
] as const)("a record with %s is not written, as it could never be replaced", (_, wrong) => {
  expect(() => encodeGeneration({ ...draft, ...wrong }, 1)).toThrowError(expect.objectContaining({ code: "internal" }));
});

test("what a record says of its own transaction counts, and what an older node copied into it does not", () => {
  const change = { kind: "push", actor: "ada" };
  const extended = { ...draft, change, lastDrop: 4, expiresAtMs: 9, commitGraph: artifact("graph"), ancestors: [id("c")] };
  const { bytes, generation } = encodeGeneration(extended, 3);
  expect(generation).toMatchObject({ ...extended, format: 2 });
  const copied = codec.encode({ ...(codec.decode(bytes) as Message), txid: id("f") });
  expect(decodeGeneration(copied, { n: 7 })).toMatchObject({
    change: undefined,
    lastDrop: undefined,
    expiresAtMs: 9,
    ancestors: [id("c")],
  });
});

test("while an older node is live, who changed something is not written, and an end is refused", () => {
  const changed = { ...draft, change: { kind: "push", actor: "" }, lastDrop: 0 };
  expect(encodeGeneration(changed, 1).generation).toMatchObject({ format: 1, change: undefined });
  expect(encodeGeneration({ ...changed, format: 2 }, 2).generation).toMatchObject({ format: 2, change: undefined });
  expect(() => encodeGeneration({ ...draft, expiresAtMs: 9 }, 1)).toThrowError(expect.objectContaining({ code: "failed_precondition" }));
  expect(() => encodeGeneration({ ...draft, ancestors: [id("c")] }, 1)).toThrowError(
    expect.objectContaining({ code: "failed_precondition" }),
  );
});
