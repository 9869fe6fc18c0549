import { type ClientRequest, Agent as HttpAgent, type IncomingMessage, request as requestHttp } from "node:http";
import { Agent as HttpsAgent, request as requestHttps } from "node:https";
import type { SecureContext } from "node:tls";
import { type ClientTls, secureContextOf } from "../../network/index.ts";
import type { MemberView } from "../../routing/index.ts";

/** A request that an owner of the repository has accepted. */
export interface OwnerCall {
  /** The caller writes its body. */
  readonly request: ClientRequest;
  /** Rejects if the connection to the owner is lost. */
  readonly response: Promise<IncomingMessage>;
}

interface OwnerRequest {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
}

const agentOptions = { keepAlive: true, maxFreeSockets: 64 };

/** Keep-alive connections to other nodes. */
export class OwnerConnections implements Disposable {
  readonly #http = new HttpAgent(agentOptions);
  readonly #tls: () => ClientTls;
  #members: MemberView["members"] = [];
  #https: { readonly secureContext: SecureContext; readonly agent: HttpsAgent } | undefined;

  /** Requests get new connections when `tls` returns other certificates. */
  constructor(tls: () => ClientTls) {
    this.#tls = tls;
  }

  /**
   * Sends the request headers to the node at `url` and waits for 100 Continue. Undefined if that node is unreachable, rejects the request,
   * or does not respond before `signal` aborts. None of the body was sent then.
   */
  async offer(url: string, { method, headers }: OwnerRequest, signal: AbortSignal): Promise<OwnerCall | undefined> {
    const options = { method, headers: { ...headers, Expect: "100-continue" } };
    const request = url.startsWith("https:")
      ? requestHttps(url, { ...options, agent: this.#agentForTls() })
      : requestHttp(url, { ...options, agent: this.#http });
    const response = new Promise<IncomingMessage>((resolve, reject) => {
      request.once("response", resolve);
      request.on("error", reject);
    });
    const abort = () => request.destroy();
    signal.addEventListener("abort", abort, { once: true });
    const isAccepted = await new Promise<boolean>((resolve) => {
      // The response may arrive together with the 100 Continue, so nothing may run in between.
      request.once("continue", () => resolve(true));
      response.then(
        () => resolve(false),
        () => resolve(false),
      );
      if (signal.aborted) abort();
    });
    signal.removeEventListener("abort", abort);
    if (isAccepted) return { request, response };
    request.destroy();
    return undefined;
  }

  /** Closes the idle connections if a member has another address than at the last call: its host name may lead elsewhere by now. */
  follow({ members }: MemberView): void {
    if (members === this.#members) return;
    const before = new Map(this.#members.map(({ name, gossipAddress }) => [name, gossipAddress]));
    this.#members = members;
    if (members.every(({ name, gossipAddress }) => (before.get(name) ?? gossipAddress) === gossipAddress)) return;
    const idle = [this.#http, this.#https?.agent].flatMap((agent) => Object.values(agent?.freeSockets ?? {}).flat());
    for (const socket of idle) socket?.destroy();
  }

  #agentForTls(): HttpsAgent {
    const secureContext = secureContextOf(this.#tls());
    if (this.#https?.secureContext !== secureContext) {
      // The owners close the previous agent's connections once they are idle.
      this.#https = { secureContext, agent: new HttpsAgent({ ...agentOptions, secureContext }) };
    }
    return this.#https.agent;
  }

  [Symbol.dispose](): void {
    this.#http.destroy();
    this.#https?.agent.destroy();
  }
}
