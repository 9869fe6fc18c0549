import type { ByteString } from "../../base/index.ts";
import { agentFlags, gpgFlags } from "../processes/command-table.ts";
import { type KeyDirectories, type KeyUse, outputOf, programFailed, verdictOf } from "./key-directory.ts";
import { namesKey, type SigningKey } from "./signing-key.ts";

/** Opens an OpenPGP secret key, binary or armored. Errors: those of `SigningKey.sign`. */
export async function openPgpKey(key: ByteString, { signing, checking }: KeyDirectories, openSignal: AbortSignal): Promise<SigningKey> {
  const withKey = <T>(signal: AbortSignal, work: (use: KeyUse) => Promise<T>) =>
    signing.with({}, signal, async (use) => {
      await using _agent = await startAgent(use);
      await outputOf(use, "gpg", flagsOf(use, "--import"), Buffer.from(key, "latin1"));
      return await work(use);
    });
  const { publicKey, armored, listing } = await withKey(openSignal, async (use) => ({
    publicKey: await outputOf(use, "gpg", flagsOf(use, "--export")),
    armored: await outputOf(use, "gpg", flagsOf(use, "--armor", "--export")),
    listing: await outputOf(use, "gpg", flagsOf(use, "--with-colons", "--list-keys")),
  }));
  const ids = Array.from(listing.matchAll(/^[ps]ub:(?:[^:]*:){3}([0-9A-F]{16}):/gm), ([, id = ""]) => Buffer.from(id, "hex"));
  return {
    publicKey: armored,
    sign: (text, signal) => withKey(signal, (use) => outputOf(use, "gpg", flagsOf(use, "--armor", "--detach-sign"), text)),
    hasSigned: async (text, signature, signal) => {
      if (!namesKey(signature, ids)) return false;
      const verdict = await checking.with({ "pubring.gpg": publicKey, signature }, signal, (use) =>
        verdictOf(use, "gpg", flagsOf(use, "--status-fd=1", "--verify", `${use.dir}/signature`, "-"), text),
      );
      return verdict?.includes("\n[GNUPG:] GOODSIG ") ?? false;
    },
  };
}

/** The flags for gpg in the directory of a use. */
export function flagsOf({ dir }: KeyUse, ...flags: ByteString[]): ByteString[] {
  return [`--homedir=${dir}`, ...gpgFlags, ...flags];
}

/** Gpg needs an agent for secret keys. An agent that gpg starts itself would outlive the node. */
async function startAgent({ dir, gate, signal }: KeyUse): Promise<AsyncDisposable> {
  const agent = await gate.start({ command: "gpg-agent", flags: [`--homedir=${dir}`, ...agentFlags] }, signal);
  try {
    for await (const _ready of agent.stdout.iterator({ destroyOnReturn: false })) return agent;
    signal.throwIfAborted();
    throw programFailed("gpg-agent", await agent.exited);
  } catch (error) {
    await agent[Symbol.asyncDispose]();
    throw error;
  }
}
