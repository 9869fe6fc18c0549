const schemes = /^(postgres(ql)?(\+\w+)?|postgis|pg|pgsql|psql|tcp|socket)$/i;

/**
 * Rewrites a connection string of the driver `pg` as an equivalent `postgres://` or `postgresql://` URL that `URL` can parse.
 * `pg` also takes other schemes, `socket:DIR?db=NAME`, `DIR NAME`, and a user without a host. Returns any other text unchanged.
 */
export function standardPostgresUrl(text: string): string {
  if (text.startsWith("/")) {
    const [host = "", database = ""] = text.split(" ");
    return `postgres:///${encodeURI(database)}?${new URLSearchParams({ host })}`;
  }
  const [, scheme = "", authority, path = "", query = ""] = /^([^:/?#]+):(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?/s.exec(text) ?? [];
  const isSocket = scheme.toLowerCase() === "socket";
  if (!schemes.test(scheme) || (authority === undefined && !isSocket)) return text;
  if (!isSocket && !authority?.endsWith("@")) return /^postgres(ql)?$/.test(scheme) ? text : `postgres${text.slice(scheme.length)}`;
  const parameters = new URLSearchParams(query);
  const [, user, password] = /^([^:]*)(?::(.*))?@/s.exec(authority ?? "") ?? [];
  if (user && !parameters.get("user")) parameters.set("user", decodeUrlPart(user));
  if (password && !parameters.get("password")) parameters.set("password", decodeUrlPart(password));
  if (!isSocket) return `postgres://${path}?${parameters}`;
  const database = parameters.get("db") ?? "";
  parameters.delete("db");
  parameters.set("host", decodeUrlPart(path));
  return `postgres:///${encodeURI(database)}?${parameters}`;
}

/** Decodes a part of such a URL. Like `pg`, takes a part with a stray `%` literally. */
export function decodeUrlPart(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
