import { expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import { loadConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const load = (given: Parameters<typeof configInput>[0]) => loadConfig(configInput(given));
const problems = (given: Parameters<typeof configInput>[0]) => problemsOf(() => load(given));

const unbuilt: readonly [given: Parameters<typeof configInput>[0], where: string][] = [
  [{ toml: "[pack_objects_limiting]\nadaptive = true" }, "gitaly.toml:2 pack_objects_limiting.adaptive"],
  [{ toml: "[transactions]\nenabled = true" }, "gitaly.toml:2 transactions.enabled"],
  [{ toml: "raft.enabled = true" }, "gitaly.toml:1 raft.enabled"],
  [{ toml: 'config_command = "/x"' }, "gitaly.toml:1 config_command"],
];

test.each(unbuilt)("%j is refused as not built yet, never ignored", (given, where) => {
  expect(problems(given)).toEqual([
    expect.stringMatching(new RegExp(`^not_built_yet ${where.replaceAll(".", "\\.")}: .*(not built|cannot be set) yet`)),
  ]);
  expect(() => load(given)).toThrow(expect.objectContaining({ code: "not_built_yet" }));
});

test("beside a bad key, what is not built is still listed, and the code is bad_config", () => {
  const given = { toml: "nonsense = 1\n[gitlab]\nurl = 'x'" };
  expect(problems(given)).toHaveLength(2);
  try {
    load(given);
    expect.unreachable();
  } catch (error) {
    expect(CodedError.is(error, "bad_config")).toBe(true);
  }
});
