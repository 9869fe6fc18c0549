import type { Caller } from "../../base/index.ts";
import type { Repository__Output } from "../../proto/gen/gitaly/Repository.ts";
import type { User__Output } from "../../proto/gen/gitaly/User.ts";
import type { CallContext } from "../server/index.ts";

/** The caller of a call that names the user for whom it changes a repository. */
export function userCallerOf(call: CallContext, repository: Repository__Output | null, { glId, glUsername }: User__Output): Caller {
  const { glRepository = "", glProjectPath = "" } = repository ?? {};
  const { caller } = call;
  return { ...caller, user: glUsername || glId || caller.user, glId, glRepository, glProjectPath, protocol: "web" };
}

/** Like `callerOf`, for a call that uploads a bundle. GitLab sends it for an import or a backup, and has authorized it itself. */
export function programCallerOf(call: CallContext, repository: Repository__Output | null): Caller {
  const { glRepository = "", glProjectPath = "" } = repository ?? {};
  return { ...call.caller, glRepository, glProjectPath, isProgram: true };
}
