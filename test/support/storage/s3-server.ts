import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { CreateBucketCommand, type CreateBucketCommandInput, S3Client } from "@aws-sdk/client-s3";
import { packageRoot } from "../../../src/base/index.ts";
import { startServerProcess } from "../server/server-process.ts";
import { accessKey, secretKey } from "./ceph.ts";

/** A running S3 server. Disposing it kills the server and removes its data. */
export interface S3Server extends AsyncDisposable {
  readonly endpoint: string;
  /** A client with all permissions. */
  readonly client: S3Client;
  /** Creates an empty bucket. Returns a store URL in it, with credentials. */
  createBucket(options?: Omit<CreateBucketCommandInput, "Bucket">): Promise<string>;
}

export interface S3ServerCommand {
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly port: number;
}

/** Where `.ci/run` installs a program with `.ci/NAME`. */
export function installedProgram(name: string, program: string): { readonly path: string; readonly missing: string | undefined } {
  const dir = join("node_modules", ".cache", "gitaly-gossip", name);
  const path = join(packageRoot, dir, "bin", program);
  return { path, missing: existsSync(path) ? undefined : `${program} is not installed; run .ci/${name} "$PWD/${dir}"` };
}

/** A client for a server on this machine, with the credentials that all servers of the tests accept. */
function s3ClientOf(endpoint: string): S3Client {
  process.env["AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED"] = "true";
  return new S3Client({
    endpoint,
    region: "us-east-1",
    forcePathStyle: true,
    credentials: { accessKeyId: accessKey, secretAccessKey: secretKey },
    requestChecksumCalculation: "WHEN_REQUIRED",
  });
}

/** Creates an empty bucket. Returns a store URL in it, with credentials. */
export async function createBucket(endpoint: string, options: Omit<CreateBucketCommandInput, "Bucket"> = {}): Promise<string> {
  const bucket = `gitaly-test-${randomUUID().slice(0, 8)}`;
  const client = s3ClientOf(endpoint);
  await client.send(new CreateBucketCommand({ ...options, Bucket: bucket })).finally(() => client.destroy());
  return `s3://${accessKey}:${secretKey}@${bucket}/prefix?endpoint=${encodeURIComponent(endpoint)}&region=us-east-1`;
}

/** Runs a server in a temporary directory, and waits until it can create a bucket. */
export async function startS3Server({ program, args, env, port }: S3ServerCommand): Promise<S3Server> {
  if (!existsSync(program)) throw new Error(`${program} is not installed`);
  const endpoint = `http://127.0.0.1:${port}`;
  const server = await startServerProcess([program, ...args], env, () => createBucket(endpoint));
  const client = s3ClientOf(endpoint);
  const stop = async () => {
    client.destroy();
    await server[Symbol.asyncDispose]();
  };
  return { endpoint, client, createBucket: (options) => createBucket(endpoint, options), [Symbol.asyncDispose]: stop };
}
