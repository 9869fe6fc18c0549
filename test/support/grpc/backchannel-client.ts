import { once } from "node:events";
import { type ClientHttp2Session, connect as connectHttp2, type OutgoingHttpHeaders } from "node:http2";
import { connect, type Socket } from "node:net";
import { systemClock } from "../../../src/base/index.ts";
import { YamuxSession, type YamuxStream } from "../../../src/network/index.ts";
import { serviceDefinitions } from "../../../src/proto/index.ts";

/** How a call ended. */
interface CallEnd {
  /** The status code of gRPC. */
  readonly code: number;
  readonly message: string;
  readonly response: object | undefined;
}

/** A client that opens its connections as GitLab's programs do. */
export class BackchannelClient implements AsyncDisposable {
  readonly #socket: Socket;
  readonly #calls: ClientHttp2Session;
  readonly #offered: YamuxStream[] = [];
  #onOffer = () => {};

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.write("backchannel");
    const session = new YamuxSession(
      { side: "client", maxPeerStreams: 256 },
      {
        ...{ connection: socket, clock: systemClock },
        onStream: (stream) => {
          this.#offered.push(stream);
          this.#onOffer();
        },
      },
    );
    const calls = session.open();
    this.#calls = connectHttp2("http://node", { createConnection: () => calls });
    this.#calls.on("error", () => {});
  }

  static async connect(port: number, open: (port: number) => Socket = (at) => connect(at, "127.0.0.1")): Promise<BackchannelClient> {
    const socket = open(port);
    await once(socket, socket.listenerCount("secureConnect") > 0 ? "secureConnect" : "connect");
    return new BackchannelClient(socket);
  }

  /** Makes a unary call, for example of `gitaly.ServerService/ServerInfo`. */
  async call(name: string, request: object, headers: OutgoingHttpHeaders = {}): Promise<CallEnd> {
    const [service = "", method = ""] = name.split("/");
    const definition = serviceDefinitions[service]?.[method];
    if (!definition) throw new Error(`no method ${name}`);
    const message = definition.requestSerialize(request);
    const stream = this.#calls.request({
      ":method": "POST",
      ":path": `/${name}`,
      "content-type": "application/grpc",
      te: "trailers",
      ...headers,
    });
    let ending: Record<string, unknown> = {};
    stream.on("response", (all) => Object.assign(ending, all)).on("trailers", (all) => Object.assign(ending, all));
    const length = Buffer.alloc(5);
    length.writeUInt32BE(message.length, 1);
    stream.end(Buffer.concat([length, message]));
    const chunks: Buffer[] = [];
    for await (const chunk of stream) chunks.push(chunk);
    ending = { "grpc-status": -1, "grpc-message": "", ...ending };
    const body = Buffer.concat(chunks).subarray(5);
    const code = Number(ending["grpc-status"]);
    return {
      code,
      message: decodeURIComponent(String(ending["grpc-message"])),
      response: code === 0 ? definition.responseDeserialize(body) : undefined,
    };
  }

  /** The same with a sidechannel, over which the node gets `text`. Returns also what it sends there. */
  async talk(name: string, request: object, text: string, headers: OutgoingHttpHeaders = {}): Promise<CallEnd & { readonly said: string }> {
    const ending = this.call(name, request, { ...headers, "gitaly-sidechannel-id": "1" });
    const stream = await this.offered();
    stream.write(`ok${(text.length + 4).toString(16).padStart(4, "0")}${text}0000`, "latin1");
    const chunks: Buffer[] = [];
    for await (const chunk of stream.iterator({ destroyOnReturn: false })) chunks.push(chunk);
    stream.end();
    // The first bytes name the call.
    return { ...(await ending), said: Buffer.concat(chunks).toString("latin1").slice(19) };
  }

  /** The next stream that the node opens. */
  async offered(): Promise<YamuxStream> {
    while (this.#offered.length === 0) {
      await new Promise<void>((resolve) => {
        this.#onOffer = resolve;
      });
    }
    return this.#offered.shift() as YamuxStream;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#calls.destroy();
    this.#socket.destroy();
  }
}
