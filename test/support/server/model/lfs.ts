import { strictEqual } from "node:assert";
import { createHash } from "node:crypto";

interface Action {
  readonly href: string;
  readonly header?: Record<string, string>;
}

export function lfsOid(content: string): string {
  return createHash("sha256").update(content).digest("hex");
}

/** Uploads an LFS object to the repository at `url`, unless it has the object. */
export async function uploadLfs(url: string, content: string): Promise<void> {
  const action = await batch(url, "upload", content);
  if (!action) return;
  const response = await fetch(action.href, { method: "PUT", headers: action.header ?? {}, body: content });
  strictEqual(response.status, 200, await response.text());
}

/** Downloads the LFS object that has this content. Undefined if the repository does not have it. */
export async function downloadLfs(url: string, content: string): Promise<string | undefined> {
  const action = await batch(url, "download", content);
  return action && (await (await fetch(action.href, { headers: action.header ?? {} })).text());
}

async function batch(url: string, operation: "upload" | "download", content: string): Promise<Action | undefined> {
  const type = "application/vnd.git-lfs+json";
  const body = JSON.stringify({ operation, objects: [{ oid: lfsOid(content), size: content.length }] });
  const response = await fetch(`${url}/info/lfs/objects/batch`, { method: "POST", headers: { "Content-Type": type, Accept: type }, body });
  strictEqual(response.status, 200);
  const { objects } = (await response.json()) as { objects: { actions?: Record<string, Action> }[] };
  return objects[0]?.actions?.[operation];
}
