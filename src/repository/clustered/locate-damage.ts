import { CodedError } from "../../base/index.ts";

/**
 * A rejection handler for an operator's command. Clients see only an error's message, and the damage may be in another repository of the
 * pool than the one that they named, so this adds to the message where it is.
 */
export function locateDamage(error: unknown): never {
  if (!CodedError.is(error, "corrupt")) throw error;
  const { relativePath, path, generation, key } = error.fields;
  const location = Object.entries({ repository: relativePath ?? path, generation, key })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}: ${value}`);
  throw location.length === 0 ? error : new CodedError("corrupt", `${error.message} (${location.join(", ")})`, error.fields);
}
