import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { CodedError } from "../../../../src/base/index.ts";
import { callStatusOf, RedirectStatus, statusTrailers } from "../../../../src/grpc/server/errors.ts";
import { messageCodec } from "../../../../src/proto/index.ts";

test("an error that only says where another one passed gets the other's code", () => {
  const inner = new CodedError("repository_not_found", "repository not found");
  const outer = new CodedError("invalid_argument", "cannot list refs", {}, { cause: inner });
  expect(callStatusOf(outer, "")).toMatchObject({ code: status.NOT_FOUND, message: "repository not found" });
  expect(callStatusOf(new Error("wrapped", { cause: outer }), "").code).toBe(status.NOT_FOUND);
});

test("an error that says more than its cause keeps its own code", () => {
  const late = new CodedError("deadline_exceeded", "deadline passed");
  const away = new CodedError("store_unavailable", "the store does not answer", {}, { cause: late });
  expect(callStatusOf(away, "").code).toBe(status.UNAVAILABLE);
  const gone = new CodedError("artifact_missing", "an artifact is gone", {}, { cause: new CodedError("not_found", "no such object") });
  expect(callStatusOf(gone, "").code).toBe(status.DATA_LOSS);
});

test("an unknown outcome never becomes a status that clients retry by themselves", () => {
  const unknown = new CodedError("outcome_unknown", "fetch and compare", {}, { cause: new CodedError("store_unavailable", "away") });
  expect(callStatusOf(unknown, "").code).toBe(status.ABORTED);
  const wrapped = new CodedError("store_unavailable", "push failed", {}, { cause: unknown });
  expect(callStatusOf(wrapped, "").code).toBe(status.ABORTED);
});

test("the client sees no text of an unknown error, and a cycle of causes ends", () => {
  const loop = new Error("/home/user/.secret");
  loop.cause = loop;
  expect(callStatusOf(loop, "id-1")).toEqual({ code: status.INTERNAL, message: "internal error, correlation id id-1", details: [] });
  expect(callStatusOf(undefined, "id-2").code).toBe(status.INTERNAL);
});

test("a message becomes one short, well-formed line", () => {
  const { message } = callStatusOf(new CodedError("not_found", `a\nb\u0000${"é".repeat(5000)}\ud800`), "");
  expect(message.startsWith("a b é")).toBe(true);
  expect(message.isWellFormed()).toBe(true);
  expect(Buffer.byteLength(message)).toBeLessThanOrEqual(1030);
  expect(() => encodeURI(message)).not.toThrow();
});

test("an encoded redirect stays below 8 KiB and keeps the first owners", () => {
  const owners = Array.from({ length: 30 }, (_, i) => ({
    node: `n${i}-${"x".repeat(125)}`,
    address: `grpc://${"h".repeat(250)}:1`,
    zone: "z",
  }));
  const { details, code } = callStatusOf(new RedirectStatus("elsewhere ".repeat(200), { owners, ringFingerprint: "0123456789abcdef" }), "");
  expect(code).toBe(status.FAILED_PRECONDITION);
  const encoded = statusTrailers({ code, message: "é".repeat(500), details })["grpc-status-details-bin"];
  expect(encoded).toHaveProperty(
    "length",
    expect.toSatisfy((length: number) => length > 5 * 1024 && length < 8 * 1024),
  );
  const redirect = messageCodec<object, { owners: { node: string }[] }>("gitaly_gossip.v1.RedirectError").decode(
    details[0]?.bytes ?? Buffer.alloc(0),
  );
  expect(redirect.owners.length).toBeGreaterThan(5);
  expect(redirect.owners[0]?.node).toBe(owners[0]?.node);
});

test("the trailers have the message in printable ASCII, and no details if there are none", () => {
  const { code, message, details } = callStatusOf(new CodedError("conflict", "100 % é"), "");
  expect(statusTrailers({ code, message, details })).toEqual({ "grpc-status": status.ABORTED, "grpc-message": "100%20%25%20%C3%A9" });
});
