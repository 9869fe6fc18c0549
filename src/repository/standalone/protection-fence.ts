import type { ByteString } from "../../base/index.ts";

/**
 * An entry in the `config` of a repository with protected branches. Git ignores the include, since the file does not exist. Earlier releases,
 * which would ignore the protection, parse `config` from standard input, where a relative include is an error: they refuse the repository.
 */
export const protectionFence = { name: "include.path", value: "gitaly-protected-branches" } as const;

const fenceLine = new RegExp(`^\\t?path = ${protectionFence.value}$`, "gm");

/** The text of a `config` file in a form that git parses from standard input. */
export function withoutFence(config: ByteString): ByteString {
  return config.replace(fenceLine, "");
}
