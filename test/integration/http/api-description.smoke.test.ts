import { Validator } from "@seriousme/openapi-schema-validator";
import { Ajv2020 } from "ajv/dist/2020.js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { describeApi } from "../../../src/http/api/index.ts";
import { createTreeRepo } from "../../support/git/tree-repo.ts";
import { type ApiAnswer, type ApiClient, ApiScene } from "../../support/http/api-scene.ts";
import { ask } from "../../support/http/http-ask.ts";

interface Described {
  readonly operationId: string;
  readonly responses: Readonly<Record<string, { readonly content?: Readonly<Record<string, { readonly schema?: object }>> }>>;
}

const description = describeApi("/{repository}/-/api") as {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Described>>>>;
  readonly components: object;
};
const author = { name: "Ada", email: "ada@example.com" };
const commit = { branch: "topic", parent: "main", message: "Topic", author, changes: [{ action: "write", path: "t", content: "1" }] };

/** A good request for each operation, in an order in which all succeed. */
const calls: readonly (readonly [id: string, method: string, address: string, body?: unknown])[] = [
  ["listTreeOfRoot", "GET", "/tree/main"],
  ["listTree", "GET", "/tree/main/a"],
  ["findFilesOfRoot", "GET", "/files/main?name=txt"],
  ["findFiles", "GET", "/files/main/a"],
  ["readFile", "GET", "/raw/main/README.md"],
  ["listCommitsOfRoot", "GET", "/commits/main"],
  ["listCommits", "GET", "/commits/main/a"],
  ["readCommit", "GET", "/commit/main"],
  ["createCommit", "POST", "/commits", commit],
  ["mergeBranch", "POST", "/merges", { branch: "main", source: "topic", author }],
  ["compareOfRoot", "GET", "/compare/main~1...main"],
  ["compare", "GET", "/compare/main/t"],
  ["diffOfRoot", "GET", "/diff/main"],
  ["diff", "GET", "/diff/main/t"],
  ["listBranches", "GET", "/branches"],
  ["createBranch", "POST", "/branches", { name: "new", target: "main" }],
  ["readBranch", "GET", "/branches/new"],
  ["moveBranch", "PATCH", "/branches/new", { target: "main~1" }],
  ["deleteBranch", "DELETE", "/branches/new"],
  ["createTag", "POST", "/tags", { name: "v1", target: "main", message: "First", author }],
  ["listTags", "GET", "/tags"],
  ["readTag", "GET", "/tags/v1"],
  ["moveTag", "PATCH", "/tags/v1", { target: "main~1" }],
  ["deleteTag", "DELETE", "/tags/v1"],
];

let scene: ApiScene;
let api: ApiClient;
beforeAll(async () => {
  scene = await ApiScene.start("standalone");
  await using work = await createTreeRepo();
  await work.commit("a/x.txt", "1\n");
  api = await scene.publish(work);
});
afterAll(() => scene?.[Symbol.asyncDispose]());

const described = Object.values(description.paths).flatMap((methods) => Object.values(methods));

/** What is wrong with an answer, by the description. Fields that it does not name are wrong too. */
function problemsOf(id: string, { status, json }: ApiAnswer): unknown {
  const responses = described.find(({ operationId }) => operationId === id)?.responses;
  const response = responses?.[status] ?? responses?.["default"];
  const schema = response?.content?.["application/json"]?.schema;
  if (!schema) return json === undefined ? undefined : "an answer in JSON that the description does not have";
  const ajv = new Ajv2020({ strict: false, validateFormats: false });
  const closed = JSON.parse(JSON.stringify({ ...schema, components: description.components }), (_key, value) =>
    value?.type === "object" && value.additionalProperties === undefined ? { ...value, additionalProperties: false } : value,
  ) as object;
  return ajv.validate(closed, json) ? undefined : ajv.errors;
}

test("the description is valid, and each operation stands in it and among these calls", async () => {
  const { valid, errors } = await new Validator().validate(structuredClone(description));
  expect([valid, errors]).toEqual([true, undefined]);
  expect(described.map(({ operationId }) => operationId).sort()).toEqual(calls.map(([id]) => id).sort());
});

test("every operation answers as it is described", async () => {
  for (const [id, method, address, body] of calls) {
    const answer = await api.ask(method, address, body);
    expect([id, answer.status < 300, problemsOf(id, answer)]).toEqual([id, true, undefined]);
  }
});

test("every failure has a code and says what to do", async () => {
  for (const [id, method, address] of calls) {
    const answer = await api.ask(method, address.replace(/main|new|v1/g, "none"), method === "GET" || method === "DELETE" ? undefined : {});
    if (answer.status < 300) continue;
    expect([id, answer.status < 500, problemsOf(id, answer)]).toEqual([id, true, undefined]);
    expect(answer.json.error.message.length).toBeGreaterThan(10);
  }
  expect(await api.ask("GET", "/none")).toMatchObject({
    status: 404,
    json: { error: { addresses: expect.arrayContaining(["GET /branches"]) } },
  });
  expect(await api.ask("GET", "")).toMatchObject({ status: 200, json: { addresses: expect.arrayContaining(["GET /branches"]) } });
  expect(await api.ask("PUT", "/branches")).toMatchObject({ status: 405, json: { error: { methods: ["GET", "POST"] } } });
});

test("a node without a password refuses a host name that is not its own", async () => {
  const { port, pathname } = new URL(api.url);
  const headers = { Host: "evil.example", "Content-Type": "application/json" };
  expect(await ask(Number(port), `${pathname}/-/api/branches`, { headers, body: "{}" })).toMatchObject({ status: 403 });
});
