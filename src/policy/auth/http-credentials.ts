/** A user's name and password. */
export interface Credentials {
  readonly user: string;
  readonly password: string;
}

/**
 * The user name sent with a token. "" if it is the token itself, as some clients send it, because names are stored and displayed widely.
 */
export function tokenUserName({ user, password }: Credentials): string {
  return user === password ? "" : user;
}

const scheme = /^basic +([A-Za-z0-9+/=_-]+)$/i;
const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Parses an `Authorization` header with Basic credentials, without verifying them. Undefined if they are missing or malformed. */
export function readCredentials(authorization: string | undefined): Credentials | undefined {
  const encoded = scheme.exec(authorization?.trim() ?? "")?.[1];
  if (encoded === undefined) return undefined;
  try {
    const text = utf8.decode(Buffer.from(encoded, "base64"));
    const colon = text.indexOf(":");
    return colon < 0 || /\p{Cc}/u.test(text) ? undefined : { user: text.slice(0, colon), password: text.slice(colon + 1) };
  } catch {
    return undefined;
  }
}
