import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";
import { jane } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserApplyPatch";
const bytes = (text: string) => Buffer.from(text, "latin1");
/** Who commits in `TempRepo`, and when. */
const committer = { ...jane, name: bytes("Committer"), email: bytes("committer@example.com"), timezone: "" };
const timestamp = { seconds: 1_700_000_000 };

onEachKindOfNode((node) => {
  const requests = (repository: RepositoryMessage, mails: Uint8Array, fields: object = {}, pieceBytes = 10_000) => [
    { header: { repository, user: committer, targetBranch: bytes("main"), timestamp, ...fields } },
    ...Array.from({ length: Math.ceil(mails.length / pieceBytes) }, (_, at) => ({
      patches: mails.subarray(at * pieceBytes, (at + 1) * pieceBytes),
    })),
  ];
  const apply = async (...args: Parameters<typeof requests>) => (await node.messages(method, requests(...args)))[0].branchUpdate;
  const failure = (...args: Parameters<typeof requests>) => node.failure(method, requests(...args));

  /** A repository, and patches for it as mails. */
  const scene = async (work: TempRepo) => {
    await writeFile(join(work.dir, "moves"), Array.from({ length: 30 }, (_, line) => `line ${line}\n`).join(""));
    await work.git("add", ".");
    const base = await work.commit("a", "one\ntwo\nthree\n");
    const repository = await node.publish(work);
    const mailsOf = async (...commits: string[]) => {
      const mails = await Promise.all(commits.map((commit) => work.tryGit("format-patch", "-1", "--stdout", commit)));
      return bytes(mails.map(({ stdout }) => stdout).join(""));
    };
    /** What `git am` makes of the mails in a work tree. */
    const stock = async (mails: Uint8Array) => {
      await work.git("checkout", "-q", "--detach", base);
      await writeFile(join(work.dir, ".git/mails"), mails);
      await work.git("am", "--quiet", "--3way", ".git/mails");
      return await work.git("rev-parse", "HEAD");
    };
    return { base, repository, mailsOf, stock };
  };

  test("a new branch begins at the first branch if that of HEAD does not exist", async () => {
    await using work = await TempRepo.create();
    const { mailsOf, stock } = await scene(work);
    const repository = await node.create({ defaultBranch: bytes("unborn") });
    await work.git("push", "-q", node.urlOf(repository), "main:first");
    const mails = await mailsOf(await work.commit("b", "new\n"));
    expect(await apply(repository, mails)).toMatchObject({ commitId: await stock(mails), branchCreated: true });
  });

  test("a patch cannot add a deeper tree than a push may", async () => {
    await using work = await TempRepo.create();
    const { repository, mailsOf } = await scene(work);
    const mail = (await mailsOf(await work.commit("leaf", "new\n"))).toString("latin1");
    const { message } = await failure(repository, bytes(mail.replaceAll("/leaf", `${"/d".repeat(2049)}/leaf`)));
    expect(message).toContain("at most 2048 levels");
  });

  test("patches become the commits that git am makes of them", async () => {
    await using work = await TempRepo.create();
    const { repository, mailsOf, stock } = await scene(work);
    await work.git("mv", "moves", "moved");
    const first = await work.commit("b", "new\n", "First \n\n\n\nWith a long   \ntext\n \nand m\xe4ny lines");
    await work.git("config", "i18n.commitEncoding", "UTF-8");
    const second = await work.commit("a", "one\n2\nthree\n", "[tag] Second: line\nof a subject");
    const mails = Buffer.concat([
      await mailsOf(first),
      bytes(
        (await mailsOf(second))
          .toString("latin1")
          .replace("\n\n", "\n\nFrom: J\xc3\xbcrgen <j@example.com>\nDate: Fri, 3 Nov 2023 10:11:12 -0730\n\n"),
      ),
    ]);
    const expected = await stock(mails);
    expect(await work.git("log", "-1", "--format=%an %ad")).toBe("J\xc3\xbcrgen Fri Nov 3 10:11:12 2023 -0730");
    expect(await apply(repository, mails, {}, 1)).toEqual({ commitId: expected, repoCreated: false, branchCreated: false });
    expect(await work.git("ls-remote", node.urlOf(repository), "refs/heads/main")).toContain(expected);
  });

  test("a line that begins with a million spaces does not hold up the node", async () => {
    await using work = await TempRepo.create();
    const { repository, mailsOf, stock } = await scene(work);
    const mails = (await mailsOf(await work.commit("b", "new\n"))).toString("latin1");
    const long = bytes(mails.replace("\n---\n", `\n${" ".repeat(1_000_000)}text\n---\n`));
    expect(await apply(repository, long)).toMatchObject({ commitId: await stock(long) });
  });

  test("a patch of a file that has moved since goes to its new place", async () => {
    await using work = await TempRepo.create();
    const { base, repository, mailsOf, stock } = await scene(work);
    await work.git("mv", "moves", "moved");
    const move = await work.commit("b", "new\n", "Move");
    await work.git("checkout", "-q", "--detach", base);
    const text = await readFile(join(work.dir, "moves"), "utf8");
    const edit = await work.commit("moves", text.replace("line 3\n", "line three\n"), "Edit");
    const mails = await mailsOf(move, edit);
    const expected = await stock(mails);
    expect(await work.git("show", `${expected}:moved`)).toContain("line three\n");
    expect(await apply(repository, mails, { targetBranch: bytes("new") })).toMatchObject({ commitId: expected, branchCreated: true });
  });

  test("a series with a patch that does not fit changes nothing", async () => {
    await using work = await TempRepo.create();
    const { base, repository, mailsOf } = await scene(work);
    const first = await work.commit("b", "new\n", "Fits");
    await work.commit("a", "other\n");
    const second = await work.commit("a", "another\n", "Does not fit\n\nat all");
    const message = "Patch failed at 0002 Does not fit";
    expect(await failure(repository, await mailsOf(first, second))).toMatchObject({ code: status.FAILED_PRECONDITION, message });
    expect(await work.git("ls-remote", node.urlOf(repository), "refs/heads/*")).toBe(`${base}\trefs/heads/main`);
  });

  test("bad requests say what is wrong, in this order", async () => {
    await using work = await TempRepo.create();
    const { repository, mailsOf } = await scene(work);
    const mails = await mailsOf("HEAD");
    const { INTERNAL, INVALID_ARGUMENT } = status;
    const idProblem = 'invalid object ID: "foobar", expected length 40, got 6';
    for (const [fields, code, message] of [
      [{ repository: null, user: null }, INVALID_ARGUMENT, "repository not set"],
      [{ user: null, targetBranch: bytes("") }, INVALID_ARGUMENT, "missing User"],
      [{ targetBranch: bytes("") }, INVALID_ARGUMENT, "missing Branch"],
      [{ user: { ...jane, timezone: "Not/AZone" } }, INVALID_ARGUMENT, "unknown time zone Not/AZone"],
      [{ expectedOldOid: "foobar" }, INTERNAL, `expected old object id not expected SHA format: ${idProblem}`],
      [{ expectedOldOid: "1".repeat(40) }, INTERNAL, "expected old object cannot be resolved: reference not found"],
    ] as const) {
      expect(await failure(repository, mails, fields)).toMatchObject({ code, message });
    }
    expect(await failure(repository, bytes("This is no patch.\n"))).toMatchObject({
      code: INTERNAL,
      message: expect.stringMatching(/^apply patch: /),
    });
    expect(await failure(await node.create(), mails)).toMatchObject({ code: INTERNAL, message: "no default branch" });
    expect(await failure(repository, await mailsOf("HEAD"), { expectedOldOid: "0".repeat(40), targetBranch: bytes("main") })).toMatchObject(
      {
        code: INTERNAL,
      },
    );
  });
});
