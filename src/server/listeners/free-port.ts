import { CodedError, errnoOf, hostPort } from "../../base/index.ts";

/** How many ports after its default one a listener tries. */
const portRange = 200;

export interface WantedAddress {
  readonly host: string;
  readonly port: number;
  /** The operator configured this port, so no other one will do. */
  readonly explicit: boolean;
}

/**
 * Listens on the requested port. If that is a default and in use, listens on the next free one. `avoid` holds ports that are left free
 * because a peer is expected to use them. Errors: `failed_precondition` with the address.
 */
export async function listenOnFree<T>(
  name: string,
  wanted: WantedAddress,
  avoid: ReadonlySet<number>,
  listen: (host: string, port: number) => Promise<T>,
): Promise<T> {
  const last = wanted.explicit || wanted.port === 0 ? wanted.port : Math.min(wanted.port + portRange, 65535);
  for (let port = wanted.port; ; port++) {
    if (!wanted.explicit && avoid.has(port)) continue;
    try {
      return await listen(wanted.host, port);
    } catch (error) {
      // A kernel without IPv6 has only the IPv4 part of "every interface".
      if (wanted.host === "::" && hasErrno(error, "EAFNOSUPPORT"))
        return await listenOnFree(name, { ...wanted, host: "0.0.0.0" }, avoid, listen);
      if (!hasErrno(error, "EADDRINUSE")) throw error;
      if (port >= last)
        throw new CodedError(
          "failed_precondition",
          "the listener's port is taken",
          { listener: name, address: hostPort(wanted.host, wanted.port) },
          { cause: error },
        );
    }
  }
}

function hasErrno(error: unknown, errno: string): boolean {
  for (let current: unknown = error; current instanceof Error; current = current.cause) {
    if (errnoOf(current) === errno) return true;
  }
  return false;
}
