import { expect, test } from "vitest";
import { certificateExpiry } from "../../../src/network/index.ts";
import { createCertificate } from "../../support/network/certificates.ts";

const at = (text: string) => Date.parse(text);
const valid = (from: string, to: string) => createCertificate({ from: new Date(from), to: new Date(to) }).certificate;
const year = valid("2026-01-01", "2027-01-01");
const week = valid("2026-01-01", "2026-01-09");

test.each([
  ["a year's certificate 15 days before its end", year, "2026-12-17", false, "expires on 2027-01-01, in 15 days"],
  ["a year's certificate 13 days before its end", year, "2026-12-19", true, "expires on 2027-01-01, in 13 days"],
  ["a week's certificate on its fifth day", week, "2026-01-06", false, "expires on 2026-01-09, in 3 days"],
  ["a week's certificate on its last day but one", week, "2026-01-07T12:00:00Z", true, "expires on 2026-01-09, in 1 day"],
  ["a certificate after its end", week, "2026-01-10", true, "expired on 2026-01-09"],
  ["a certificate with an authority that ends earlier", year + week, "2026-01-08", true, "expires on 2026-01-09, in 1 day"],
])("%s", (_what, certificate, now, expiresSoon, text) => {
  expect(certificateExpiry(certificate, at(now))).toMatchObject({ expiresSoon, text });
});
