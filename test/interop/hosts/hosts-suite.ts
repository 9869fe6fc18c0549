import { afterAll, beforeAll } from "vitest";
import { type Backends, HostCluster, startBackends } from "../../support/cluster/host-cluster.ts";
import { hostsMissing } from "../../support/cluster/hosts.ts";
import { peerSuite } from "../../support/project/peer-suite.ts";
import { radosgwMissing } from "../../support/storage/radosgw.ts";

/** Starts the backends once for a test file. `skip` is true where the tests cannot run and need not. */
export function hostsSuite(name: string): { readonly skip: boolean; readonly open: (hosts?: number) => Promise<HostCluster> } {
  const { missing, required } = peerSuite(name, hostsMissing() ?? radosgwMissing());
  let backends: Backends | undefined;
  beforeAll(async () => {
    if (missing === undefined) backends = await startBackends();
  });
  afterAll(() => backends?.[Symbol.asyncDispose]());
  return {
    skip: missing !== undefined && !required,
    open: (hosts) => {
      if (!backends) throw new Error(missing);
      return HostCluster.open(backends, hosts);
    },
  };
}
