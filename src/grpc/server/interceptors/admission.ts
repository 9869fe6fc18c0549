import { CodedError } from "../../../base/index.ts";
import { gitNames, type IncomingRequest, type Pipeline, type RoutePolicy } from "../../../policy/admission/index.ts";
import type { HttpAccess } from "../../../policy/auth/index.ts";
import type { Repository__Output } from "../../../proto/gen/gitaly/Repository.ts";
import type { AcquireCallPermit } from "../call-permits.ts";
import { callerOf, sshUserOf, untrustedCaller, userIn } from "../caller-of.ts";
import type { CallStep, Interceptor, Router, RpcMethod } from "../server-call.ts";
import { targetOf, targetRepository } from "../target-repository.ts";

const gitServices: ReadonlySet<string> = new Set(["gitaly.SmartHTTPService", "gitaly.SSHService"]);

/** The method with which `gitaly ssh-shell` gets a token for git-lfs. Its request says which access it wants. */
const lfsAuthentication = "gitaly_gossip.v1.ClusterService/AuthenticateLargeFiles";

/** Where the .proto files do not tell the policy. */
const exceptions: Readonly<Record<string, Partial<RoutePolicy>>> = {
  "gitaly.SmartHTTPService/InfoRefsReceivePack": { access: "write" },
  // Its ref advertisement has a line of its own, as over HTTP.
  "gitaly.SSHService/SSHReceivePack": { audit: "request" },
  [lfsAuthentication]: { audit: "change" },
};

export interface AdmissionDeps {
  readonly pipeline: Pipeline;
  readonly storageNames: readonly string[];
  /** Decides as over HTTP what a user may do whose key SSH has accepted. */
  readonly admitSshUser: HttpAccess["admitSshUser"];
  readonly router: Router;
  readonly permitsOf: (method: RpcMethod) => AcquireCallPermit;
}

/** The fields of a first message that admission reads. */
interface FirstMessage {
  readonly repository?: Repository__Output | null;
  readonly write?: boolean;
  readonly glId?: string;
}

/** Ends calls that were refused when they arrived, so that later interceptors respond only to callers that have the token. */
export function refusals(pipeline: Pipeline): Interceptor {
  return (method, next) => (call) => {
    const { refusal } = call;
    if (!refusal) return next(call);
    // A wrong token; other refusals are no failed authentication.
    if (refusal.code === "permission_denied") pipeline.auditRefusal(policyOf(method), untrustedCaller(call), refusal);
    throw refusal;
  };
}

/** Takes calls through the pipeline. It reads the first message, which names the repository, before the handler starts. */
export function admission({ pipeline, storageNames, admitSshUser, router, permitsOf }: AdmissionDeps): Interceptor {
  return (method, next): CallStep => {
    const ofMethod = policyOf(method);
    const forward = router(method);
    const acquirePermit = permitsOf(method);
    const isSsh = servesSshUsers(method);
    const { route } = method;
    const readsFirst = route.target !== undefined || namesRepository(method);
    return async (call) => {
      const arriving = readsFirst ? call.first() : {};
      const first: FirstMessage | undefined = arriving instanceof Promise ? await arriving : arriving;
      // Gitaly's proxy returns the same error for any stream without a request.
      if (!first) throw new CodedError("internal", "EOF");
      if (route.target) call.repository = targetOf(first, route, storageNames);
      else if (first.repository) call.repository = targetRepository(first.repository, storageNames);
      const policy = method.name === lfsAuthentication && first.write ? { ...ofMethod, access: "write" as const } : ofMethod;
      const sshUser = isSsh ? sshUserOf(call) : undefined;
      let caller = callerOf(call);
      if (policy.access === "write") caller = { ...caller, ...userIn(first) };
      if (isSsh) caller = { ...caller, protocol: "ssh", user: sshUser ?? caller.user };
      // Only an address that a person typed is resolved: programs use exact names.
      const names = call.repository === undefined ? [] : sshUser === undefined ? [call.repository] : gitNames(call.repository);
      const useName = (relativePath: string | undefined) => {
        if (names.length < 2 || !first.repository || relativePath === undefined) return;
        // The handler and an owner read the name from the message.
        first.repository.relativePath = relativePath;
        call.repository = targetRepository(first.repository, storageNames);
      };
      const request: IncomingRequest = {
        names,
        caller,
        signal: call.signal,
        maxStalenessMs: call.maxStalenessMs,
        hasCredentials: true,
        authorize: (operation) => (sshUser === undefined ? {} : admitSshUser(sshUser, caller.address ?? "", operation, call.signal)),
        forward: (repository) => {
          useName(repository.relativePath);
          return forward(call, repository);
        },
        acquirePermit: () => acquirePermit(call),
        markStale: (seconds) => {
          call.trailer["gitaly-stale"] = String(seconds);
        },
      };
      await pipeline.run(policy, request, (admitted) => {
        useName(admitted.repository?.relativePath);
        call.context = admitted;
        return next(call);
      });
    };
  };
}

/** The policy of an RPC, from its options in the .proto files. Of the reads, only git's are audited. */
function policyOf({ name, service, route: { kind, target, intercepted } }: RpcMethod): RoutePolicy {
  const audit = kind === "write" ? "change" : gitServices.has(service) ? "request" : "none";
  return { access: kind, limitKey: name, routed: target !== undefined && !intercepted, audit, ...exceptions[name] };
}

/** Whether a method without a target, which any node serves, is authorized or limited by the field `repository` of its request. */
function namesRepository({ name, service, route }: RpcMethod): boolean {
  return name === lfsAuthentication || (service === "gitaly_gossip.v1.ClusterService" && route.kind === "write");
}

/** Whether `gitaly ssh-shell` calls the method on behalf of a user. */
function servesSshUsers({ name, service }: RpcMethod): boolean {
  return service === "gitaly.SSHService" || name === lfsAuthentication;
}
