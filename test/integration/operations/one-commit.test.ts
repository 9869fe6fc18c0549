import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

test("gRPC, the JSON API and the pages show a commit's first line as its subject, and its author after the mailmap", async () => {
  await using nodes = await ServerFixture.open();
  await using work = await TempRepo.create();
  const { server } = await nodes.start("a");
  await server.whenReady(neverAborted);
  await using client = new GitalyClient({ addresses: `grpc://${server.info.grpc}` });
  const repository = { storageName: "default", relativePath: "a.git" };
  const url = `http://${server.info.http}/a.git`;
  await client.repository.createRepository({ repository });
  const oid = await work.commit(".mailmap", "Proper Name <author@example.com>\n", "First line\nsecond line\n\nBody");
  await work.git("push", url, "main");
  const get = (path: string) => fetch(`${url}/-/${path}`);

  const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from(oid) });
  expect([`${commit?.subject}`, `${commit?.author?.name}`]).toEqual(["First line", "Proper Name"]);
  const expected = { subject: "First line", author: { name: "Proper Name" } };
  expect(await (await get(`api/commit/${oid}`)).json()).toMatchObject(expected);
  expect(await (await get("api/commits/main")).json()).toMatchObject([expected]);
  for (const page of [`commit/${oid}`, "commits/main", "tree/main"]) {
    const html = await (await get(page)).text();
    expect(html, page).toContain(">First line<");
    expect(html, page).not.toContain("A U Thor");
  }
});
