import { sized } from "../../support/project/soak.ts";
import { edit, type Mutant } from "../storage/mutants.ts";
import { testMutants } from "../storage/test-mutants.ts";
import { leaseMutants } from "./lease-mutants.ts";

const withoutOutbox: Mutant = {
  title: "a push has no entry in the hooks' outbox",
  theme: "everything",
  seed: 13,
  shows: /the hooks were not notified/,
  edits: [edit("../hooks/push-hooks.ts", "await repositories.outbox.put(entry, signal);", "")],
};

testMutants([...leaseMutants, withoutOutbox], { simulator: "cluster", count: 300, earlierSeeds: sized({ ci: 0, soak: 600 }) });
