import { beforeEach, expect, test } from "vitest";
import { type Clock, systemClock } from "../../../src/base/index.ts";
import { loadConfig } from "../../../src/config/index.ts";
import { NodeTls, type TlsOptions } from "../../../src/network/index.ts";
import { createMetrics, type Logger, silentLogger } from "../../../src/observability/index.ts";
import { checkTls, expectedTlsHosts } from "../../../src/server/checks/check-tls.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { noJitter } from "../../support/base/sim-random.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { configInput } from "../../support/config/config-input.ts";
import { createCertificate } from "../../support/network/certificates.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";

let files: TlsFiles;
beforeEach(async () => {
  const dir = await tempDir();
  files = await TlsFiles.create(dir.path);
  return () => dir[Symbol.asyncDispose]();
});

const inDays = (days: number) => new Date(Date.now() + days * 24 * 3_600_000);

test("the log asks for a new certificate once a day, and a metric has the time of its end", async () => {
  const to = inDays(10);
  await files.replace(files.issue({ to }));
  const warnings: unknown[] = [];
  const logger: Logger = { ...silentLogger, warn: (_, fields) => void warnings.push(fields) };
  let elapsedMs = 0;
  const clock: Clock = { ...systemClock, monotonic: () => elapsedMs };
  const metrics = createMetrics();
  const tls = await NodeTls.open(files.options, { clock, random: noJitter, logger, metrics });
  expect(await metrics.expose()).toContain(`gitaly_tls_certificate_end_seconds ${Math.floor(to.getTime() / 1000)}`);
  await tls.task?.runOnce();
  expect(warnings).toEqual([{ certificate: expect.stringMatching(/, in 9 days$/), path: files.options.certificatePath }]);
  elapsedMs = 24 * 3_600_000;
  await tls.task?.runOnce();
  expect(warnings).toHaveLength(2);
});

test.each<[string, (options: TlsOptions) => Promise<Partial<TlsOptions>>, RegExp]>([
  ["a missing file", async () => ({ keyPath: "/none" }), /^tls\.key_path: the file cannot be read$/],
  [
    "another key",
    async () => ({ keyPath: await files.write("other", files.issue().key) }),
    /^tls\.certificate_path: the file cannot be used$/,
  ],
  ["an empty list of authorities", async () => ({ caPath: await files.write("none", "") }), /^tls\.ca_path: the file cannot be used$/],
])("a node with %s does not start", async (_what, change, message) => {
  const deps = { clock: new SimClock(), random: noJitter, logger: silentLogger, metrics: createMetrics() };
  const options = { ...files.options, ...(await change(files.options)) };
  expect(await failureOf(NodeTls.open(options, deps))).toMatchObject({ code: "bad_config", message: expect.stringMatching(message) });
});

const checked = (advertiseHost: string) => {
  const { certificatePath = "", keyPath = "" } = files.options;
  const env = { GITALY_TLS_CERTIFICATE_PATH: certificatePath, GITALY_TLS_KEY_PATH: keyPath, GITALY_HTTPS_ADDR: "127.0.0.1:0" };
  const config = loadConfig(configInput({ env: { ...env, GITALY_ADVERTISE_HOST: advertiseHost } }));
  return checkTls(config, expectedTlsHosts(config), Date.now());
};

test("a check says when the certificate ends, and fails if it has ended or is for another name", async () => {
  await files.replace(files.issue({ to: inDays(5.5) }));
  const message = expect.stringMatching(/is for 127\.0\.0\.1, localhost and expires on .*, in 5 days; it is time for a new one$/);
  expect(await checked("localhost")).toEqual({ message, note: true });
  expect((await failureOf(checked("git.example.com"))).message).toContain("clients are sent to git.example.com");
  await files.replace(files.issue({ to: inDays(-1) }));
  expect((await failureOf(checked("localhost"))).message).toContain("expired on");
});

test("a check fails for a certificate that is not valid yet, or whose intermediate has expired", async () => {
  await files.replace(files.issue({ from: inDays(1) }));
  expect((await failureOf(checked("localhost"))).message).toContain("is not valid before");
  const { certificate, ...rest } = files.issue();
  await files.replace({ ...rest, certificate: `${certificate}\n${files.issue({ to: inDays(-1) }).certificate}` });
  expect((await failureOf(checked("localhost"))).message).toContain("expired on");
});

test("a file of CAs needs one that is valid, and the node's own issuer must be", async () => {
  const expired = createCertificate({ subject: "expired", to: inDays(-1) });
  const ending = createCertificate({ subject: "ending", to: inDays(3) });
  const withCas = async (key: string, ...cas: readonly { certificate: string }[]) => {
    const path = await files.write("cas.crt", cas.map(({ certificate }) => certificate).join("\n"));
    return await checkTls({ tls: { ...files.options, [key]: path } }, [], Date.now());
  };
  for (const key of ["caPath", "clientCaPath"]) {
    await expect(withCas(key, expired)).rejects.toThrow(/^the CA in .*cas.crt expired on/);
    expect(await withCas(key, expired, files.authority)).toMatchObject({ note: false });
    expect(await withCas(key, expired, ending)).toMatchObject({ note: true, message: expect.stringMatching(/the CA in .* expires on/) });
  }
  await files.replace(createCertificate({ issuer: expired }));
  await expect(withCas("caPath", expired, files.authority)).rejects.toThrow("expired on");
});
