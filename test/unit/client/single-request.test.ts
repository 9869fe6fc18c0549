import type { ServerDuplexStream } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { GitalyClient } from "../../../src/client/index.ts";
import { startRawServer } from "../../support/client/raw-grpc-server.ts";

test("a single message ends a request stream at once, for a server that responds only then, as Gitaly does", async () => {
  const CreateBundleFromRefList = (call: ServerDuplexStream<object, object>) =>
    call.resume().on("end", () => {
      call.write({ data: Buffer.from("bundle") });
      call.end();
    });
  await using server = await startRawServer({ "gitaly.RepositoryService": { CreateBundleFromRefList } });
  await using client = new GitalyClient({ addresses: server.address });
  const received: string[] = [];
  const repository = { storageName: "default", relativePath: "a.git" };
  for await (const { data } of client.repository.createBundleFromRefList({ repository })) received.push(String(data));
  expect(received).toEqual(["bundle"]);
});
