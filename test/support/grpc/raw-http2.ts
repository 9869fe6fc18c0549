import { once } from "node:events";
import { connect, type Socket } from "node:net";

/** The types of HTTP/2's frames that the tests write themselves. */
export const frameType = { headers: 1, settings: 4, goaway: 7 } as const;
const endHeaders = 4;

/** One frame of HTTP/2, whether it makes sense or not. */
export function http2Frame(type: number, flags: number, stream: number, payload: Uint8Array = Buffer.alloc(0)): Buffer {
  const head = Buffer.alloc(9);
  head.writeUIntBE(payload.length, 0, 3);
  head.writeUInt8(type, 3);
  head.writeUInt8(flags, 4);
  head.writeUInt32BE(stream, 5);
  return Buffer.concat([head, payload]);
}

/** The frame that begins a call. The header names and values are written in full, and are shorter than 127 bytes. */
export function callHeaders(stream: number, path: string, more: Readonly<Record<string, string>> = {}): Buffer {
  const headers = {
    ":method": "POST",
    ":scheme": "http",
    ":path": path,
    ":authority": "test",
    "content-type": "application/grpc",
    ...more,
  };
  const text = (value: string) => Buffer.from(`${String.fromCharCode(value.length)}${value}`, "latin1");
  const fields = Object.entries(headers).flatMap(([name, value]) => [Buffer.alloc(1), text(name), text(value)]);
  return http2Frame(frameType.headers, endHeaders, stream, Buffer.concat(fields));
}

/** Connects to HOST:PORT and says what every client of HTTP/2 says first. The connection stays open when the server ends its side. */
export async function rawHttp2(address: string): Promise<Socket> {
  const [host = "", port] = address.split(":");
  const socket = connect({ port: Number(port), host, allowHalfOpen: true });
  socket.on("error", () => {});
  await once(socket, "connect");
  socket.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
  socket.write(http2Frame(frameType.settings, 0, 0));
  return socket;
}
