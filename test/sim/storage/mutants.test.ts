import { sized } from "../../support/project/soak.ts";
import { mutants } from "./mutants.ts";
import { testMutants } from "./test-mutants.ts";

testMutants(mutants, { count: 10_000, earlierSeeds: sized({ ci: 0, soak: 600 }) });
