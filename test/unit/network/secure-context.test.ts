import { expect, test } from "vitest";
import { secureContextOf } from "../../../src/network/index.ts";
import { createCertificate } from "../../support/network/certificates.ts";

test("clients with the same certificates share a context, whatever name they expect", () => {
  const { certificate: ca } = createCertificate();
  const context = secureContextOf({ ca });
  expect(secureContextOf({ ca, servername: "n1" })).toBe(context);
  expect(secureContextOf({ ca: createCertificate().certificate })).not.toBe(context);
});

test("only the newest contexts are kept", () => {
  const { certificate: ca } = createCertificate();
  const context = secureContextOf({ ca });
  for (let more = 1; more < 8; more++) secureContextOf({ ca: ca + "\n".repeat(more) });
  expect(secureContextOf({ ca })).toBe(context);
  secureContextOf({ ca: ca + "\n".repeat(8) });
  expect(secureContextOf({ ca })).not.toBe(context);
});
