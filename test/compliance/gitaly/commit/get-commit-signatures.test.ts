import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { writeCommit } from "../../../support/git/history-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/GetCommitSignatures";
const pgp = "-----BEGIN PGP SIGNATURE-----\n\niQ\n-----END PGP SIGNATURE-----";
const headers = `gpgsig ${pgp.replaceAll("\n", "\n ")}\n`;

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test("the signature of each signed commit, and the text that was signed", async () => {
    const { work, commits } = await history.get();
    const message = `Signed\n\n${"x".repeat(200_000)}\n`;
    const signed = await writeCommit(work, { message, minute: 9, parents: [commits.renamed], headers });
    await work.git("update-ref", "refs/heads/signed", signed);
    const repository = await node.publish(work);
    const commitIds = [commits.first, "0".repeat(40), signed];
    const [first, ...rest] = await node.messages(method, { repository, commitIds });
    expect(first).toMatchObject({ commitId: signed, signer: "SIGNER_USER", author: { email: Buffer.from("author@example.com") } });
    expect(String(first.signature)).toBe(pgp);
    const text = await work.git("cat-file", "commit", signed);
    expect(Buffer.concat(rest.map(({ signedText }) => signedText)).toString("latin1")).toBe(`${text.replace(headers, "")}\n`);
    expect(rest.length).toBe(2);
  });

  test("errors", async () => {
    const { repository } = await history.get();
    for (const commitIds of [[], ["main"], ["a17a9f6"], ["0".repeat(64)]]) {
      expect(await node.failure(method, { repository, commitIds })).toMatchObject({ code: status.INVALID_ARGUMENT });
    }
  });
});
