import { type ByteString, type CodedError, type KnownRepository, onePerTurn } from "../base/index.ts";
import type { GitService } from "../git/index.ts";
import type { CallLimits } from "../policy/limits/index.ts";
import { type OpenContext, openForRead, openForWrite } from "./open-for-caller.ts";
import type { Repositories } from "./repositories.ts";
import { withRelease } from "./with-release.ts";

export interface SmartHttpRequest extends OpenContext {
  readonly name: KnownRepository;
  /** "", "version=1" or "version=2". */
  readonly gitProtocol: string;
  /** Refs that the client neither sees nor may change, as values of `transfer.hideRefs`. Default: what the repository's configuration says. */
  readonly hideRefs?: readonly ByteString[] | undefined;
  /** See `UploadPackOptions.onlyListed`. */
  readonly onlyListed?: boolean | undefined;
  /** Called with `git_failed` if git fails at a fetch. The response reports that to the client if it can. */
  readonly onFailure?: (error: CodedError) => void;
}

/**
 * The three requests of git's smart HTTP protocol, for the gRPC service and the gateway. Each method resolves once the
 * repository is found. It holds the repository's version until the response is read to its end or abandoned, or its
 * signal aborts. Errors: those of `Repositories.open`, and `permission_denied` if the repository has another id than the
 * request names.
 */
export interface SmartHttp {
  infoRefs(service: GitService, request: SmartHttpRequest): Promise<AsyncIterable<Uint8Array>>;
  uploadPack(request: SmartHttpRequest, body: AsyncIterable<Uint8Array>): Promise<AsyncIterable<Uint8Array>>;
  receivePack(request: SmartHttpRequest, body: AsyncIterable<Uint8Array>): Promise<AsyncIterable<Uint8Array>>;
}

/** Without `limits`, a client may run any number of fetches at once. */
export function createSmartHttp(repositories: () => Repositories, { limits }: { readonly limits?: CallLimits } = {}): SmartHttp {
  const deps = { repositories };
  return {
    async infoRefs(service, request) {
      const { gitProtocol, signal, hideRefs } = request;
      const version = await openForRead(deps, request.name, request, { toWrite: service === "git-receive-pack" });
      return withRelease(onePerTurn(version.advertise(service, knownProtocol(gitProtocol), { hideRefs })), signal, () =>
        version[Symbol.asyncDispose](),
      );
    },
    async uploadPack(request, body) {
      const { gitProtocol, signal, caller, onFailure, hideRefs, onlyListed } = request;
      const version = await openForRead(deps, request.name, request);
      const startPacking = limits && ((packing: AbortSignal) => limits.acquirePackPermit(caller?.address, packing));
      const fetchOptions = { hideRefs, onlyListed, ...(startPacking && { startPacking }) };
      const options = { gitProtocol: knownProtocol(gitProtocol), signal, onFailure, ...fetchOptions };
      return withRelease(version.uploadPack(body, options), signal, () => version[Symbol.asyncDispose]());
    },
    async receivePack(request, body) {
      const write = await openForWrite(deps, request.name, request);
      return withRelease(write.receivePack(body, request.signal, { hideRefs: request.hideRefs }), request.signal, () =>
        write[Symbol.asyncDispose](),
      );
    },
  };
}

/** Reads the requested protocol version. As in git, any unknown value means the oldest one. */
export function knownProtocol(gitProtocol: string): string {
  return gitProtocol === "version=1" || gitProtocol === "version=2" ? gitProtocol : "";
}
