import { CodedError } from "../../base/index.ts";

/** Marks a failure whose reason was sent to the client. */
export function reportedFailure({ code, message, fields }: CodedError): CodedError {
  return new CodedError(code, message, { ...fields, answered: true });
}

/** Whether the response to a failed fetch ended with a protocol error message. Such a response is complete and needs no other error. */
export function isReportedToClient(error: unknown): boolean {
  return CodedError.is(error) && error.fields["answered"] === true;
}
