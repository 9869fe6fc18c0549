import { expect, test } from "vitest";
import { loadConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const load = (given: Parameters<typeof configInput>[0]) => loadConfig(configInput(given));
const problems = (given: Parameters<typeof configInput>[0]) => problemsOf(() => load(given));

test("several processes cannot share the URL of redirects, but may share one where nobody is redirected", () => {
  const toml = 'processes = 2\nadvertise_http = "https://git.example"\n';
  expect(problems({ toml })).toEqual([expect.stringMatching(/^bad_config gitaly.toml:2 advertise_http: .*advertise_host/)]);
  expect(problems({ toml: `${toml}[routing]\nhttp = "relay"` })).toEqual([]);
  expect(problems({ toml: toml.replace("2", "1") })).toEqual([]);
});
