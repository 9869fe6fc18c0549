import { expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import { forUsersOfEachNode } from "../../support/cli/user-scene.ts";

const unimplemented = () => Promise.reject(new CodedError("not_built_yet", "unknown method"));

forUsersOfEachNode((open) => {
  test("a node without the LFS calls gets the refs, and the objects after its upgrade", async () => {
    await using scene = await open();
    const work = await scene.init("work", { ".gitattributes": "*.bin filter=lfs -text\n", "a.bin": "a" });
    const args = ["import", work, "--as", scene.newName().relativePath];
    const earlier = { findMissingLfsObjects: unimplemented, uploadLfsObject: unimplemented };
    for (const [calls, result] of [
      [earlier, "1 created"],
      [earlier, "1 unchanged"],
      [{ uploadLfsObject: unimplemented }, "1 unchanged"],
    ] as const) {
      expect(await scene.repoWith(() => calls, ...args)).toMatchObject({
        code: 1,
        stdout: expect.stringMatching(`${result}.*\n0 LFS objects copied, 1 not copied`),
        stderr: expect.stringMatching(/\(a\.bin\): .*upgrade all nodes, and import again/),
      });
    }
    expect(await scene.repo(...args)).toMatchObject({ code: 0, stdout: expect.stringContaining("1 LFS object copied") });
  });
});
