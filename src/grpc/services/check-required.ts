import { CodedError } from "../../base/index.ts";

/** Checks required fields. Errors: `invalid_argument` with the text in `problems` for the first empty one. */
export function checkRequired<T extends object, K extends keyof T>(
  message: T,
  problems: Readonly<Record<K, string>>,
): asserts message is T & { readonly [P in K]: NonNullable<T[P]> } {
  for (const [name, problem] of Object.entries<string>(problems)) {
    const value: unknown = message[name as K];
    const isEmpty = !value || (Buffer.isBuffer(value) && value.length === 0);
    if (isEmpty) throw new CodedError("invalid_argument", problem);
  }
}
