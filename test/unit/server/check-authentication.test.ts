import { expect, test } from "vitest";
import { loadConfig } from "../../../src/config/index.ts";
import { checkAuthentication } from "../../../src/server/check-authentication.ts";
import { configInput } from "../../support/config/config-input.ts";

const transitioning = 'auth = { token = "t", transitioning = true }';
const tls = 'tls.certificate_path = "c"\ntls.key_path = "k"';

test.each([
  ["", /^$/],
  ['listen_addr = ":1"\nhttp_addr = ":2"\nauth.token = "t"', /^$/],
  [`listen_addr = "0.0.0.0:1"\n${transitioning}`, /^FAIL auth.transitioning admits anyone to gRPC on 0.0.0.0:1; .*auth.second_token/],
  [`http_addr = "[::]:2"\n${transitioning}`, /^FAIL auth.transitioning admits anyone to HTTP on \[::\]:2;/],
  [
    `tls_listen_addr = "10.0.0.1:3"\nhttps_addr = "10.0.0.1:4"\n${tls}\n${transitioning}`,
    /^FAIL .* TLS on 10.0.0.1:3, HTTPS on 10.0.0.1:4;/,
  ],
  [transitioning, /^note auth.token is not enforced/],
  [`tls_listen_addr = ":3"\n${tls}\ntls.client_ca_path = "a"\n${transitioning}`, /^note auth.token is not enforced[^|]*$/],
  [`http_addr = ":2"\nhttp.auth = "token"\n${transitioning}`, /^note auth.token is not enforced[^|]*$/],
  [`http_addr = "0.0.0.0:2"\nhttp.auth = "none"\n${transitioning}`, /^note .* --insecure admits anyone to HTTP on 0.0.0.0:2$/],
  ['listen_addr = "0.0.0.0:1"\nauth.transitioning = true', /^note --insecure admits anyone to gRPC on 0.0.0.0:1$/],
  ['cluster.gossip_addr = "0.0.0.0:5"', /^note --insecure admits anyone to gossip on 0.0.0.0:5$/],
  ['auth = { token = "t", second_token = "u" }', /^note token rotation in progress/],
  ['gitlab = { url = "http://h", secret = "s", second_secret_file = "f" }', /^note rotation of GitLab's secret in progress/],
])("with --insecure and %j the check is %s", (toml, expected) => {
  const checks = checkAuthentication(loadConfig(configInput({ toml, flags: { insecure: true } })));
  expect(checks.map(({ ok, note, message }) => `${ok ? (note ? "note" : "ok") : "FAIL"} ${message}`).join()).toMatch(expected);
});
