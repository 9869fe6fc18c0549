import type { CodedError } from "../base/index.ts";

/** The message of a store's error, with the store's response. */
export function describeFailure({ message, fields }: CodedError): string {
  return typeof fields["answer"] === "string" ? `${message} (${fields["answer"]})` : message;
}
