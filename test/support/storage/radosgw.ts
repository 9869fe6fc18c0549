import { sharedCephEndpoint } from "../project/shared-fixtures.ts";
import { accessKey, type Ceph, secretKey, startCeph } from "./ceph.ts";
import { createBucket } from "./s3-server.ts";

export { cephMissing as radosgwMissing } from "./ceph.ts";

export interface RadosGateway extends AsyncDisposable {
  readonly endpoint: string;
  readonly accessKey: string;
  readonly secretKey: string;
  /** The bucket, with credentials, for `openObjectStore`. */
  readonly url: string;
}

/** A new, empty bucket on Ceph's S3 gateway. Test files share one Ceph; outside the test runner, each call starts its own. */
export async function startRadosgw(): Promise<RadosGateway> {
  const shared = await sharedCephEndpoint();
  const ceph: Ceph = shared === undefined ? await startCeph() : { endpoint: shared, [Symbol.asyncDispose]: async () => {} };
  try {
    return { ...ceph, accessKey, secretKey, url: await createBucket(ceph.endpoint) };
  } catch (error) {
    await ceph[Symbol.asyncDispose]();
    throw error;
  }
}
