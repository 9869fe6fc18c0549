import { sized } from "../../support/project/soak.ts";
import { testMutants } from "../storage/test-mutants.ts";
import { leaseMutants } from "./lease-mutants.ts";
import { notificationMutants } from "./notification-mutants.ts";

testMutants([...leaseMutants, ...notificationMutants], { simulator: "cluster", count: 300, earlierSeeds: sized({ ci: 0, soak: 600 }) });
