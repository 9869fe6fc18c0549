import { expect, test } from "vitest";
import { checkGitConfigOptions } from "../../../../../src/grpc/services/smart-http/git-config-options.ts";

test("options that only tune speed are accepted", () => {
  expect(() => checkGitConfigOptions(["pack.threads=4", "uploadpack.allowFilter=true", "core.compression=0"])).not.toThrow();
});

test.each([
  "core.sshCommand=touch /tmp/pwn",
  "uploadpack.packObjectsHook=x",
  "receive.maxInputSize=1k",
  "transfer.fsckObjects=false",
  "alias.x=!y",
])("%j is refused, and the error names its key", (option) => {
  const key = option.slice(0, option.indexOf("=")).toLowerCase();
  expect(() => checkGitConfigOptions([option])).toThrow(
    expect.objectContaining({ code: "invalid_argument", message: expect.stringContaining(key) }),
  );
});

test("GitLab may limit pushes, and ask for all refs", () => {
  expect(checkGitConfigOptions(["receive.maxInputSize=1048576", "transfer.hideRefs=!refs"])).toEqual({
    maxPackBytes: 1048576,
    hideRefs: ["!refs"],
  });
  expect(checkGitConfigOptions(["receive.maxInputSize=0"])).toEqual({});
  expect(checkGitConfigOptions(["uploadpack.allowAnySHA1InWant=true"])).toEqual({});
  expect(checkGitConfigOptions(["uploadpack.allowAnySHA1InWant=false"])).toEqual({ onlyListed: true });
});

test.each(["", "=x", "pack.threads", "x".repeat(2000)])("%j is not an option", (option) => {
  expect(() => checkGitConfigOptions([option])).toThrow(expect.objectContaining({ code: "invalid_argument" }));
});

test("the error quotes a key without characters that could break a log or a terminal", () => {
  expect(() => checkGitConfigOptions(["\x1b[31m\n=1"])).toThrow("git_config_options: ??31m? is not supported here");
});
