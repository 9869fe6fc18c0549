import { expect, test } from "vitest";
import { bucketOf } from "../../../src/backup/go-cloud-url.ts";

test.each([
  ["gs://bucket/ignored?prefix=a/&access_id=me&private_key_path=/key", {}, "gs://bucket?anonymous=false"],
  ["gs://bucket?access_id=-", {}, "gs://bucket?anonymous=true"],
  ["gs://bucket?anonymous=1", {}, "gs://bucket?anonymous=true"],
  ["gs://bucket", { STORAGE_EMULATOR_HOST: "gcs:4443" }, "gs://bucket?endpoint=http://gcs:4443&anonymous=true"],
  ["azblob://box?storage_account=one&protocol=http&cdn=0", {}, "azblob://box?storage_account=one&protocol=http&localemu=false"],
  ["azblob://box?domain=azurite", { AZURE_STORAGE_IS_LOCAL_EMULATOR: "T" }, "azblob://box?domain=azurite&localemu=true"],
  ["azblob://box?localemu=f", { AZURE_STORAGE_IS_LOCAL_EMULATOR: "T" }, "azblob://box?localemu=false"],
])("%s with %j is %s", (url, env, expected) => {
  expect(decodeURIComponent(bucketOf(new URL(url), env).url.href)).toBe(expected);
});

test("the connection string has a second variable", () => {
  const { env } = bucketOf(new URL("azblob://box"), { AZURE_STORAGEBLOB_CONNECTIONSTRING: "text" });
  expect(env["AZURE_STORAGE_CONNECTION_STRING"]).toBe("text");
});

test.each([
  ["gs://bucket?universe_domain=example.test", {}, "unsupported parameter universe_domain"],
  ["gs://bucket?anonymous=yes", {}, "anonymous=true or anonymous=false"],
  ["azblob://box?region=a", {}, "unsupported parameter region"],
  ["azblob://box?cdn=true", {}, "cannot use a CDN"],
  ["azblob://box", { AZURE_STORAGE_IS_CDN: "1" }, "cannot use a CDN"],
])("%s with %j is refused", (url, env, reason) => {
  expect(() => bucketOf(new URL(url), env)).toThrow(reason);
});
