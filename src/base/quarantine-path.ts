/**
 * The `git_object_directory` under which requests can read a quarantine. `secret` must be unguessable. `node` is the member that holds the
 * quarantine; "" on a standalone node.
 */
export function quarantinePath(secret: string, node: string): string {
  return node === "" ? `objects/${secret}` : `objects/${secret}@${Buffer.from(node).toString("base64url")}`;
}

/** The name of the member that a `git_object_directory` identifies; undefined if it identifies none. */
export function quarantineHolder(path: string): string | undefined {
  const [, node] = /^objects\/[^/@]+@([\w-]+)$/.exec(path) ?? [];
  return node === undefined ? undefined : Buffer.from(node, "base64url").toString();
}
