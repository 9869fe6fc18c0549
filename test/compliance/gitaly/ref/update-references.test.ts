import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/UpdateReferences";
const bytes = (text: string) => Buffer.from(text, "latin1");
const aborted = { code: status.ABORTED, message: "The operation could not be completed. Please try again." };

/** Reference, new and old value. */
type Change = readonly [reference: string, newObjectId: string, oldObjectId?: string];

const updatesOf = (changes: readonly Change[]) =>
  changes.map(([reference, newObjectId, oldObjectId = ""]) => ({
    ...{ reference: bytes(reference), newObjectId: bytes(newObjectId), oldObjectId: bytes(oldObjectId) },
  }));

onEachKindOfNode((node) => {
  /** Each list of changes is a message. */
  const requests = (repository: RepositoryMessage, ...lists: (readonly Change[])[]) =>
    lists.map((changes, at) => ({ ...(at === 0 && { repository }), updates: updatesOf(changes) }));
  const update = (repository: RepositoryMessage, ...lists: (readonly Change[])[]) => node.messages(method, requests(repository, ...lists));
  const refsOf = async (work: TempRepo, repository: RepositoryMessage) =>
    Object.fromEntries(
      (await work.git("ls-remote", node.urlOf(repository), "refs/*")).split("\n").map((line) => line.split("\t").toReversed()),
    );

  test("a new ref may have as many components as in a push, also in WriteRef", async () => {
    await using work = await TempRepo.create();
    const oid = await work.commit("a", "one");
    const repository = await node.publish(work);
    const deepest = `refs${"/a".repeat(63)}`;
    const tooDeep = `refs${"/b".repeat(64)}`;
    await update(repository, [[deepest, oid]]);
    const limit = { code: status.RESOURCE_EXHAUSTED, message: expect.stringContaining("at most 64 components") };
    expect(await node.failure(method, requests(repository, [[tooDeep, oid]]))).toMatchObject(limit);
    expect(
      await node.failure("gitaly.RepositoryService/WriteRef", { repository, ref: bytes(tooDeep), revision: bytes(oid) }),
    ).toMatchObject(limit);
  });

  test.each(["sha1", "sha256"] as const)(
    "refs are created, moved and deleted together, as stock git then sees them (%s)",
    async (objectFormat) => {
      await using work = await TempRepo.create({ objectFormat });
      const first = await work.commit("a", "one");
      const second = await work.commit("a", "two");
      await work.git("tag", "-a", "-m", "x", "v1", first);
      const tag = await work.git("rev-parse", "v1");
      await work.git("branch", "old", first);
      const repository = await node.publish(work);
      const zero = "0".repeat(first.length);
      await update(
        repository,
        [
          ["refs/heads/main", first, second],
          ["refs/heads/new", second, zero],
        ],
        [
          ["refs/heads/old", zero],
          ["refs/heads/\xe4", first],
          ["refs/tags/copy", tag],
          ["refs/heads/never", zero],
        ],
      );
      expect(await refsOf(work, repository)).toEqual({
        ...{ "refs/heads/main": first, "refs/heads/new": second, "refs/heads/\xe4": first },
        ...{ "refs/tags/v1": tag, "refs/tags/v1^{}": first, "refs/tags/copy": tag, "refs/tags/copy^{}": first },
      });
    },
  );

  test("if one old value is wrong, no ref moves, and the client learns the right one", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one");
    const second = await work.commit("a", "two");
    const repository = await node.publish(work);
    const failure = await node.failure(
      method,
      requests(repository, [
        ["refs/heads/new", first],
        ["refs/heads/main", first, "1".repeat(40)],
      ]),
    );
    const ids = { expectedObjectId: bytes("1".repeat(40)), actualObjectId: bytes(second) };
    expect(failure).toMatchObject({
      ...aborted,
      detail: {
        type: "gitaly.UpdateReferencesError",
        message: { referenceStateMismatch: { referenceName: bytes("refs/heads/main"), ...ids } },
      },
    });
    expect(await node.failure(method, requests(repository, [["refs/heads/main", first, "0".repeat(40)]]))).toMatchObject(aborted);
    expect(await refsOf(work, repository)).toEqual({ "refs/heads/main": second });
  });

  test("missing objects, branches to files and names that another ref needs are refused", async () => {
    await using work = await TempRepo.create();
    const commit = await work.commit("a", "one");
    const blob = await work.git("rev-parse", "HEAD:a");
    const repository = await node.publish(work);
    for (const [change, code, message] of [
      [["refs/heads/x", "1".repeat(40)], status.NOT_FOUND, "target object missing"],
      [["refs/heads/x", blob], status.FAILED_PRECONDITION, "target object not a commit"],
      [["refs/heads/main/x", commit], status.FAILED_PRECONDITION, "file directory conflict"],
    ] as const) {
      expect(await node.failure(method, requests(repository, [["refs/heads/y", commit], change]))).toMatchObject({ code, message });
    }
    expect(await refsOf(work, repository)).toEqual({ "refs/heads/main": commit });
  });

  test("bad requests say what is wrong", async () => {
    const repository = await node.create();
    const zero = "0".repeat(40);
    const good: Change = ["refs/heads/x", zero];
    for (const [name, message] of [
      ["HEAD", "HEAD reference not allowed"],
      ["foobar", "reference is not fully qualified"],
      ["refs/heads/a..b", "reference must not contain double dots"],
      ["refs/heads/a.lock", "component must not end with .lock"],
      ["refs/heads/a b", "reference must not contain space characters"],
    ] as const) {
      expect(await node.failure(method, requests(repository, [good], [[name, zero]]))).toMatchObject({
        ...{ code: status.INVALID_ARGUMENT, message: `validating reference: ${message}` },
        detail: { type: "gitaly.UpdateReferencesError", message: { invalidFormat: { refs: [bytes(name)] } } },
      });
    }
    const length = 'invalid object ID: "foobar", expected length 40, got 6';
    for (const [messages, message] of [
      [[{ updates: [] }], "repository not set"],
      [requests(repository, []), "no updates specified"],
      [requests(repository, [good], []), "no updates specified"],
      [[...requests(repository, [good]), ...requests(repository, [good])], "repository set in subsequent request"],
      [requests(repository, [["refs/heads/x", "", "foobar"]]), `validating old object ID: ${length}`],
      [requests(repository, [["refs/heads/x", "foobar"]]), `validating new object ID: ${length}`],
    ] as const) {
      expect(await node.failure(method, messages)).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
  });
});
