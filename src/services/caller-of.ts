import type { Caller } from "../base/index.ts";
import type { Repository__Output } from "../proto/gen/gitaly/Repository.ts";
import type { User__Output } from "../proto/gen/gitaly/User.ts";
import type { CallContext } from "../rpc/index.ts";

/** The caller of a call that names the user for whom it changes a repository. */
export function callerAs(call: CallContext, repository: Repository__Output | null, { glId, glUsername }: User__Output): Caller {
  const { glRepository = "", glProjectPath = "" } = repository ?? {};
  const { caller } = call;
  return { ...caller, user: glUsername || glId || caller.user, glId, glRepository, glProjectPath, protocol: "web" };
}

/** The same for a call that brings a bundle. GitLab sends it for an import or a backup, and has decided itself who may do that. */
export function callerFor(call: CallContext, repository: Repository__Output | null): Caller {
  const { glRepository = "", glProjectPath = "" } = repository ?? {};
  return { ...call.caller, glRepository, glProjectPath, isProgram: true };
}
