import type { EventEmitter } from "node:events";
import type { Socket } from "node:net";
import pg from "pg";
import { CodedError } from "../../base/index.ts";

/** The driver's protocol connection. It emits each message of the server. */
export interface ProtocolConnection extends EventEmitter {
  readonly stream: Socket;
  /** Texts of the statements that the server has prepared, by name. */
  parsedStatements: Readonly<Record<string, string>>;
  connect(port: number, host: string): void;
  connect(path: string): void;
  requestSsl(): void;
  cancel(processID: number, secretKey: number): void;
}

/** Every private field of the driver's client that the library uses. */
interface ClientInternals {
  readonly connection: ProtocolConnection;
  readonly connectionParameters: { options: string | undefined };
  readonly host: string;
  readonly port: number;
  readonly ssl: object | boolean;
  readonly sslNegotiation: string;
  /** The cancel key. Null until the server has sent it. */
  readonly processID: number | null;
  readonly secretKey: number | null;
  /** False while the server's response is incomplete. Absent before the first response, so it cannot be checked at startup. */
  readonly readyForQuery?: boolean;
  password: unknown;
}

/** The private fields of a client. No other file casts the driver's objects. */
export function internalsOf(client: pg.ClientBase): ClientInternals {
  return client as unknown as ClientInternals;
}

/** A new protocol connection with the TLS settings of `client`. */
export function connectionLike(client: pg.ClientBase): ProtocolConnection {
  const { ssl, sslNegotiation } = internalsOf(client);
  return new pg.Connection({ ssl, sslNegotiation } as pg.ConnectionConfig) as unknown as ProtocolConnection;
}

const requiredFields = [
  ...["host", "port", "ssl", "sslNegotiation", "processID", "secretKey", "password", "getTransactionStatus"],
  ...["prependListener", "stream", "parsedStatements", "connect", "requestSsl", "cancel"].map((name) => `connection.${name}`),
  "connectionParameters.options",
];

/** Checks that the installed driver has these fields. Errors: `bad_config`. */
export function checkDriverInternals(client: object = new pg.Client({ ssl: false, sslnegotiation: "postgres" } as pg.ClientConfig)): void {
  const missing = requiredFields.filter((path) => !has(client, path.split(".")));
  if (missing.length === 0) return;
  const message = "the installed version of pg is not supported; install the one that this package's package.json names";
  throw new CodedError("bad_config", message, { missing });
}

function has(value: unknown, [name, ...rest]: readonly string[]): boolean {
  if (name === undefined) return true;
  return typeof value === "object" && value !== null && name in value && has(Reflect.get(value, name), rest);
}
