import { expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

test.each([
  ["hr", "hr.git", "warning: hr.git exists too. Clones of hr use the LFS objects and locks of hr.git, unless they set lfs.url.\n"],
  ["hr.git", "hr", "warning: hr exists too. Clones of hr use the LFS objects and locks of hr.git, unless they set lfs.url.\n"],
  ["hr.git", "other", ""],
])("creating %s beside %s warns only if Git LFS cannot tell them apart", async (created, existing, stderr) => {
  const getRepository = async ({ repository }: { repository: { relativePath: string } }) => {
    if (repository.relativePath !== existing) throw new CodedError("not_found", "repository not found");
    return {};
  };
  const connect = fakeConnect({ cluster: { getRepository }, repository: { createRepository: async () => ({}) } } as never);
  expect(await runFakeCli(`repo create ${created}`, { deps: { connect } })).toMatchObject({ code: 0, stderr });
});
