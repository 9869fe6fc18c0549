import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { CodedError, packageRoot } from "../../../base/index.ts";
import { openPolicy } from "../../../policy/admission/index.ts";
import type { Pages } from "../page.ts";

const types: Readonly<Record<string, string>> = {
  "pages.css": "text/css; charset=utf-8",
  "pages.js": "text/javascript; charset=utf-8",
  "icon.svg": "image/svg+xml",
};

const files = new Map(
  Object.keys(types).map((name) => {
    const content = readFileSync(join(packageRoot, "src", "http", "ui", "assets", name));
    return [name, { content, version: createHash("sha256").update(content).digest("base64url").slice(0, 12) }];
  }),
);

/** The URL of a static asset. It includes a content hash, so browsers can cache it forever. */
export function assetUrl(basePath: string, name: string): string {
  return `${basePath}/-/assets/${files.get(name)?.version}/${name}`;
}

export const assetPages: Pages = {
  assets: {
    policy: openPolicy,
    serve: async (_request, rest) => {
      const name = rest.slice(rest.indexOf("/") + 1);
      const file = files.get(name);
      if (!file) throw new CodedError("not_found", "not found");
      // A page from a newer node may request the asset from an older one.
      const isCurrent = rest.startsWith(`${file.version}/`);
      const cache = isCurrent ? "public, max-age=31536000, immutable" : "no-cache";
      return { headers: { "Content-Type": types[name] ?? "", "Cache-Control": cache, Pragma: "", Expires: "" }, body: file.content };
    },
  },
};
