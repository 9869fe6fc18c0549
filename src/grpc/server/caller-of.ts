import { isIP } from "node:net";
import { type Caller, CodedError, splitHostPort } from "../../base/index.ts";
import { metadataText, type ServerCall } from "./server-call.ts";

const maxLength = 200;

/** The caller of an RPC. GitLab's clients pass the end user and the user's address in the metadata. */
export function callerOf({ method, metadata, peer, correlationId }: ServerCall): Caller {
  const metadataValue = (key: string) => metadataText(metadata, key)?.slice(0, maxLength) || undefined;
  const userId = metadataValue("user_id");
  // GitLab gives the bare number here.
  const glId = userId?.replace(/^\d+$/, "user-$&");
  const remoteIp = metadataValue("remote_ip");
  const address = hostOf(remoteIp ?? metadataValue("gitaly-relayed") ?? peer);
  // gRPC sends binary metadata in base64, with or without padding, and joins repeated values with commas.
  const context = metadataText(metadata, "gitaly-client-context-bin")?.split(",")[0];
  return {
    user: metadataValue("username") ?? glId ?? "",
    address,
    action: method.name,
    correlationId,
    ...(glId !== undefined && { glId }),
    ...(remoteIp !== undefined && isIP(address) !== 0 && { forwardedFor: address }),
    ...(context && { clientContext: Buffer.from(context, "base64").toString("base64") }),
  };
}

/** A caller without the token, whose metadata proves nothing. */
export function untrustedCaller({ method, peer, correlationId }: ServerCall): Caller {
  return { user: "", address: hostOf(peer), action: method.name, correlationId };
}

interface NamedUser {
  readonly glId?: string;
  readonly glUsername?: string;
  readonly user?: NamedUser | null;
  readonly header?: NamedUser | null;
}

/** The user whom the first message of a write names, if any. */
export function userIn(message: NamedUser): Pick<Caller, "user" | "glId"> | undefined {
  const { glId = "", glUsername = "" } = message.header?.user ?? message.user ?? message;
  return glId === "" ? undefined : { user: glUsername || glId, glId };
}

/**
 * The user whose key `gitaly ssh-shell` has seen. GitLab's programs name none, because GitLab has authorized the request already. Errors:
 * `invalid_argument`.
 */
export function sshUserOf({ metadata }: ServerCall): string | undefined {
  const text = metadataText(metadata, "gitaly-ssh-user");
  if (text === undefined) return undefined;
  try {
    const name = decodeURIComponent(text);
    if (name !== "" && name.length <= maxLength) return name;
  } catch {
    // Falls through to the error below.
  }
  throw new CodedError("invalid_argument", "gitaly-ssh-user is not a percent-encoded name");
}

function hostOf(address: string): string {
  return splitHostPort(address)?.host ?? address;
}
