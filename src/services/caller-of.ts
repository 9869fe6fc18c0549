import { isIP } from "node:net";
import { type Caller, splitHostPort } from "../base/index.ts";
import type { Repository__Output } from "../proto/gen/gitaly/Repository.ts";
import type { User__Output } from "../proto/gen/gitaly/User.ts";
import type { CallContext } from "../rpc/index.ts";

const maxLength = 200;

/** Who calls. GitLab's programs name the person for whom they call, with the address, in the metadata. */
export function callerOf(call: Pick<CallContext, "method" | "peer" | "correlationId" | "metadata">): Caller {
  const told = (key: string) => call.metadata(key)?.slice(0, maxLength) || undefined;
  const userId = told("user_id");
  // GitLab gives the bare number here.
  const glId = userId?.replace(/^\d+$/, "user-$&");
  const remoteIp = told("remote_ip");
  const from = remoteIp ?? told("gitaly-relayed") ?? call.peer;
  const address = splitHostPort(from)?.host ?? from;
  // gRPC sends binary metadata in base64, with or without padding, and joins repeated values with commas.
  const context = call.metadata("gitaly-client-context-bin")?.split(",")[0];
  return {
    user: told("username") ?? glId ?? "",
    ...(glId === undefined ? {} : { glId }),
    address,
    ...(remoteIp !== undefined && isIP(address) !== 0 && { forwardedFor: address }),
    ...(context && { clientContext: Buffer.from(context, "base64").toString("base64") }),
    action: call.method,
    correlationId: call.correlationId,
  };
}

/** The same for a call that names the user for whom it changes a repository. */
export function callerAs(call: CallContext, repository: Repository__Output | null, { glId, glUsername }: User__Output): Caller {
  const { glRepository = "", glProjectPath = "" } = repository ?? {};
  const caller = callerOf(call);
  return { ...caller, user: glUsername || glId || caller.user, glId, glRepository, glProjectPath, protocol: "web" };
}

/** The same for a call that brings a bundle. GitLab sends it for an import or a backup, and has decided itself who may do that. */
export function callerFor(call: CallContext, repository: Repository__Output | null): Caller {
  const { glRepository = "", glProjectPath = "" } = repository ?? {};
  return { ...callerOf(call), glRepository, glProjectPath, isProgram: true };
}
