import { CodedError } from "../../base/index.ts";

/** Marks a failure whose reason was sent to the client. */
export function answeredFailure({ code, message, fields }: CodedError): CodedError {
  return new CodedError(code, message, { ...fields, answered: true });
}

/** Whether the answer to a failed fetch ended with an error message of the protocol. Such an answer is complete and needs no other error. */
export function isAnswered(error: unknown): boolean {
  return CodedError.is(error) && error.fields["answered"] === true;
}
