import type { LateInit } from "../../base/index.ts";
import { type LoadBalancer, type RoleEndpointOptions, roleEndpoints, rolePaths } from "../../db/index.ts";
import type { GatewayDeps } from "../../http/server/index.ts";

/** Adds the database's role endpoints to the HTTP listener. They respond with 503 until the node has a database. */
export function addRoleRoutes(
  app: Parameters<NonNullable<GatewayDeps["extraRoutes"]>>[0],
  nodeName: string,
  database: LateInit<LoadBalancer>,
  options: RoleEndpointOptions,
): void {
  const handle = roleEndpoints(() => database.ifSet, options);
  for (const path of rolePaths) {
    app.all(path, (request, reply) => {
      reply.hijack();
      reply.raw.setHeader("Gitaly-Node", nodeName);
      handle(request.raw, reply.raw);
    });
  }
}
