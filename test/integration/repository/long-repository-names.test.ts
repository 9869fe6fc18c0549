import { expect, test } from "vitest";
import { startPagesNode } from "../../support/http/pages-node.ts";

test.each(["object store", "plain disk"] as const)(
  "on a node with %s, a name that .git would make too long is just not found",
  async (kind) => {
    await using node = await startPagesNode(kind);
    for (const name of ["x".repeat(253), `${"x".repeat(200)}/`.repeat(5) + "y".repeat(18)]) {
      const response = await fetch(`${node.url}/${name}/info/refs?service=git-upload-pack`);
      expect([response.status, await response.text()]).toEqual([404, expect.stringContaining("repository not found")]);
    }
  },
);
