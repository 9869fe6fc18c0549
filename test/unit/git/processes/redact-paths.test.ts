import { expect, test } from "vitest";
import { withoutLocalPaths } from "../../../../src/git/processes/redact-paths.ts";

const directories = { gitDir: "/data/cache/snapshots/1", objectDir: "/data/my cache/é/objects", alternates: ["/data/my cache"] };

test.each([
  ["unable to create '/data/cache/snapshots/1/x.lock': File exists", "unable to create '[path]': File exists"],
  ["object 12ab (stored in /var/lib/x/pack-1.pack) is corrupt", "object 12ab (stored in [path]) is corrupt"],
  ["cannot open /data/my cache/\xc3\xa9/objects/pack/a.idx", "cannot open [path]"],
  ["a /data/my cache/other b", "a [path] b"],
  ["cannot open '/srv/a b/c d': x 'y'", "cannot open '[path]': x 'y'"],
  ["TMPDIR=/tmp/x is full", "TMPDIR=[path] is full"],
])("clients get %j without paths of the server", (text, expected) => {
  expect(withoutLocalPaths(text, directories)).toBe(expected);
});

test.each([
  "ambiguous deepen-not: deepen-not refs/heads/main",
  "object 12ab: hasDotgit: contains '.git'",
  "disallowed submodule path: ../../x",
  "n/a, 1/2",
])("names of refs and paths inside trees stay: %s", (text) => {
  expect(withoutLocalPaths(text, directories)).toBe(text);
});
