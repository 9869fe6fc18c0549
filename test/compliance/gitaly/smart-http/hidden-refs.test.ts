import { expect, test } from "vitest";
import { encodePktString } from "../../../../src/git/protocol/pkt-line.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const service = "gitaly.SmartHTTPService";
const zero = "0".repeat(40);
/** Refs that GitLab has in every larger project. */
const internal = ["refs/environments/1", "refs/keep-around/1", "refs/merge-requests/1/head", "refs/pipelines/1", "refs/tmp/1"];

onEachKindOfNode((node) => {
  const scene = async (work: TempRepo) => {
    const tip = await work.commit("a", "one");
    for (const ref of internal) await work.git("update-ref", ref, tip);
    return { tip, repository: await node.publish(work) };
  };
  /** The names of the refs that an advertisement has. */
  const advertised = async (call: "InfoRefsUploadPack" | "InfoRefsReceivePack", request: object) => {
    const answer = Buffer.concat((await node.messages(`${service}/${call}`, request)).map(({ data }) => data)).toString("latin1");
    return [...answer.matchAll(/[0-9a-f]{40} (HEAD|refs\/[^\0\n]+)/g)].map(([, name]) => name).sort();
  };
  const push = async (repository: RepositoryMessage & { glRepository?: string }, ref: string, tip: string) => {
    const request = { repository, glId: "user-1", glRepository: repository.glRepository ?? "" };
    const command = Buffer.from(`${encodePktString(`${tip} ${zero} ${ref}\0report-status delete-refs`)}0000`, "latin1");
    const answer = await node.messages(`${service}/PostReceivePack`, [request, { data: command }]);
    return Buffer.concat(answer.map(({ data }) => data)).toString();
  };

  test("GitLab's own refs are hidden from its users where they are of no use, and nobody can push to them", async () => {
    await using work = await TempRepo.create();
    const { tip, repository } = await scene(work);
    const ofGitLab = { ...repository, glRepository: "project-1" };
    const readable = ["HEAD", "refs/environments/1", "refs/heads/main", "refs/merge-requests/1/head", "refs/pipelines/1"];
    expect(await advertised("InfoRefsUploadPack", { repository: ofGitLab })).toEqual(readable);
    expect(await advertised("InfoRefsReceivePack", { repository: ofGitLab })).toEqual(["refs/heads/main"]);
    for (const ref of internal) expect(await push(ofGitLab, ref, tip)).toContain(`ng ${ref} deny deleting a hidden ref`);
    expect(await push(repository, "refs/tmp/1", tip)).toContain("ok refs/tmp/1");
  });

  test("without GitLab, and where it asks for all refs, nothing is hidden but what the request names", async () => {
    await using work = await TempRepo.create();
    const { repository } = await scene(work);
    const all = ["HEAD", ...internal, "refs/heads/main"].sort();
    expect(await advertised("InfoRefsUploadPack", { repository })).toEqual(all);
    const ofGitLab = { ...repository, glRepository: "project-1" };
    expect(await advertised("InfoRefsUploadPack", { repository: ofGitLab, gitConfigOptions: ["transfer.hideRefs=!refs"] })).toEqual(all);
    const withoutHeads = await advertised("InfoRefsUploadPack", { repository, gitConfigOptions: ["uploadpack.hideRefs=refs/heads"] });
    expect(withoutHeads).toEqual(["HEAD", ...internal]);
  });

  test("objects of hidden refs can be fetched by id, unless the request forbids it", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "one");
    const hidden = await work.commit("a", "two");
    await work.git("update-ref", "refs/hidden/x", hidden);
    await work.git("reset", "-q", "--hard", "HEAD~1");
    const repository = await node.publish(work);
    const data = Buffer.from(`${encodePktString(`want ${hidden} ofs-delta\n`)}0000${encodePktString("done\n")}`);
    const fetch = async (...gitConfigOptions: string[]) => {
      const answer = await node.messages(`${service}/PostUploadPack`, [{ repository, gitConfigOptions }, { data }]);
      return Buffer.concat(answer.map((message) => message.data)).toString("latin1");
    };
    const onlyListed = "uploadpack.allowAnySHA1InWant=false";
    expect(await fetch("uploadpack.hideRefs=refs/hidden")).toMatch(/^0008NAK\nPACK/);
    expect(await fetch(onlyListed)).toMatch(/^0008NAK\nPACK/);
    const refusal = encodePktString(`ERR upload-pack: not our ref ${hidden}`);
    expect(await fetch(onlyListed, "uploadpack.hideRefs=refs/hidden", "uploadpack.hideRefs=refs/none")).toBe(refusal);
  });
});
