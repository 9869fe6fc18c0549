// Every entry point against every policy. Each exception here is one that docs/design/architecture.md states.
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { leaseStatus } from "../../support/cluster/leased-repository.ts";
import { type Attempt, type EntryPoint, entryPoints, type Outcome, overGrpc, rightSecret } from "../../support/policy/entry-points.ts";
import { basic } from "../../support/policy/http-users.ts";
import {
  attempt,
  auditLines,
  breakStore,
  burst,
  client,
  create,
  denied,
  linesOf,
  named,
  newName,
  nodeOf,
  oid,
  startScene,
  stopScene,
  writable,
} from "../../support/policy/policy-scene.ts";

beforeAll(startScene);
afterAll(stopScene);

test("the table runs with read leases, which are the default on a bucket", async () => {
  expect(await leaseStatus(client)).toMatchObject({ state: "on" });
});

const except = (...names: EntryPoint["name"][]) => entryPoints.filter(({ name }) => !names.includes(name));
const only = (name: EntryPoint["name"]) => entryPoints.find((entry) => entry.name === name) as EntryPoint;

const statuses = {
  unauthenticated: { grpc: "UNAUTHENTICATED", http: 401 },
  permission_denied: { grpc: "PERMISSION_DENIED", http: 403 },
  repository_not_found: { grpc: "NOT_FOUND", http: 404 },
  limit_exceeded: { grpc: "RESOURCE_EXHAUSTED", http: 429 },
  store_unavailable: { grpc: "UNAVAILABLE", http: 503 },
};

function expectError({ name, transport }: EntryPoint, outcome: Outcome, code: keyof typeof statuses): void {
  expect(outcome.status, outcome.text).toBe(statuses[code][transport]);
  if (name === "JSON API") expect(JSON.parse(outcome.text).error.precise_code).toBe(code);
}

function expectOk({ status, text }: Outcome): void {
  expect(["OK", 200, 201], text).toContain(status);
  expect(text).not.toMatch(/ng refs|too many requests/);
}

describe("credentials", () => {
  test.each(entryPoints)("$name requires them", async (entry) => {
    const path = await create();
    for (const access of ["read", "write"] as const) {
      expectError(entry, await entry[access](await attempt(path, { secret: undefined })), "unauthenticated");
      const wrong = await entry[access](await attempt(path, { secret: "a wrong secret" }));
      expectError(entry, wrong, entry.transport === "grpc" ? "permission_denied" : "unauthenticated");
    }
  });

  test.each(except("gRPC"))("$name obeys the webhook, and audits its refusal", async (entry) => {
    for (const access of ["read", "write"] as const) {
      const request = await attempt(await create());
      denied.add(`${access} ${request.path}`);
      expectError(entry, await entry[access](request), "permission_denied");
      expect(await linesOf(request)).toMatchObject([{ access, repository: request.path, result: "refused", code: "permission_denied" }]);
    }
  });

  test("the other RPCs of SSH obey the webhook too", async () => {
    const request = await attempt(await create());
    const [repository, metadata] = [named(request.path), { "gitaly-ssh-user": request.user }];
    const lfsToken = (write: boolean) => client.cluster.authenticateLargeFiles({ repository, write }, { metadata });
    denied.add(`write ${request.path}`);
    await expect(lfsToken(true)).rejects.toMatchObject({ code: "permission_denied" });
    expect((await lfsToken(false)).authorization).toMatch(/^Basic /);
    const hidden = named(await create());
    denied.add(`read ${hidden.relativePath}`);
    for (const rpc of ["SSHService/SSHUploadPackWithSidechannel", "SSHService/SSHUploadArchive"]) {
      expect((await overGrpc(request, rpc, [{ repository: hidden }], metadata)).status).toBe("PERMISSION_DENIED");
    }
  });

  test.each(except("gRPC", "SSH"))("$name opens only the repository of a token, and audits the others", async (entry) => {
    const [own, other] = [await create(), await create()];
    const { token: secret } = await client.cluster.createRepositoryToken({ repository: named(own), write: true, lifetimeMs: "3600000" });
    expectOk(await entry.read(await attempt(own, { secret })));
    expectError(entry, await entry.read(await attempt("missing.git", { secret })), "permission_denied");
    for (const access of ["read", "write"] as const) {
      const request = await attempt(other, { secret });
      expectError(entry, await entry[access](request), "permission_denied");
      expect(await linesOf({ ...request, user: `token:${request.user}` })).toMatchObject([{ access, result: "refused" }]);
    }
  });
});

describe("configured limits", () => {
  test.each(except("LFS"))("$name limits reads as the equivalent RPC", async (entry) => {
    const request = await attempt(await create());
    for (let i = 0; i < burst; i++) expectOk(await entry.read(request));
    const refused = await entry.read(request);
    expectError(entry, refused, "limit_exceeded");
    if (entry.transport === "http") expect(Number(refused.headers["retry-after"])).toBeGreaterThan(60);
  });

  test.each(except("LFS"))("$name limits writes, and audits the refusal", async (entry) => {
    const path = await writable(entry);
    for (let i = 0; i < burst; i++) expect((await entry.write(await attempt(path))).text).not.toContain("rate limit");
    const request = await attempt(path);
    const refused = await entry.write(request);
    expect(refused.text).toContain("rate limit reached");
    // Git shows no text beside an error status.
    if (entry.name !== "git over HTTP") expectError(entry, refused, "limit_exceeded");
    expect(await linesOf(request)).toMatchObject([
      { access: "write", repository: path, address: "127.0.0.1", result: "refused", code: "limit_exceeded" },
    ]);
  });

  test("an RPC that any node serves obeys its limit too", async () => {
    const request = { repository: named(await create()), defaultBranch: Buffer.from("main") };
    for (let i = 0; i < burst; i++) await client.cluster.setDefaultBranch(request);
    await expect(client.cluster.setDefaultBranch(request)).rejects.toMatchObject({ code: "limit_exceeded" });
  });

  test("entry points share the limit of an RPC, whichever name they use for the repository", async () => {
    const name = newName();
    const request = await attempt(await create(`${name}.git`));
    for (let i = 0; i < burst; i++) expectOk(await only("gRPC").read(request));
    expectError(only("JSON API"), await only("JSON API").read({ ...request, path: name }), "limit_exceeded");
  });
});

describe("routing", () => {
  test.each(entryPoints)("$name is served by the right node", async (entry) => {
    for (const access of ["read", "write"] as const) {
      const path = access === "read" ? await create() : await writable(entry);
      const outcome = await entry[access](await attempt(path, { node: await nodeOf(path, "other") }));
      expectOk(outcome);
      const isLocal = entry.name === "LFS" || (entry.name === "pages" && access === "write");
      expect(outcome.headers["gitaly-node"]).toBe((await nodeOf(path, isLocal ? "other" : "owner")).node);
    }
  });
});

describe("audit", () => {
  test.each(except("gRPC"))("$name logs a read once, on the node that serves it", async (entry) => {
    const path = await create();
    const request = await attempt(path, { node: await nodeOf(path, "other") });
    const node = (await entry.read(request)).headers["gitaly-node"];
    expect(await linesOf(request)).toMatchObject([{ node, access: "read", repository: path, address: "127.0.0.1", result: "ok" }]);
  });

  test.each(entryPoints)("$name logs a write", async (entry) => {
    const request = await attempt(await writable(entry));
    expectOk(await entry.write(request));
    const line = { access: "write", repository: request.path, address: "127.0.0.1", result: "ok" };
    const refs = ["LFS", "pages"].includes(entry.name) ? {} : { refs: [{ ref: `refs/heads/${request.branch}`, new: oid }] };
    // Over SSH, the ref advertisement belongs to the same request.
    expect(await linesOf(request)).toMatchObject([...(entry.name === "SSH" ? [line] : []), { ...line, ...refs }]);
  });

  test.each(entryPoints)("$name logs wrong credentials once, and missing ones never", async (entry) => {
    const path = await writable(entry);
    const count = () => auditLines().filter(({ code }) => code === "unauthenticated" || code === "permission_denied").length;
    const before = count();
    await entry.write(await attempt(path, { secret: undefined }));
    await entry.write(await attempt(path, { secret: "a wrong secret" }));
    expect(count() - before).toBe(1);
  });
});

describe("hooks", () => {
  test.each(except("LFS", "pages"))("$name moves no ref that a hook rejects", async (entry) => {
    const request = await attempt(await create(), { branch: "protected" });
    expect((await entry.write(request)).text).toMatch(/says the hook|custom hook/);
    expect((await only("git over HTTP").read(request)).text).not.toContain("protected");
  });
});

describe("error codes", () => {
  test.each(entryPoints)("$name reports a missing repository", async (entry) => {
    const request = await attempt(`${newName()}.git`);
    expectError(entry, await entry.read(request), "repository_not_found");
    if (entry.name !== "pages") expectError(entry, await entry.write(request), "repository_not_found");
  });

  test("the JSON API keeps its released code beside the precise one", async () => {
    const { text } = await only("JSON API").read(await attempt("missing.git"));
    expect(JSON.parse(text).error).toMatchObject({ code: "not_found", precise_code: "repository_not_found" });
  });
});

describe("names", () => {
  const openedBy = async (request: Attempt) => (await linesOf(request)).at(-1)?.["repository"];

  test.each(except("gRPC"))("$name tries the exact name, then .git appended, and routes by the result", async (entry) => {
    const name = newName();
    const node = await nodeOf(await create(`${name}.git`), "other");
    // The webhook need not know the name as typed.
    denied.add(`read ${name}`);
    const short = await attempt(name, { node });
    const outcome = await entry.read(short);
    expectOk(outcome);
    expect(await openedBy(short)).toBe(`${name}.git`);
    if (entry.name !== "LFS") expect(outcome.headers["gitaly-node"]).not.toBe(node.node);
    denied.delete(`read ${name}`);
    const exact = await attempt(await create(name));
    expectOk(await entry.read(exact));
    expect(await openedBy(exact)).toBe(name);
  });

  test.each(except("gRPC", "SSH"))("$name ignores a last slash", async (entry) => {
    const path = await create();
    expectOk(await entry.read({ ...(await attempt(path)), path: `${path}/` }));
  });

  test.each(except("gRPC", "pages"))("$name writes to the resolved name, but never past one that the user can read", async (entry) => {
    const name = newName();
    await create(`${name}.git`);
    const short = await attempt(name);
    expectOk(await entry.write(short));
    expect(await openedBy(short)).toBe(`${name}.git`);
    denied.add(`write ${await create(name)}`);
    expectError(entry, await entry.write(await attempt(name)), "permission_denied");
  });

  test("the LFS token of an SSH user is for the resolved name", async () => {
    const name = newName();
    const path = await create(`${name}.git`);
    const { authorization } = await client.cluster.authenticateLargeFiles(
      { repository: named(name) },
      { metadata: { "gitaly-ssh-user": "ada" } },
    );
    const secret = atob(authorization.replace("Basic ", "")).split(":")[1];
    for (const address of [name, path]) expectOk(await only("LFS").read(await attempt(address, { secret })));
  });

  test("RPCs and the creation of a repository use exact names", async () => {
    const name = newName();
    await create(`${name}.git`);
    expectError(only("gRPC"), await only("gRPC").read(await attempt(name)), "repository_not_found");
    expect((await only("pages").write(await attempt(name))).status).toBe(201);
  });

  /** The response to a request is the same before and after `hidden` is created. */
  async function expectHidden(entry: EntryPoint, request: Attempt, hidden: string): Promise<void> {
    const seen = async () => {
      const { status, text, headers } = await entry.read(request);
      const { date: _date, "x-gitlab-correlation-id": _id, ...stable } = headers;
      return { status, text, headers: stable };
    };
    const before = await seen();
    await create(hidden);
    expect(await seen()).toEqual(before);
  }

  test.each(except("gRPC"))("$name does not reveal a repository that the webhook hides", async (entry) => {
    const [a, b] = [newName(), newName()];
    denied.add(`read ${a}.git`).add(`read ${b}`);
    await expectHidden(entry, await attempt(a), `${a}.git`);
    await create(`${b}.git`);
    await expectHidden(entry, await attempt(b), b);
  });

  test.each(except("gRPC", "SSH"))("$name does not reveal a repository to the holder of another one's token", async (entry) => {
    const [own, other] = [newName(), newName()];
    const repository = named(await create(`${own}.git`));
    const { token: secret } = await client.cluster.createRepositoryToken({ repository, lifetimeMs: "3600000" });
    await expectHidden(entry, await attempt(other, { secret }), `${other}.git`);
    await expectHidden(entry, await attempt(own, { secret }), own);
    expectOk(await entry.read(await attempt(own, { secret })));
  });

  test("LFS falls back to the name without .git only for those who may use that name", async () => {
    const lfs = only("LFS");
    const [open, closed] = [await create(newName()), newName()];
    const request = await attempt(`${open}.git`);
    expectOk(await lfs.write(request));
    expect(await openedBy(request)).toBe(open);
    denied.add(`read ${closed}`).add(`write ${closed}`);
    await expectHidden(lfs, await attempt(`${closed}.git`), closed);
    expectError(lfs, await lfs.write(await attempt(`${closed}.git`)), "repository_not_found");
  });

  const page = async (path: string, tail = "") => {
    const headers = { authorization: basic("ada", rightSecret) };
    return await (await fetch(`http://${(await nodeOf(path)).http}/${path}${tail}`, { headers })).text();
  };

  test("the clone URL without .git is the repository's first page", async () => {
    const name = newName();
    await create(`${name}.git`);
    for (const tail of ["", "/"]) expect(await page(name, tail)).toContain(`/${name}.git/-/commits`);
  });

  test("the Changes page of a re-created name shows nothing of its predecessor", async () => {
    const path = await create();
    expectOk(await only("JSON API").write(await attempt(path, { user: "predecessor", branch: "predecessor" })));
    expect(await page(path, "/-/changes")).toContain("predecessor");
    await client.repository.removeRepository({ repository: named(path) });
    await create(path);
    for (const query of ["", "?from=2"]) expect(await page(path, `/-/changes${query}`)).not.toMatch(/predecessor|rel="next"/);
  });
});

describe("during an outage of the object store", () => {
  const outcomes = new Map<EntryPoint, { readonly reads: readonly Outcome[]; readonly write: Outcome }>();

  // The first requests wait for the store, so all are sent at once.
  beforeAll(async () => {
    const prepared = [];
    for (const entry of entryPoints) {
      // A name without .git needs a lookup in the store.
      const reads = [await attempt(await create()), await attempt(await create(newName()))];
      for (const read of reads) expect((await entry.read(read)).headers).not.toHaveProperty("gitaly-stale");
      prepared.push({ entry, reads, write: await attempt(await writable(entry)) });
    }
    breakStore();
    await Promise.all(
      prepared.map(async (requests) => {
        const { entry } = requests;
        const [write, ...reads] = await Promise.all([entry.write(requests.write), ...requests.reads.map((read) => entry.read(read))]);
        outcomes.set(entry, { reads, write });
      }),
    );
  });

  test.each(entryPoints)("$name marks stale reads and refuses writes", (entry) => {
    const { reads, write } = outcomes.get(entry) as NonNullable<ReturnType<typeof outcomes.get>>;
    expectError(entry, write, "store_unavailable");
    for (const read of reads) {
      if (entry.name === "LFS") expectError(entry, read, "store_unavailable");
      else {
        expectOk(read);
        expect(read.headers["gitaly-stale"]).toMatch(/^\d+$/);
      }
    }
  });
});
