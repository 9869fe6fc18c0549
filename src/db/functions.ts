import { extensionFunctions, extensionPatterns } from "./extension-functions.ts";
import { readFunctions } from "./read-functions.ts";

/** What a call of a function may do. `session`: it changes or reads the state of its connection. */
export type FunctionKind = "read" | "write" | "session" | "unknown";

const sessionFunctions: ReadonlySet<string> = new Set([
  "set_config",
  "setseed",
  "currval",
  "lastval",
  "pg_export_snapshot",
  "pg_my_temp_schema",
  "pg_prepared_statement",
  "pg_cursor",
  "pg_listening_channels",
]);

// Functions that fail on a standby, or succeed there without the intended effect.
const writePatterns: readonly RegExp[] = [
  /^(nextval|setval|txid_current|pg_current_xact_id|pg_nextoid|ts_rewrite|ts_stat)$/,
  /^(lo_|loread$|lowrite$|dblink)/,
  /^pg_(try_)?advisory_/,
  /^pg_(notify|logical_|create_|drop_|copy_|replication_slot_|sync_replication_|replication_origin_(?!oid$|progress$))/,
  /^pg_(backup_|start_backup|stop_backup|promote$|reload_conf|rotate_logfile|switch_wal|log_|wal_replay_(pause|resume)$|import_)/,
  /^pg_(cancel_backend|terminate_backend|stat_reset|stat_clear_snapshot$|stat_force|extension_config_dump|stop_making)/,
  /^pg_(current_wal_|walfile_name|last_committed_xact|xact_commit_timestamp)/,
  /^(brin_(summarize|desummarize)|gin_clean_pending_list|binary_upgrade_|currtid)/,
  // These execute SQL that is passed as an argument.
  /^(query|table|schema|database|cursor)_to_xml/,
];

/** Classes a function by its name as written: `["pg_catalog", "setval"]` or `["setval"]`. */
export function functionKind(name: readonly string[], pureFunctions: ReadonlySet<string>): FunctionKind {
  const bare = name.at(-1) ?? "";
  if (pureFunctions.has(name.join("."))) return "read";
  // A function of another schema may do anything, whatever its name.
  if (name.length > 1 && name[0] !== "pg_catalog") return bare.startsWith("dblink") ? "write" : "unknown";
  if (sessionFunctions.has(bare)) return "session";
  if (writePatterns.some((pattern) => pattern.test(bare))) return "write";
  if (readFunctions.has(bare) || bare.startsWith("pg_stat_get_")) return "read";
  return "unknown";
}

/** What a call may leave on its connection after its transaction. */
export type FunctionEffect = "none" | "state" | "unknown";

const leavingState =
  /^(set_config$|setseed$|set_limit$|dblink_(connect|open|send)|pg_(try_)?advisory_(?!xact)|pg_backup_start$|pg_start_backup$|pg_replication_origin_session_setup$)/;

/** Built-in functions that run SQL which they get as an argument. */
const runningSql = /^(query_to_xml|cursor_to_xml|ts_stat$|ts_rewrite$)/;

/** Names that only begin like those of built-in functions that write. */
const notBuiltIn =
  /^(lo_(?!(close|creat|create|export|from_bytea|get|import|lseek|lseek64|open|put|tell|tell64|truncate|truncate64|unlink)$)|dblink(?!$|_exec$))/;

/** Extensions are installed in these schemas by default, or by hosted databases. */
const extensionSchemas: ReadonlySet<string> = new Set(["pg_catalog", "public", "extensions"]);

/** Classes a function by its name as written. Only a known name is proof that it leaves no state. */
export function functionEffect(name: readonly string[], pureFunctions: ReadonlySet<string>): FunctionEffect {
  const bare = name.at(-1) ?? "";
  if (pureFunctions.has(name.join("."))) return "none";
  if (leavingState.test(bare)) return "state";
  if (runningSql.test(bare) || notBuiltIn.test(bare)) return "unknown";
  if (functionKind(name, pureFunctions) !== "unknown") return "none";
  const mayBeExtension = name.length === 1 || extensionSchemas.has(name[0] ?? "");
  return mayBeExtension && (extensionFunctions.has(bare) || extensionPatterns.test(bare)) ? "none" : "unknown";
}
