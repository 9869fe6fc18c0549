import { once } from "node:events";
import { createServer, type IncomingMessage, request } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";

export interface ForwardProxy extends AsyncDisposable {
  /** With the credentials that it requires. */
  readonly url: string;
  /** The `HOST:PORT` of each request and tunnel. */
  readonly destinations: readonly string[];
}

/** An HTTP proxy on loopback. Whatever host a client names, it connects to `port` on loopback. */
export async function startForwardProxy(port: number): Promise<ForwardProxy> {
  const destinations: string[] = [];
  const sockets = new Set<Socket>();
  const track = (socket: Socket) => void sockets.add(socket.on("error", () => {}));
  const isAuthorized = ({ headers }: IncomingMessage) => headers["proxy-authorization"] === `Basic ${btoa("user:password")}`;
  const server = createServer((incoming, response) => {
    if (!isAuthorized(incoming)) return void response.writeHead(407).end();
    const { host, pathname, search } = new URL(incoming.url ?? "");
    destinations.push(host);
    const options = { host: "127.0.0.1", port, method: incoming.method, path: pathname + search, headers: incoming.headers, agent: false };
    const outgoing = request(options, (upstream) => upstream.pipe(response.writeHead(upstream.statusCode ?? 502, upstream.headers)));
    incoming.pipe(outgoing.on("error", () => response.destroy()));
  });
  server.on("connect", (incoming, client) => {
    if (!isAuthorized(incoming)) return void client.end("HTTP/1.1 407 Proxy Authentication Required\r\nContent-Length: 0\r\n\r\n");
    destinations.push(incoming.url ?? "");
    const upstream = connect(port, "127.0.0.1", () => {
      client.write("HTTP/1.1 200 OK\r\n\r\n");
      client.pipe(upstream).pipe(client);
    });
    track(upstream);
  });
  await once(server.on("connection", track).listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://user:password@127.0.0.1:${(server.address() as AddressInfo).port}`,
    destinations,
    [Symbol.asyncDispose]: async () => {
      server.close();
      for (const socket of sockets) socket.destroy();
      await once(server, "close");
    },
  };
}
