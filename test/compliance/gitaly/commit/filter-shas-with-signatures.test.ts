import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { writeCommit } from "../../../support/git/history-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/FilterShasWithSignatures";
const headers = "gpgsig -----BEGIN SSH SIGNATURE-----\n U1\n -----END SSH SIGNATURE-----\n";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test("each request is answered with those of its commits that are signed", async () => {
    const { work, commits } = await history.get();
    const signed = await writeCommit(work, { message: "Signed\n", minute: 9, parents: [commits.renamed], headers });
    await work.git("update-ref", "refs/heads/signed", signed);
    const repository = await node.publish(work);
    const shas = (...names: string[]) => names.map((name) => Buffer.from(name));
    const requests = [{ repository, shas: shas(commits.first, "signed") }, { shas: shas("0".repeat(40)) }, { shas: shas(signed, "main") }];
    const answers = await node.messages(method, requests);
    expect(answers.map((answer) => answer.shas.map(String))).toEqual([["signed"], [], [signed]]);
  });

  test("errors", async () => {
    const { repository } = await history.get();
    expect(await node.failure(method, [{ shas: [] }])).toMatchObject({ code: status.INVALID_ARGUMENT, message: "repository not set" });
    expect(await node.failure(method, [{ repository, shas: [Buffer.from("-x")] }])).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
