import type { ByteString } from "../base/index.ts";
import type { Rejection } from "./ref-problem.ts";

/** One ref change of a push. Object ids are lower-case hex; all zeros means "absent". */
export interface RefUpdate {
  readonly ref: ByteString;
  readonly oldOid: string;
  readonly newOid: string;
  /** The object to which an annotated tag at `newOid` peels. */
  readonly peeledOid?: string;
}

/** The result of one ref update. `unknown`: the store did not report whether the update was committed. */
export type RefResult =
  | { readonly ref: ByteString; readonly status: "ok" }
  | ({ readonly ref: ByteString; readonly status: "rejected" } & Rejection)
  | { readonly ref: ByteString; readonly status: "unknown"; readonly reason: string };

/** Which commands of an entry of the hooks' outbox a commit has applied. */
export interface CommittedEntry {
  /** 32 hex digits. */
  readonly id: string;
  /** One bit for each command, the lowest first. */
  readonly moved: Uint8Array;
}
