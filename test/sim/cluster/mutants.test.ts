import { sized } from "../../support/soak.ts";
import { testMutants } from "../storage/test-mutants.ts";
import { leaseMutants } from "./lease-mutants.ts";

testMutants(leaseMutants, { simulator: "cluster", count: 300, fromStart: sized({ ci: false, soak: true }) });
