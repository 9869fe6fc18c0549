// Keeps a node busy until it is killed. In the benchmark's own process, sending large bodies would delay the requests that are measured.
import { setMaxListeners } from "node:events";
import { abusiveClients, cloning, type Target } from "./busy-clients.ts";

const { name, target, connections, scale } = JSON.parse(process.argv[2] ?? "") as {
  name: string;
  target: Target;
  connections: number;
  scale: number;
};
const send = await (abusiveClients[name] ?? cloning)(target, (size) => Math.ceil(size * scale));
const { signal } = new AbortController();
setMaxListeners(0, signal);
process.on("disconnect", () => process.exit());
process.send?.("ready");
await Promise.all(
  Array.from({ length: connections }, async () => {
    // A node may reset the connection of a request that it refuses.
    for (;;) await send(signal).catch(() => {});
  }),
);
