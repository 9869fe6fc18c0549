import { Readable } from "node:stream";
import * as sdk from "@aws-sdk/client-s3";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { S3Clock } from "../../../src/objectstore/s3/clock.ts";
import { S3Requests } from "../../../src/objectstore/s3/requests.ts";
import { silentLogger } from "../../../src/observability/index.ts";

beforeAll(() => void vi.stubEnv("AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED", "true"));
afterAll(() => void vi.unstubAllEnvs());

interface Sent {
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: unknown;
}

/** A request without its time, and without what the SDK says about itself. */
function seen({ protocol, hostname, port, method, path, headers, body }: Sent) {
  const { authorization = "", ...others } = headers;
  const kept = Object.entries(others).filter(([name]) => !/^(amz-sdk-.*|user-agent|x-amz-date)$/.test(name));
  const scope = /Credential=([^,]*)/.exec(authorization)?.[1];
  return { protocol, hostname, port, method, path, headers: Object.fromEntries(kept), scope, body };
}

/** A client whose requests `handle` answers, and our requests beside it. */
function setUp(config: sdk.S3ClientConfig, handle: (request: Sent) => { readonly status: number; readonly body: Readable }) {
  const requestHandler = {
    handle: async (request: unknown) => {
      const { status, body } = handle(request as Sent);
      return { response: { statusCode: status, headers: {}, body } };
    },
  };
  const client = new sdk.S3Client({
    ...config,
    credentials: { accessKeyId: "key", secretAccessKey: "secret", sessionToken: "token" },
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    requestHandler: requestHandler as unknown as NonNullable<sdk.S3ClientConfig["requestHandler"]>,
  });
  const at = (key: string) => ({ Bucket: "bucket", Key: `prefix/${key}` });
  const storeClock = new S3Clock({ client, clock: systemClock, logger: silentLogger });
  return { client, at, requests: new S3Requests({ sdk, client, at, storeClock, renewing: (send) => send() }) };
}

test.each<[string, sdk.S3ClientConfig]>([
  ["a bucket of AWS", { region: "eu-central-1" }],
  ["a bucket of AWS that is reached over IPv6", { region: "eu-central-1", useDualstackEndpoint: true }],
  ["a bucket in the path of an endpoint", { region: "x", endpoint: "https://s3.example:8443/base", forcePathStyle: true }],
  ["a bucket in the name of an endpoint", { region: "x", endpoint: "http://s3.example" }],
])("requests to %s are those of the SDK's commands", async (_, config) => {
  const sent: Sent[] = [];
  const { client, at, requests } = setUp(config, (request) => {
    sent.push(request);
    return { status: 200, body: Readable.from([]) };
  });
  const key = "p.a%2eb/c";
  const body = Buffer.from("text");
  await requests.get(key, { range: "bytes=1-2" }, neverAborted);
  await requests.put(key, body, { "content-length": "4", "if-none-match": "*" }, neverAborted);
  await requests.delete(key, neverAborted);
  const ours = sent.splice(0).map(seen);
  await client.send(new sdk.GetObjectCommand({ ...at(key), Range: "bytes=1-2" }));
  await client.send(new sdk.PutObjectCommand({ ...at(key), Body: body, ContentLength: 4, IfNoneMatch: "*" }));
  await client.send(new sdk.DeleteObjectCommand(at(key)));
  expect(ours).toEqual(sent.map(seen));
  expect(ours).toHaveLength(3);
});

test.each([200, 500])("of an answer with status %i that never ends, only the beginning is read", async (status) => {
  const chunk = Buffer.alloc(16 * 1024);
  let sent = 0;
  const body = new Readable({
    read() {
      sent += chunk.length;
      this.push(chunk);
    },
  });
  const { requests } = setUp({ region: "x" }, () => ({ status, body }));
  const put = requests.put("a", Buffer.from("x"), {}, neverAborted);
  if (status === 200) await put;
  else await expect(put).rejects.toMatchObject({ $metadata: { httpStatusCode: 500 } });
  expect(body.destroyed).toBe(true);
  expect(sent).toBeLessThan(1024 ** 2);
});
