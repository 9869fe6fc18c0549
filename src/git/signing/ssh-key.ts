import type { ByteString } from "../../base/index.ts";
import { type KeyDirectories, outputOf, verdictOf } from "./key-directory.ts";
import { namesKey, type SigningKey } from "./signing-key.ts";

/** Opens an OpenSSH private key. Errors: those of `SigningKey.sign`. */
export async function openSshKey(content: ByteString, { signing, checking }: KeyDirectories, openSignal: AbortSignal): Promise<SigningKey> {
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
