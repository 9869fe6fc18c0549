import { expect, test } from "vitest";
import { systemClock } from "../../../src/base/index.ts";
import { bypassesProxy, proxyOf } from "../../../src/objectstore/common/store-proxy.ts";
import { createS3Agents } from "../../../src/objectstore/s3/agents.ts";
import { silentLogger } from "../../../src/observability/index.ts";

test.each<[string, string, boolean]>([
  ["", "localhost", true],
  ["", "127.0.0.2", true],
  ["", "::1", true],
  ["", "s3.example", false],
  ["*", "s3.example", true],
  ["other, S3.example", "bucket.s3.example", true],
  [".example", "s3.example", true],
  ["*.example", "s3.example", true],
  ["3.example", "s3.example", false],
  ["s3.example:443", "s3.example", true],
  ["s3.example:9000", "s3.example", false],
  ["10.0.0.0/8", "10.1.2.3", true],
  ["10.0.0.0/8,1.2.3,/", "11.1.2.3", false],
  ["10.1.2.3", "10.1.2.3", true],
  ["fd00::/8", "fd00::7", true],
  ["[fd00::7]:443", "fd00::7", true],
])("with NO_PROXY=%s, whether %s bypasses the proxy is %s", (NO_PROXY, host, expected) => {
  expect(bypassesProxy({ host, port: 443 }, { NO_PROXY })).toBe(expected);
});

test("each scheme has its own variable, lower case wins, and a proxy without a scheme speaks plain HTTP", () => {
  const env = { https_proxy: "proxy.example:3128", HTTPS_PROXY: "https://other.example" };
  expect([proxyOf("https", env)?.href, proxyOf("http", env)]).toEqual(["http://proxy.example:3128/", undefined]);
});

test("a SOCKS proxy is refused, without its password", () => {
  expect(() => proxyOf("https", { HTTPS_PROXY: "socks5://user:secret@proxy" })).toThrow(
    /^HTTPS_PROXY is not an http:\/\/ or https:\/\/ URL$/,
  );
});

test("the S3 client connects directly if the variable names a SOCKS proxy, as earlier releases did", async () => {
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
  const { httpsAgent } = await createS3Agents(undefined, { https_proxy: "socks5h://proxy" }, { logger, clock: systemClock });
  expect(Object.hasOwn(httpsAgent, "addRequest")).toBe(false);
  expect(warnings).toEqual(["the S3 client ignores a proxy variable"]);
});
