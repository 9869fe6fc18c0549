import { expect, test } from "vitest";
import { CodedError } from "../../../../../src/base/index.ts";
import type { OpenQuarantine } from "../../../../../src/git/index.ts";
import { postReceivePack } from "../../../../../src/grpc/services/smart-http/post-receive-pack.ts";
import type { PostReceivePackRequest__Output } from "../../../../../src/proto/gen/gitaly/PostReceivePackRequest.ts";
import { creation, fakePack, fakePushGit, pushOfCreation } from "../../../../support/git/fake-push.ts";
import { collect, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const first: PostReceivePackRequest__Output = {
  repository: repositoryMessage("a.git"),
  data: Buffer.alloc(0),
  glId: "user-1",
  glRepository: "",
  glUsername: "",
  gitProtocol: "",
  gitConfigOptions: [],
};

async function* stream(...messages: PostReceivePackRequest__Output[]) {
  yield* messages;
}

function fixtureWith(refs: Record<string, string> = {}): ServicesFixture {
  const fixture = new ServicesFixture();
  fixture.add("a.git", refs);
  fixture.git = fakePushGit();
  return fixture;
}

/** Returns the report's line for the ref. */
async function push(fixture: ServicesFixture, deps = fixture.deps): Promise<string | undefined> {
  const messages = await collect(postReceivePack(deps)(stream(first, { ...first, data: pushOfCreation }), fixture.call()));
  return /(?:ok|ng) refs.*\n/.exec(messages.map(({ data }) => String(data)).join(""))?.[0];
}

test("a checked push is published on the generation that it was checked against, and the catalog notes it", async () => {
  const fixture = fixtureWith();
  const adopted: number[] = [];
  fixture.cache = { adopt: async (generation) => adopted.push(generation.n) };
  const deps = fixture.deps;
  expect(await push(fixture, deps)).toBe("ok refs/heads/a\n");
  expect(fixture.published).toMatchObject([{ path: "a.git", base: { n: 1 }, atomic: true, updates: [creation], packs: [fakePack] }]);
  expect(adopted).toEqual([2]);
  await new Promise((resolve) => setImmediate(resolve));
  expect(fixture.recorded).toMatchObject([{ path: "a.git", generation: 2 }]);
  expect(fixture.openLeases).toBe(0);
});

test("a push is published even if the ref has its new value already, because only the storage knows whether the old value holds", async () => {
  const fixture = fixtureWith({ "refs/heads/a": creation.newOid });
  expect(await push(fixture)).toBe("ok refs/heads/a\n");
  expect(fixture.published).toMatchObject([{ updates: [creation] }]);
});

test("on another base, the refs are checked again through a lease of that base", async () => {
  const fixture = fixtureWith();
  const asked: string[] = [];
  fixture.git = fakePushGit((view, { dir }) => ({
    disconnected: async () => {
      asked.push(`${dir} ${"generation" in view}`);
      return ["refs/heads/a"];
    },
  }));
  fixture.storage = {
    publish: async ({ base, updates, disconnected }, signal) => {
      const refs = await disconnected({ ...base, n: 5 }, updates, signal);
      return {
        generation: base,
        results: updates.map(({ ref }) => ({ ref, status: "rejected", problem: "missing object", reason: `not connected: ${refs}` })),
        packs: [],
      };
    },
  };
  expect(await push(fixture)).toBe("ng refs/heads/a not connected: refs/heads/a\n");
  expect(asked).toEqual(["/quarantine true"]);
  expect(fixture.recorded).toEqual([]);
  expect(fixture.openLeases).toBe(0);
});

test.each([
  [1, "ng refs/heads/a not connected: \n", 2],
  [0, "ng refs/heads/a not connected: refs/heads/a\n", 1],
])("on a new base with %i damaged files, a push with missing objects gets %j after %i checks", async (damaged, answer, looks) => {
  const fixture = fixtureWith();
  const reported: number[] = [];
  let asked = 0;
  fixture.git = fakePushGit(() => ({ disconnected: async () => (asked++ === 0 ? ["refs/heads/a"] : []) }));
  fixture.cache = {
    reportDamage: async ({ generation }) => {
      reported.push(generation.n);
      return damaged;
    },
  };
  fixture.storage = {
    publish: async ({ base, updates, disconnected }, signal) => {
      const refs = await disconnected({ ...base, n: 5 }, updates, signal);
      return {
        generation: base,
        results: updates.map(({ ref }) => ({ ref, status: "rejected", problem: "missing object", reason: `not connected: ${refs}` })),
        packs: [],
      };
    },
  };
  expect(await push(fixture)).toBe(answer);
  expect(reported).toEqual([5]);
  expect(asked).toBe(looks);
  expect(fixture.openLeases).toBe(0);
});

test("git reports an error of the store", async () => {
  const fixture = fixtureWith();
  fixture.storage = {
    publish: async () => {
      throw new CodedError("store_unavailable", "no answer");
    },
  };
  expect(await push(fixture)).toBe("ng refs/heads/a no answer\n");
  expect(fixture.openLeases).toBe(0);
});

test("a push gets one quarantine when it needs it, which is removed when the call ends, even if the push fails", async () => {
  const fixture = fixtureWith();
  let open = 0;
  fixture.cache = {
    quarantine: async () => {
      open++;
      return { dir: "/quarantine", [Symbol.asyncDispose]: async () => void open-- };
    },
  };
  const examine: OpenQuarantine["examine"] = async () => {
    expect(open).toBe(1);
    throw new CodedError("protocol_error", "nonsense");
  };
  const { receivePack, quarantine } = fakePushGit(() => ({ examine }));
  fixture.git = {
    quarantine,
    receivePack: (...args) => {
      expect(open).toBe(0);
      return receivePack(...args);
    },
  };
  await expect(push(fixture)).rejects.toMatchObject({ code: "protocol_error" });
  expect(open).toBe(0);
});

test.each([
  ["data in the first message", { data: Buffer.from("x") }, "non-empty Data"],
  ["no user", { glId: "" }, "empty GlId"],
  ["no repository", { repository: null }, "repository not set"],
  ["an option for git", { gitConfigOptions: ["core.hooksPath=/tmp"] }, "git_config_options: core.hookspath is not supported here"],
])("%s is an invalid argument", async (_, wrong, message) => {
  const fixture = fixtureWith();
  const answer = collect(postReceivePack(fixture.deps)(stream({ ...first, ...wrong }), fixture.call()));
  await expect(answer).rejects.toMatchObject({ code: "invalid_argument", message });
});
