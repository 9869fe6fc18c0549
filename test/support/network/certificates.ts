import { generateKeyPairSync, type KeyObject, randomBytes, sign } from "node:crypto";
import { isIPv4 } from "node:net";

/** A certificate with its key, both in PEM. */
export interface TestCertificate {
  readonly certificate: string;
  readonly key: string;
  readonly signer: { readonly name: Uint8Array; readonly key: KeyObject };
}

interface Wanted {
  /** Two certificates with the same name in one list of trusted ones would be confused. */
  readonly subject?: string;
  /** Host names and IPv4 addresses. */
  readonly hosts?: readonly string[];
  /** Who signs it; by default the certificate's own key. */
  readonly issuer?: TestCertificate;
  readonly from?: Date;
  readonly to?: Date;
}

const ecdsaWithSha256 = sequence(id("2a8648ce3d040302"));

/** Creates a certificate, valid until 2049 unless told otherwise. Node can sign certificates but not create them. */
export function createCertificate(wanted: Wanted = {}): TestCertificate {
  const { subject = "a test's server", hosts = ["127.0.0.1"], issuer, from = new Date("2020-01-01"), to = new Date("2049-12-31") } = wanted;
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const name = sequence(der(0x31, sequence(id("550403"), der(0x0c, subject))));
  const signer = issuer?.signer ?? { name, key: privateKey };
  const names = hosts.map((host) => (isIPv4(host) ? der(0x87, Buffer.from(host.split(".").map(Number))) : der(0x82, host)));
  const subjectAltName = sequence(id("551d11"), der(0x04, sequence(...names)));
  // Only certificates that signed themselves may sign others.
  const basicConstraints = sequence(id("551d13"), der(0x04, sequence(...(issuer ? [] : [der(0x01, Buffer.of(0xff))]))));
  const body = sequence(
    der(0xa0, der(0x02, Buffer.of(2))),
    der(0x02, Buffer.concat([Buffer.of(1), randomBytes(8)])),
    ecdsaWithSha256,
    signer.name,
    sequence(time(from), time(to)),
    name,
    publicKey.export({ type: "spki", format: "der" }),
    der(0xa3, sequence(subjectAltName, basicConstraints)),
  );
  const signed = sequence(body, ecdsaWithSha256, der(0x03, Buffer.of(0), sign("sha256", body, signer.key)));
  return {
    certificate: `-----BEGIN CERTIFICATE-----\n${signed.toString("base64").replace(/.{64}(?=.)/g, "$&\n")}\n-----END CERTIFICATE-----\n`,
    key: privateKey.export({ type: "pkcs8", format: "pem" }).toString(),
    signer: { name, key: privateKey },
  };
}

function der(tag: number, ...parts: (Uint8Array | string)[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const head = body.length < 0x80 ? [tag, body.length] : [tag, 0x82, body.length >> 8, body.length & 0xff];
  return Buffer.concat([Buffer.from(head), body]);
}

function sequence(...parts: Uint8Array[]): Buffer {
  return der(0x30, ...parts);
}

function id(hex: string): Buffer {
  return der(0x06, Buffer.from(hex, "hex"));
}

function time(date: Date): Buffer {
  return der(0x17, `${date.toISOString().slice(2, 19).replaceAll(/\D/g, "")}Z`);
}
