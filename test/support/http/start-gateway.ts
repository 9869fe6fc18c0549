import { defaultPlacement, systemClock } from "../../../src/base/index.ts";
import { nodeStarting } from "../../../src/grpc/services/index.ts";
import { createGateway, type Gateway, type GatewayDeps, type GatewayOptions } from "../../../src/http/server/index.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { CallLimits, noCallLimits } from "../../../src/policy/limits/index.ts";
import type { SmartHttp } from "../../../src/repository/index.ts";
import { memberInfo, memberView } from "../cluster/member-view.ts";
import { openAccess } from "../policy/http-users.ts";
import { testPipeline } from "../policy/test-pipeline.ts";

/** Creates a gateway that does not listen yet. It owns all repositories unless `deps` differ. */
export async function makeGateway(
  smartHttp: SmartHttp,
  options: Partial<GatewayOptions> = {},
  deps: Partial<GatewayDeps> = {},
): Promise<Gateway> {
  const name = options.nodeName ?? "a";
  const metrics = deps.metrics ?? createMetrics();
  return createGateway(
    { storageNames: ["default"], ...options, nodeName: name },
    {
      smartHttp,
      access: deps.access ?? (await openAccess(["x"])),
      lfs: () => {
        throw nodeStarting();
      },
      view: () => memberView(name, [memberInfo(name)], [name]),
      placementOf: () => defaultPlacement,
      ready: () => ({ ready: true, reason: "" }),
      clock: systemClock,
      logger: silentLogger,
      metrics,
      pipeline: testPipeline({ limits: new CallLimits(noCallLimits, { clock: systemClock, metrics }) }),
      ...deps,
    },
  );
}

/** Like `makeGateway`, but listening on a free loopback port. */
export async function startGateway(
  ...args: Parameters<typeof makeGateway>
): Promise<Gateway & { readonly url: string; readonly port: number }> {
  const gateway = await makeGateway(...args);
  const { port } = await gateway.listen({ host: "127.0.0.1", port: 0 });
  return Object.assign(gateway, { url: `http://127.0.0.1:${port}`, port });
}
