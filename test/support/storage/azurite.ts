import { randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { BlobServiceClient, StorageSharedKeyCredential } from "@azure/storage-blob";
import { packageRoot } from "../../../src/base/index.ts";
import { reservePort } from "../network/reserved-port.ts";
import { startServerProcess } from "../server/server-process.ts";

const dir = join("node_modules", ".cache", "gitaly-gossip", "azurite");
const program = join(packageRoot, dir, "node_modules", ".bin", "azurite-blob");

/** The reason why Azurite cannot run on this machine; undefined if it can. */
export const azuriteMissing: string | undefined = existsSync(program)
  ? undefined
  : `Azurite is not installed; run .ci/azurite "$PWD/${dir}"`;

/** A running emulator of Azure Blob Storage with one account. Disposing it kills the server, which has its data in memory. */
export interface Azurite extends AsyncDisposable {
  readonly account: string;
  readonly key: string;
  /** Host and port. */
  readonly domain: string;
  /** A client with all permissions. */
  readonly client: BlobServiceClient;
  /** Creates an empty container. Returns a store URL in it, with credentials. */
  createBucket(): Promise<string>;
}

/** With `tls`, which names PEM files, it serves HTTPS and also accepts bearer tokens, without verifying their signature. */
export async function startAzurite(tls?: { readonly certificate: string; readonly key: string }): Promise<Azurite> {
  const port = await reservePort();
  const [account, key, domain] = ["gitalytest", randomBytes(64).toString("base64"), `127.0.0.1:${port}`];
  const protocol = tls ? "https" : "http";
  const flags = [
    ["--blobHost", "127.0.0.1", "--blobPort", `${port}`, "--blobKeepAliveTimeout", "300"],
    ["--disableTelemetry", "--inMemoryPersistence", "--silent"],
    // The SDK's API version is newer than this Azurite.
    ["--skipApiVersionCheck"],
    tls ? ["--oauth", "basic", "--cert", tls.certificate, "--key", tls.key] : [],
  ].flat();
  const isListening = async () => {
    const socket = connect(port, "127.0.0.1");
    await once(socket, "connect").finally(() => socket.destroy());
  };
  const server = await startServerProcess([process.execPath, program, ...flags], { AZURITE_ACCOUNTS: `${account}:${key}` }, isListening);
  // The SDK passes this option on to its pipeline, but its types omit it.
  const options: object = tls ? { tlsOptions: { ca: readFileSync(tls.certificate) } } : {};
  const client = new BlobServiceClient(`${protocol}://${domain}/${account}`, new StorageSharedKeyCredential(account, key), options);
  return {
    account,
    key,
    domain,
    client,
    async createBucket() {
      const container = `gitaly-test-${randomUUID().slice(0, 8)}`;
      await client.createContainer(container);
      return `azblob://${account}:${encodeURIComponent(key)}@${container}/prefix?domain=${domain}&protocol=${protocol}`;
    },
    [Symbol.asyncDispose]: async () => await server[Symbol.asyncDispose](),
  };
}
