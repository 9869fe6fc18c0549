import type { ByteString } from "../../base/index.ts";

/** What an OpenPGP signature says about itself. Nothing of it is verified. */
export interface SignatureClaims {
  /** The fingerprint of the signing key, or else its id, in upper-case hex. "" if the signature names neither. */
  readonly issuer: string;
  readonly createdSeconds: number | undefined;
}

const signatureTag = 2;
const subpacketTypes = { created: 2, keyId: 16, fingerprint: 33 };

/** Reads the first packet of an armored signature of version 4 or 6 (RFC 9580, section 5.2.3). Undefined if it is none. */
export function readSignatureClaims(armored: ByteString): SignatureClaims | undefined {
  const base64 = armored.split("\n").filter((line) => /^[A-Za-z0-9+/]+=*\s*$/.test(line));
  try {
    const body = signatureBody(Buffer.from(base64.join(""), "base64"));
    if (!body || (body[0] !== 4 && body[0] !== 6)) return undefined;
    const width = body[0] === 4 ? 2 : 4;
    const hashedEnd = 4 + width + body.readUIntBE(4, width);
    const hashed = subpackets(body.subarray(4 + width, hashedEnd));
    const unhashed = subpackets(body.subarray(hashedEnd + width, hashedEnd + width + body.readUIntBE(hashedEnd, width)));
    const find = (type: number) => hashed.get(type) ?? unhashed.get(type);
    // The key's version precedes its fingerprint.
    const issuer = find(subpacketTypes.fingerprint)?.subarray(1, 33) ?? find(subpacketTypes.keyId)?.subarray(0, 8);
    return { issuer: issuer?.toString("hex").toUpperCase() ?? "", createdSeconds: hashed.get(subpacketTypes.created)?.readUInt32BE() };
  } catch (error) {
    // A length points beyond the packet.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Skips the header of a packet, which has one of two formats. */
function signatureBody(packet: Buffer): Buffer | undefined {
  const first = packet.readUInt8();
  if (first === (0xc0 | signatureTag)) return packet.subarray(readLength(packet, 1).end);
  return first >> 2 === (0x20 | signatureTag) ? packet.subarray([2, 3, 5, 1][first & 3]) : undefined;
}

function subpackets(area: Buffer): ReadonlyMap<number, Buffer> {
  const found = new Map<number, Buffer>();
  for (let at = 0; at < area.length; ) {
    const { length, end } = readLength(area, at);
    // The highest bit only marks a subpacket as critical.
    found.set(area.readUInt8(end) & 0x7f, area.subarray(end + 1, end + length));
    at = end + length;
  }
  return found;
}

function readLength(bytes: Buffer, at: number): { readonly length: number; readonly end: number } {
  const first = bytes.readUInt8(at);
  if (first < 192) return { length: first, end: at + 1 };
  if (first < 255) return { length: ((first - 192) << 8) + bytes.readUInt8(at + 1) + 192, end: at + 2 };
  return { length: bytes.readUInt32BE(at + 1), end: at + 5 };
}
