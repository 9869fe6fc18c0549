import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { type ByteString, CodedError, decodeTextFile, errnoOf, normalizeText, toByteString } from "../../base/index.ts";
import { type KeyDirectories, KeyDirectory, type KeyDirectoryDeps, outputOf, verdictOf } from "./key-directory.ts";
import { openPgpKey } from "./openpgp-key.ts";
import { openKeyring, type Verify } from "./openpgp-keyring.ts";
import { namesKey, type SigningKey } from "./signing-key.ts";

export interface SignerOptions {
  /** The file of the key that signs. Default: none. */
  readonly signingKey?: string | undefined;
  /** The files of keys that signed earlier. Default: none. */
  readonly rotatedSigningKeys?: readonly string[] | undefined;
  /** The committer of commits that a caller wants signed. It is used only together with `committerEmail`. Default: the caller's user. */
  readonly committerName?: string | undefined;
  readonly committerEmail?: string | undefined;
}

/** Signs commits for the node and recognises the node's signatures. */
export interface Signer {
  readonly committer: { readonly name: ByteString; readonly email: ByteString } | undefined;
  /** The public part of the current key; undefined if the node has none. */
  readonly publicKey?: ByteString | undefined;
  /** The public parts of the current key and the rotated ones. */
  readonly knownKeys?: readonly ByteString[];
  /** Returns undefined if the node has no key. Errors: those of `SigningKey.sign`. */
  sign(text: Uint8Array, signal: AbortSignal): Promise<ByteString | undefined>;
  /** Whether the current key or a rotated one made `signature` for `text`. Errors: those of `sign`. */
  hasSigned(text: Uint8Array, signature: ByteString, signal: AbortSignal): Promise<boolean>;
  /** Prepares to verify signatures against the armored OpenPGP public keys of others. Errors: those of `sign`. */
  openKeyring(keys: readonly ByteString[], signal: AbortSignal): Promise<Verify>;
}

/** Reads the keys and tries the current one. `dir` is for private files. Errors: `bad_config`. */
export async function openSigner(
  options: SignerOptions & { readonly dir: string },
  deps: KeyDirectoryDeps,
  openSignal: AbortSignal,
): Promise<Signer> {
  const { signingKey, rotatedSigningKeys = [], committerName: name, committerEmail: email } = options;
  const keys: SigningKey[] = [];
  const add = async (path: string, setting: "git.signing_key" | "git.rotated_signing_keys") => {
    try {
      const content = keyIn(await readFile(path, { signal: openSignal }));
      const open = /^\s*-----BEGIN (?!PGP)/.test(content) ? openSshKey : openPgpKey;
      const directory = (use: string) => new KeyDirectory({ path: resolve(options.dir, `${use}-${keys.length}`) }, deps);
      const key = await open(content, { signing: directory("key"), checking: directory("check") }, openSignal);
      if (setting === "git.signing_key") await key.sign(Buffer.from("trial"), openSignal);
      keys.push(key);
      return key;
    } catch (error) {
      throw unusableKey(error, setting, path);
    }
  };
  const current = signingKey === undefined ? undefined : await add(signingKey, "git.signing_key");
  for (const path of rotatedSigningKeys) await add(path, "git.rotated_signing_keys");
  const verifying = new KeyDirectory({ path: resolve(options.dir, "verify") }, deps);
  return {
    openKeyring: (publicKeys, signal) => openKeyring(publicKeys, verifying, signal),
    committer: name?.trim() && email?.trim() ? { name: toByteString(name), email: toByteString(email) } : undefined,
    publicKey: current?.publicKey,
    knownKeys: keys.map((key) => key.publicKey),
    sign: async (text, signal) => await current?.sign(text, signal),
    hasSigned: async (text, signature, signal) => {
      for (const key of keys) if (await key.hasSigned(text, signature, signal)) return true;
      return false;
    },
  };
}

/** An armored key is text. Any other is a binary OpenPGP key, whose bytes must not change. */
function keyIn(file: Buffer): ByteString {
  const text = normalizeText(decodeTextFile(file));
  return /^\s*-----BEGIN /.test(text) ? toByteString(text) : file.toString("latin1");
}

function unusableKey(cause: unknown, key: string, path: string): CodedError {
  if (!(cause instanceof CodedError)) {
    return new CodedError("bad_config", "the signing key cannot be read", { key, path, problem: errnoOf(cause) }, { cause });
  }
  const fields = { key, path, ...cause.fields };
  return cause.fields["problem"] === "ENOENT"
    ? new CodedError("bad_config", "the signing key needs a program that is not installed", fields, { cause })
    : new CodedError("bad_config", "the signing key is not a usable OpenSSH or OpenPGP private key without a passphrase", fields, {
        cause,
      });
}

/** Opens an OpenSSH private key. Errors: those of `SigningKey.sign`. */
async function openSshKey(content: ByteString, { signing, checking }: KeyDirectories, openSignal: AbortSignal): Promise<SigningKey> {
  // ssh-keygen refuses a key without a trailing newline.
  const key = `${content.trim()}\n`;
  const publicKey = await signing.with({ key }, openSignal, (use) => outputOf(use, "ssh-keygen", ["-y", "-P", "", `-f${use.dir}/key`]));
  const [type, encoded = ""] = publicKey.split(/\s/);
  const ids = [Buffer.from(encoded, "base64")];
  const signers = `node ${type} ${encoded}\n`;
  return {
    publicKey: `${type} ${encoded}\n`,
    sign: (text, signal) =>
      signing.with({ key, "key.pub": publicKey }, signal, (use) =>
        outputOf(use, "ssh-keygen", ["-Ysign", "-ngit", `-f${use.dir}/key`], text),
      ),
    hasSigned: async (text, signature, signal) => {
      if (!namesKey(signature, ids)) return false;
      const verdict = await checking.with({ signers, signature }, signal, (use) =>
        verdictOf(use, "ssh-keygen", ["-Yverify", "-ngit", "-Inode", `-f${use.dir}/signers`, `-s${use.dir}/signature`], text),
      );
      return verdict !== undefined;
    },
  };
}
