import type { ByteString } from "../../base/index.ts";
import { readOutput } from "../processes/read-output.ts";
import { type KeyDirectory, outputOf, programFailed, verdictOf } from "./key-directory.ts";
import { flagsOf } from "./openpgp-key.ts";
import { readSignatureClaims } from "./openpgp-signature.ts";

/** Whether a key of a keyring made a signature. `fingerprint` is that of the key or subkey, in upper-case hex. */
type Verification =
  | { readonly status: "verified"; readonly fingerprint: string }
  | { readonly status: "unverified" | "revoked" | "expired" };

/** Verifies a detached OpenPGP signature. Errors: those of `SigningKey.sign`. */
export type Verify = (text: Uint8Array, signature: ByteString, signal: AbortSignal) => Promise<Verification>;

const unverified: Verification = { status: "unverified" };

/** Reads armored public keys, and skips those that are malformed. Errors: those of `SigningKey.sign`. */
export async function openKeyring(keys: readonly ByteString[], directory: KeyDirectory, openSignal: AbortSignal): Promise<Verify> {
  const files = Object.fromEntries(keys.map((key, index) => [`${index}.asc`, key]));
  const keyring = await directory.with(files, openSignal, async (use) => {
    await verdictOf(use, "gpg", flagsOf(use, "--import", ...Object.keys(files).map((name) => `${use.dir}/${name}`)), new Uint8Array());
    return await outputOf(use, "gpg", flagsOf(use, "--export"));
  });
  return async (text, signature, signal) => {
    // A message with a signature inside would be verified instead of the text.
    if (keyring === "" || !readSignatureClaims(signature)) return unverified;
    return await directory.with({ "pubring.gpg": keyring, signature }, signal, async (use) => {
      const flags = flagsOf(use, "--status-fd=1", "--verify", `${use.dir}/signature`, "-");
      const { text: statusLines, exit } = await readOutput(use.gate, { command: "gpg", flags }, text, use.signal);
      if (exit.code === undefined) throw programFailed("gpg", exit);
      return verificationOf(statusLines, exit.code);
    });
  };
}

function verificationOf(statusLines: ByteString, exitCode: number): Verification {
  const result = /^\[GNUPG:\] (GOODSIG|BADSIG|ERRSIG|EXPSIG|EXPKEYSIG|REVKEYSIG) /m.exec(statusLines)?.[1];
  const fingerprint = /^\[GNUPG:\] VALIDSIG ([0-9A-F]+) /m.exec(statusLines)?.[1];
  if (fingerprint === undefined || /^\[GNUPG:\] PLAINTEXT /m.test(statusLines)) return unverified;
  if (result === "REVKEYSIG") return { status: "revoked" };
  if (result === "EXPKEYSIG") return { status: "expired" };
  return result === "GOODSIG" && exitCode === 0 ? { status: "verified", fingerprint } : unverified;
}
