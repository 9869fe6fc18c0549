import { expect, test } from "vitest";
import { loadConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const load = (toml: string) => loadConfig(configInput({ toml })).tracing;

test("traces are off without an endpoint, and whole unless a ratio is given", () => {
  expect(load("")).toBeUndefined();
  expect(load("[tracing]\nsample_ratio = 0.5")).toBeUndefined();
  expect(load('[tracing]\nendpoint = "http://t:4318/"')).toEqual({ endpoint: "http://t:4318", sampleRatio: 1 });
  expect(load('[tracing]\nendpoint = "http://t"\nsample_ratio = 0.25')).toEqual({ endpoint: "http://t", sampleRatio: 0.25 });
});

test("an endpoint with a password and a ratio above 1 are refused", () => {
  expect(problemsOf(() => load('[tracing]\nendpoint = "http://a:b@t"'))).toHaveLength(1);
  expect(problemsOf(() => load("[tracing]\nsample_ratio = 2"))).toHaveLength(1);
});
