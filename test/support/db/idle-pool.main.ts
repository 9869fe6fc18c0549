import pg from "pg";
import { asPool, createLoadBalancer } from "../../../src/db/index.ts";
import { patientDatabase } from "./patient-database.ts";

// This program uses a pool and never ends it. Arguments: the kind of pool, the primary's URL, and the replicas' URLs.

const [kind, primary = "", ...replicas] = process.argv.slice(2);
const pool =
  kind === "asPool"
    ? asPool(await createLoadBalancer({ ...patientDatabase, primary, replicas }))
    : new pg.Pool({ connectionString: primary, allowExitOnIdle: true });

const client = await pool.connect();
await client.query("BEGIN");
await client.query("INSERT INTO t VALUES (9)");
await client.query("COMMIT");
client.release();
// The connection was idle. It must keep the process alive again while this statement runs.
await pool.query("INSERT INTO t SELECT 10 FROM pg_sleep(0.1)");
const { rows } = await pool.query("SELECT id FROM t ORDER BY id");
process.on("exit", () => process.stdout.write(JSON.stringify({ rows, hasIdleConnections: pool.idleCount > 0 })));
