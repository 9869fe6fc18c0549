import { status } from "@grpc/grpc-js";
import type { LogFields, Logger } from "../../../observability/index.ts";
import { codeName, decisiveError, RedirectStatus } from "../errors.ts";
import { type CallObserver, type CallOutcome, isStatusMethod } from "../interceptors/observe.ts";
import { metadataText, type RpcMethod, type ServerCall } from "../server-call.ts";

/** Maps logged request metadata to the names of the log fields. */
const loggedMetadata = [
  ["client_name", "grpc.meta.client_name"],
  ["call_site", "grpc.meta.call_site"],
  ["deadline_type", "grpc.meta.deadline_type"],
  ["remote_ip", "remote_ip"],
  ["user_id", "user_id"],
  ["username", "username"],
] as const;

/** Statuses that show a fault of the node, not of the caller. */
const serverFaults: ReadonlySet<status> = new Set([status.INTERNAL, status.UNKNOWN, status.DATA_LOSS]);

/** Logs one line when a call ends, with Gitaly's field names. */
export function log(logger: Logger): (method: RpcMethod) => CallObserver {
  return (method) => {
    const methodLogger = logger.child(methodFields(method));
    const level = isStatusMethod(method) ? "debug" : "info";
    return {
      ended: (call, outcome) => {
        const { code, error } = outcome;
        const fields = callFields(call, outcome);
        if (error === undefined) methodLogger[level]("finished call", fields);
        else methodLogger[serverFaults.has(code) ? "error" : "info"]("finished call", { ...fields, ...errorFields(error, code) });
      },
    };
  };
}

function methodFields({ name, service, shortName, type, route }: RpcMethod): LogFields {
  return {
    "grpc.service": service,
    "grpc.method": shortName,
    "grpc.meta.method_type": type,
    "grpc.meta.method_operation": route.kind === "read" ? "accessor" : "mutator",
    "grpc.request.fullMethod": `/${name}`,
  };
}

function callFields(call: ServerCall, { code, startedAtMs, tookMs }: CallOutcome): LogFields {
  const fields: Record<string, unknown> = {
    correlation_id: call.correlationId,
    "peer.address": call.peer,
    "grpc.code": codeName(code),
    "grpc.start_time": new Date(startedAtMs).toISOString(),
    "grpc.time_ms": Math.round(tookMs * 1000) / 1000,
  };
  if (call.repository) {
    fields["grpc.request.repoStorage"] = call.repository.storageName;
    fields["grpc.request.repoPath"] = call.repository.relativePath;
  }
  for (const [key, name] of loggedMetadata) {
    const value = metadataText(call.metadata, key);
    if (value !== undefined) fields[name] = value.slice(0, 256);
  }
  return fields;
}

function errorFields(error: unknown, code: status): LogFields {
  if (error instanceof RedirectStatus) return { redirected_to: error.redirect.owners?.map(({ node }) => node) };
  const coded = decisiveError(error);
  if (!coded || serverFaults.has(code)) return { error };
  return { error: coded.message, error_code: coded.code, error_metadata: coded.fields };
}
