/** Maximum bytes per message. */
const maxMessageBytes = 128 * 1024;

/** Splits `bytes` into chunks of at most `maxBytes`, by default 128 KiB. */
export function* splitBytes(bytes: Uint8Array, maxBytes = maxMessageBytes): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += maxBytes) yield bytes.subarray(at, at + maxBytes);
}
