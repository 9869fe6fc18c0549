import type { Agent } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { TLSSocket } from "node:tls";
import type { Clock } from "../../base/index.ts";

const connectTimeoutMs = 10_000;

/** The method in which a proxy agent opens its tunnel. */
interface ProxyAgent {
  connect?(...request: never[]): Promise<Duplex>;
}

/**
 * Makes an agent fail a connection that is not established in time, including its TLS handshake and its tunnel through a proxy. Unlike the
 * timeout of a whole request, that proves that nothing was sent.
 */
export function withConnectTimeout<A extends Agent>(agent: A & ProxyAgent, clock: Clock): A {
  const createConnection = agent.createConnection.bind(agent);
  agent.createConnection = (options, callback) => {
    const socket = createConnection(options, callback) as Socket;
    const isTls = socket instanceof TLSSocket;
    if (!isTls && !socket.connecting) return socket;
    const timer = clock.timer(connectTimeoutMs, () => void socket.destroy(timedOut()));
    const stop = () => timer[Symbol.dispose]();
    return socket.once(isTls ? "secureConnect" : "connect", stop).once("close", stop);
  };
  const connect = agent.connect?.bind(agent);
  if (connect) agent.connect = (...request) => tunnelInTime(connect(...request), clock);
  return agent;
}

function tunnelInTime(tunnel: Promise<Duplex>, clock: Clock): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const timer = clock.timer(connectTimeoutMs, () => {
      reject(timedOut());
      void tunnel.then((late) => late.destroy(), reject);
    });
    void tunnel.then(resolve, reject).finally(() => timer[Symbol.dispose]());
  });
}

/** Looks like the system's own timeout of a connection. */
function timedOut(): Error {
  return Object.assign(new Error(`connect ETIMEDOUT after ${connectTimeoutMs} ms`), { code: "ETIMEDOUT" });
}
