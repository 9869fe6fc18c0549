import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { forUsersOfEachNode } from "../../support/cli/user-scene.ts";

const name = "déjà-vu-à-la-française";

forUsersOfEachNode((open) => {
  test("import and info decode names that are not UTF-8", async () => {
    await using scene = await open();
    const work = await scene.init("work", { a: "a" });
    const tip = (await scene.user.git(work, "rev-parse", "main")).trim();
    writeFileSync(join(work, ".git/packed-refs"), `${tip} refs/${name}\n${tip} refs/heads/${name}\n`, "latin1");
    writeFileSync(join(work, ".git/HEAD"), `ref: refs/heads/${name}\n`, "latin1");
    const { relativePath } = scene.newName();
    expect((await scene.repo("import", work, "--as", relativePath)).stderr).toContain(`refs/${name}: `);
    expect(JSON.parse((await scene.repo("info", relativePath, "--json")).stdout)).toMatchObject({ default_branch: name });
  });
});
