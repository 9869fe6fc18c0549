import type { GitService } from "../../../git/index.ts";
import type { InfoRefsRequest__Output } from "../../../proto/gen/gitaly/InfoRefsRequest.ts";
import type { InfoRefsResponse } from "../../../proto/gen/gitaly/InfoRefsResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { refsToHide } from "../hidden-refs.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "./byte-messages.ts";
import { checkGitConfigOptions } from "./git-config-options.ts";

export type InfoRefsDeps = Pick<ServicesDeps, "storageNames" | "smartHttp">;

/** The common part of both InfoRefs RPCs. */
export async function* infoRefs(
  deps: InfoRefsDeps,
  service: GitService,
  request: InfoRefsRequest__Output,
  call: CallContext,
): AsyncGenerator<InfoRefsResponse> {
  const name = targetRepository(request.repository, deps.storageNames);
  const config = checkGitConfigOptions(request.gitConfigOptions);
  yield* dataMessages(
    await deps.smartHttp.infoRefs(service, {
      ...call,
      name,
      gitProtocol: request.gitProtocol,
      hideRefs: refsToHide(service, request.repository, config),
    }),
  );
}
