import { attribute, type Caller, CodedError, type KnownRepository, newRequester, type RepositoryName } from "../../base/index.ts";
import type { AuditLog } from "../audit/index.ts";
import type { Operation, Principal } from "../auth/index.ts";
import type { CallLimits } from "../limits/index.ts";
import { resolveName } from "./resolve-name.ts";

/** How the pipeline treats the requests of one route. Every field is required, so that a new route cannot skip a policy by omission. */
export interface RoutePolicy {
  /** What the caller must be allowed to do with the repository, or with the node. `anything`: the route decides what each caller sees. */
  readonly access: "read" | "write" | "anything";
  /** The full name of the RPC whose configured limits apply; undefined if no RPC is equivalent. */
  readonly limitKey: string | undefined;
  /** Whether an owner of the repository serves the request, rather than the node that receives it. */
  readonly routed: boolean;
  /**
   * What the audit log gets besides failed authentication. `request`: a line for each request. `change`: a line for a request that is
   * refused before it runs; the code that makes the change logs the rest, with its details. `none`: nothing.
   */
  readonly audit: "request" | "change" | "none";
}

/** What the code that serves a request knows about it, whichever entry point it came through. */
export interface RequestContext {
  readonly caller: Caller;
  /** Aborts when the client cancels or disconnects, a deadline passes, or the node stops. */
  readonly signal: AbortSignal;
  /** The greatest age of data that the caller accepts; undefined if it sets none. */
  readonly maxStalenessMs: number | undefined;
  /** Reports the version that the request reads, for the audit log and to mark a stale response. */
  readonly onOpen: (version: { readonly repoId?: string | undefined; readonly staleMs?: number | undefined }) => void;
  /** Reports that the opened repository is not the one that the caller's token is for. */
  readonly onDenied: (error: unknown) => void;
}

/** A request as its entry point presents it: what it names, and how its transport performs each step. */
export interface IncomingRequest extends Pick<RequestContext, "signal" | "maxStalenessMs"> {
  /** The repositories that its address can mean, in order of preference. Empty if it is about the node. */
  readonly names: readonly RepositoryName[];
  /** Who the sender claims to be. */
  readonly caller: Caller;
  /** Git sends none until it is asked for them, so their absence is no failed authentication. */
  readonly hasCredentials: boolean;
  /** Returns what that proves about the sender. Errors: `unauthenticated`, `permission_denied`, `node_unavailable` if nobody can decide. */
  authorize(operation: Operation): Partial<Principal> | Promise<Partial<Principal>>;
  /** Redirects or relays the request to an owner. False if this node serves it. A name is unresolved if its lookup failed. */
  forward(repository: RepositoryName, principal: Partial<Principal>, isResolved: boolean): Promise<boolean>;
  /** Waits for one of the listener's own permits. Errors: `limit_exceeded`. */
  acquirePermit(): Disposable | undefined | Promise<Disposable | undefined>;
  /** Tells the client the age of a stale response. */
  markStale(seconds: number): void;
}

/** A request that has passed the pipeline. */
export interface AdmittedRequest extends RequestContext {
  /** The resolved name, with the id to which the caller's token is bound. Undefined if the request is about the node. */
  readonly repository: KnownRepository | undefined;
}

export interface PipelineDeps {
  readonly limits: CallLimits;
  /** Default: disabled. */
  readonly audit?: AuditLog | undefined;
  /** Whether a repository exists. With an id, whether the repository of that name has it. */
  readonly exists: (name: KnownRepository, signal: AbortSignal) => Promise<boolean>;
}

/** What every request passes, at every entry point: resolve the repository's name, authorize that name, route, limit, run, audit. */
export class Pipeline {
  readonly #deps: PipelineDeps;

  constructor(deps: PipelineDeps) {
    this.#deps = deps;
  }

  /** Calls `serve` unless the request is refused or another node serves it. Rejects with the error of the step that fails. */
  async run(policy: RoutePolicy, request: IncomingRequest, serve: (admitted: AdmittedRequest) => Promise<void>): Promise<void> {
    const { names, signal, maxStalenessMs } = request;
    const { limits, exists } = this.#deps;
    const access = policy.access === "write" ? "write" : "read";
    let { caller } = request;
    let repository: KnownRepository | undefined = names[0];
    let isLogged = false;
    const log = (error?: unknown, id = repository?.id) => {
      if (isLogged || (!request.hasCredentials && CodedError.is(error, "unauthenticated"))) return;
      isLogged = true;
      this.#deps.audit?.write({ access, caller, repository: repository && { ...repository, id }, ...(error !== undefined && { error }) });
    };

    let principal: Partial<Principal> = {};
    let lookupError: unknown;
    try {
      if (names.length > 1) {
        const steps = {
          authorize: async (operation: Operation) => request.authorize(operation),
          exists: (name: KnownRepository) => exists(name, signal),
        };
        const resolved = await resolveName(names, access, steps);
        ({ name: repository, lookupError } = resolved);
        if ("refusal" in resolved) throw resolved.refusal;
        principal = resolved.principal;
      } else if (policy.access !== "anything") {
        const authorized = request.authorize(repository ? { access, repository } : { access });
        // Small gRPC calls need no wait, and each `await` costs them measurable CPU time.
        principal = authorized instanceof Promise ? await authorized : authorized;
      }
    } catch (error) {
      log(error);
      throw error;
    }
    caller = { ...caller, ...principal };
    if (repository && principal.repositoryId !== undefined) repository = { ...repository, id: principal.repositoryId };

    // The node that serves a request limits and logs it.
    if (policy.routed && repository && (await request.forward(repository, principal, lookupError === undefined))) return;

    let isRunning = false;
    try {
      const acquireConfigured = policy.limitKey === undefined ? undefined : limits.of(policy.limitKey);
      // A request that waits for a busy repository must not hold a permit that requests for others need.
      using _configured = acquireConfigured && repository && (await acquireConfigured(repository.relativePath, signal));
      const permit = request.acquirePermit();
      using _permit = permit instanceof Promise ? await permit : permit;
      isRunning = true;
      attribute(signal, newRequester(caller, repository));
      const onOpen: RequestContext["onOpen"] = ({ repoId, staleMs }) => {
        if (policy.audit === "request") log(undefined, repoId);
        if (staleMs !== undefined) request.markStale(Math.ceil(staleMs / 1000));
      };
      await serve({ repository, caller, signal, maxStalenessMs, onOpen, onDenied: log });
      if (policy.audit === "request") log();
    } catch (cause) {
      // Without the lookup, it is unknown whether another of the names exists.
      const error = lookupError !== undefined && CodedError.is(cause, "repository_not_found") ? lookupError : cause;
      if (isAudited(policy, isRunning, error)) log(error);
      throw error;
    }
  }

  /** For a route that does not open its repository. Errors: `repository_not_found`, those of the lookup. */
  async checkExists(name: KnownRepository, signal: AbortSignal): Promise<void> {
    if (!(await this.#deps.exists(name, signal))) throw new CodedError("repository_not_found", "repository not found");
  }

  /** Logs the failed authentication of a request whose transport checks credentials before it reads which repository is meant. */
  auditRefusal({ access }: RoutePolicy, caller: Caller, error: unknown): void {
    this.#deps.audit?.write({ access: access === "write" ? "write" : "read", caller, error });
  }
}

function isAudited({ audit }: RoutePolicy, isRunning: boolean, error: unknown): boolean {
  // A route that is open to everybody checks credentials itself.
  if (audit === "none") return CodedError.is(error, "unauthenticated");
  return audit === "request" || !isRunning;
}

/** The policy of a route that reads a repository as the given RPC does, for example `CommitService/FindCommit`. */
export function readPolicy(rpc: `${string}Service/${string}`): RoutePolicy {
  return { access: "read", limitKey: `gitaly.${rpc}`, routed: true, audit: "request" };
}

/** The policy of a route that changes a repository as the given RPC does. */
export function writePolicy(rpc: `${string}Service/${string}`): RoutePolicy {
  return { access: "write", limitKey: `gitaly.${rpc}`, routed: true, audit: "change" };
}

/** The policy of a route that reads a repository in a way that no RPC with limits does. */
export const unlimitedRead: RoutePolicy = { access: "read", limitKey: undefined, routed: true, audit: "request" };

/** The policy of a route that is open to everybody. */
export const openPolicy: RoutePolicy = { access: "anything", limitKey: undefined, routed: false, audit: "none" };

/** The policy of a route that reads no repository's content: any node serves it, and no configured limit applies. */
export const localRead: RoutePolicy = { access: "read", limitKey: undefined, routed: false, audit: "none" };
