import { expect, test } from "vitest";
import { forUsersOfEachNode } from "../../support/cli/user-scene.ts";

forUsersOfEachNode((open) => {
  test("an import, also a dry run, names a protected branch that it would rewind, and mirrors again once that is lifted", async () => {
    await using scene = await open();
    const work = await scene.init("work", { a: "1" });
    const repository = scene.newName();
    const run = (...options: string[]) => scene.repo("import", work, "--as", repository.relativePath, ...options);
    await run();
    await scene.repo("set", repository.relativePath, "--protect", "main");
    await scene.commit(work, { a: "2" });
    expect(await run()).toMatchObject({ code: 0 });
    await scene.user.git(work, "commit", "-q", "--amend", "-m", "Rewritten");
    await scene.user.git(work, "branch", "topic");
    for (const options of [["--dry-run"], [], ["--force"]]) {
      expect(await run(...options)).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/refs\/heads\/main.*protected branch.*--unprotect/),
      });
    }
    await scene.repo("set", repository.relativePath, "--unprotect", "main");
    expect(await run()).toMatchObject({ code: 0, stdout: expect.stringContaining("1 updated") });
    const refsOf = (remote: string) => scene.user.git(work, "ls-remote", "--heads", remote);
    expect(await refsOf(scene.node.urlOf(repository))).toEqual(await refsOf(work));
  });
});
