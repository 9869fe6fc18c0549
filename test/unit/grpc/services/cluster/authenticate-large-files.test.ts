import { expect, test } from "vitest";
import { authenticateLargeFiles } from "../../../../../src/grpc/services/cluster/authenticate-large-files.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const credentialsOf = (authorization = "") =>
  Buffer.from(authorization.replace(/^Basic /, ""), "base64")
    .toString()
    .split(":");

function scene(user = "ada") {
  const fixture = new ServicesFixture();
  fixture.tokenKeys = ["k1"];
  fixture.add("a.git", {}, { repoId: "0a1b" });
  const call = { ...fixture.call(), caller: { user } };
  const ask = (write: boolean) => authenticateLargeFiles(fixture.deps)({ repository: repositoryMessage("a.git"), write }, call);
  return { fixture, ask };
}

test("a user of SSH gets a token for this repository alone, for an hour", async () => {
  const { fixture, ask } = scene();
  fixture.requiresHttpAuth = true;
  for (const write of [false, true]) {
    const [user, token = ""] = credentialsOf((await ask(write)).authorization);
    expect(user).toBe("ada");
    expect(fixture.deps.tokens.read(token)).toMatchObject({ repositoryId: "0a1b", write });
  }
  expect(fixture.openLeases).toBe(0);
});

test("where HTTP asks for no password, there is only the name", async () => {
  expect(credentialsOf((await scene().ask(true)).authorization)).toEqual(["ada", ""]);
});
