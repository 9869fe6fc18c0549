import { createLoadBalancer, createLoadBalancers } from "../../../src/db/index.ts";

// A program that uses a load balancer, perhaps closes it, and does nothing else. It must then end by itself. Arguments: how it
// ends, and the options as JSON.

const [how, text = "{}"] = process.argv.slice(2);
const options = JSON.parse(text);

if (how === "a start that fails") {
  await createLoadBalancers({ main: options, ci: { ...options, replicas: ["not a server"] } }).catch(({ code }) =>
    process.stdout.write(`${code}\n`),
  );
} else if (how === "its last position") {
  const lb = await createLoadBalancer(options);
  const insert = () => lb.query("INSERT INTO t VALUES (1)");
  await lb.session({ stick: [["user", 1]] }, insert);
  await lb.session(async () => {
    await insert();
    await lb.positionToken();
  });
  const position = await lb.capture();
  await lb.checkJob(position, { profile: "high" });
  process.stdout.write("done\n");
} else {
  const lb = await createLoadBalancer(options);
  await lb.query("SELECT 1");
  await lb.session({ stick: [["user", 1]] }, async () => {
    await lb.query("INSERT INTO t VALUES (1)");
    await lb.transaction((tx) => tx.query("SELECT id FROM t"));
  });
  // Two abandoned statements: one that the server runs, and one on its way to a server that never answers.
  const aborted = AbortSignal.timeout(100);
  const given = [
    lb.usePrimary(() => lb.query("SELECT pg_sleep(60)", [], { signal: aborted })),
    lb.query("SELECT pg_sleep(60)", [], { signal: aborted }),
  ];
  await Promise.allSettled(given);
  const hanging = how === "destroy" ? lb.query("SELECT pg_sleep(60)").catch(() => {}) : undefined;
  if (how !== "its last statement") await (how === "destroy" ? lb.destroy() : lb.close());
  await hanging;
  process.stdout.write("done\n");
}
