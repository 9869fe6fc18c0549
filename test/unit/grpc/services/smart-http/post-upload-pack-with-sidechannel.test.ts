import { expect, test } from "vitest";
import { CodedError } from "../../../../../src/base/index.ts";
import { postUploadPackWithSidechannel } from "../../../../../src/grpc/services/smart-http/post-upload-pack-with-sidechannel.ts";
import { callWithSidechannel } from "../../../../support/grpc/fake-sidechannel.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const request = { repository: repositoryMessage("a.git"), gitConfigOptions: [], gitProtocol: "version=2" };

test("the request and git's answer pass over the sidechannel, and the response counts what the client has said", async () => {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  fixture.git.uploadPack = async function* (_view, body, { gitProtocol }) {
    for await (const chunk of body) yield Buffer.from(`${gitProtocol} ${Buffer.from(chunk)}`);
  };
  const scene = callWithSidechannel(fixture.call(), "0012command=fetch\n0001", "0009done\n0000");
  const response = await postUploadPackWithSidechannel(fixture.deps)(request, scene.call);
  expect(scene.sent.join("")).toBe("version=2 0012command=fetch\n0001version=2 0009done\n0000");
  expect(response).toEqual({
    packfileNegotiationStatistics: { payloadSize: 17, packets: 2, caps: [], wants: 0, haves: 0, shallows: 0, deepen: "", filter: "" },
  });
  expect(fixture.openLeases).toBe(0);
});

test("a failure of git is an error, after the client got what git has said", async () => {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  fixture.git.uploadPack = async function* (_view, _body, { onFailure }) {
    onFailure?.(new CodedError("git_failed", "git command failed", { exitCode: 128 }));
    yield Buffer.from("000cERR sorry");
  };
  const scene = callWithSidechannel(fixture.call());
  const answer = postUploadPackWithSidechannel(fixture.deps)(request, scene.call);
  await expect(answer).rejects.toMatchObject({
    code: "git_failed",
    message: "running upload-pack: waiting for upload-pack: exit status 128",
  });
  expect(scene).toMatchObject({ sent: ["000cERR sorry"], isEnded: true });
});

test.each([
  ["no repository", { repository: null }, "repository not set"],
  ["an option for git", { gitConfigOptions: ["core.hooksPath=/tmp"] }, "git_config_options: core.hookspath is not supported here"],
])("%s is an invalid argument, before a sidechannel is opened", async (_, wrong, message) => {
  const fixture = new ServicesFixture();
  const answer = postUploadPackWithSidechannel(fixture.deps)({ ...request, ...wrong }, fixture.call());
  await expect(answer).rejects.toMatchObject({ code: "invalid_argument", message });
});
