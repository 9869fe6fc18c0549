import { test } from "vitest";
import { importInterrupted } from "../support/cli/interrupted-import.ts";
import { sized } from "../support/project/soak.ts";

const size = sized({ ci: { small: 40, bigMiB: 10, checked: 5 }, soak: { small: 100, bigMiB: 50, checked: 20 } });

test(`${size.small} small repositories and one of ${size.bigMiB} MiB arrive whole although the import is stopped twice`, {
  timeout: 900_000,
}, async () => {
  await importInterrupted(size);
});
