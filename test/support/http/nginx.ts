import { join } from "node:path";
import { until } from "../base/until.ts";
import { listens } from "../db/haproxy.ts";
import { type PeerHome, programsMissing } from "../project/peer-home.ts";

/** Why nginx cannot run on this machine; undefined if it can. */
export function nginxMissing(): string | undefined {
  return programsMissing(["nginx"]);
}

/** Starts nginx with a server on loopback for each port. The values are the servers' directives. */
export async function startNginx(home: PeerHome, servers: ReadonlyMap<number, string>): Promise<void> {
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path ${join(home.dir, kind)};`);
  const blocks = [...servers].map(([port, directives]) => `server {\nlisten 127.0.0.1:${port};\n${directives}\n}`);
  const main = `daemon off; master_process off; pid ${join(home.dir, "nginx.pid")}; events {}`;
  const file = await home.write("nginx.conf", [main, "http { access_log off;", ...temporary, ...blocks, "}"].join("\n"));
  const nginx = home.spawn("nginx", ["-e", "stderr", "-p", home.dir, "-c", file]);
  await until("nginx listens", async () => {
    if (nginx.child.exitCode !== null) throw new Error(nginx.output);
    return (await Promise.all([...servers.keys()].map(listens))).every(Boolean);
  });
}
