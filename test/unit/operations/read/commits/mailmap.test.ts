import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Mailmap } from "../../../../../src/operations/read/commits/mailmap.ts";
import { TempRepo } from "../../../../support/git/temp-repo.ts";

const mailmap = `# comment <c@x>
Proper <one@x>
<new@x> <two@x>
Both <both@x> <three@x>
By Name <name@x> Old Name <four@x>
By Address <address@x> <four@x>
Case <case@x> odd NAME <FIVE@x>
  Dali\u00e0  <six@x>
no address
Later <one@x>
<> <seven@x>
`;

test("people get the names and addresses that git gives them", async () => {
  await using work = await TempRepo.create();
  await writeFile(join(work.dir, ".mailmap"), mailmap);
  const parsed = new Mailmap(Buffer.from(mailmap).toString("latin1"));
  for (const address of ["one@x", "ONE@X", "two@x", "three@x", "four@x", "five@x", "six@x", "seven@x", "none@x"]) {
    for (const name of ["Somebody", "old name", "Odd Name"]) {
      const identity = parsed.rewrite({ name, email: address });
      expect(`${identity.name} <${identity.email}>`).toBe(await work.git("check-mailmap", `${name} <${address}>`));
    }
  }
});
