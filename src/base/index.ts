export type { AddedLater } from "./added-later.ts";
export {
  defaultGrpcPort,
  grpcSchemes,
  grpcUrl,
  hostPort,
  hostPortOf,
  parseAddressParts,
  parseGrpcAddress,
  socketPathOf,
  splitHostPort,
} from "./address.ts";
export { allOrAbort } from "./all-or-abort.ts";
export { Backoff, backoffMs, withJitter } from "./backoff.ts";
export { BatchQueue } from "./batch-queue.ts";
export { type ByteString, compareUtf8, displayText, foldCase, sameBytes, toByteString, trimBytes, trimTrailing } from "./bytes.ts";
export { type Caller, unknownCaller } from "./caller.ts";
export { findCgroupHierarchy, withAncestors } from "./cgroup-hierarchy.ts";
export {
  afterPollPhase,
  backgroundClock,
  type Clock,
  type Deadline,
  ProcessKeepAlive,
  platformDelay,
  startDeadline,
  systemClock,
} from "./clock.ts";
export { Coalescer } from "./coalescer.ts";
export { commaList } from "./comma-list.ts";
export { configFileVariable } from "./config-file-variable.ts";
export { crc32 } from "./crc32.ts";
export { type Deferred, deferred } from "./deferred.ts";
export { parseDuration, parseLifetime } from "./duration.ts";
export { entryLimit } from "./entry-limit.ts";
export { type Code, CodedError, errnoOf, type Fields, unwrapSuppressed } from "./errors.ts";
export { isNotFound, makeDir, readFileIfExists, undefinedIfNotFound, writeFileAtomic } from "./files.ts";
export { sendHttpRequest } from "./http-request.ts";
export { ipToBytes, networkOf, unmapIpv4Bytes, unmapIpv4Host } from "./ip-bytes.ts";
export { type LongArray, outlineJson } from "./json-outline.ts";
export { decodeLfsPointer, encodeLfsPointer, type LfsObjectId, lfsPointerCutoffBytes } from "./lfs-pointer.ts";
export { MemoryBudget, type MemoryReservation } from "./memory-budget.ts";
export { Mutex } from "./mutex.ts";
export { createNetworkFilter } from "./network-filter.ts";
export { packageRoot, packageVersion } from "./package-root.ts";
export { parseJson } from "./parse-json.ts";
export { defaultPlacement, type Placement, parseZoneText, zoneText } from "./placement.ts";
export { decodeUrlPart, standardPostgresUrl } from "./postgres-url.ts";
export { identifyProcess, isRunning, type ProcessIdentity } from "./process-identity.ts";
export { quarantineHolder, quarantinePath } from "./quarantine-path.ts";
export { type Random, randomHex, shuffle, systemRandom } from "./random.ts";
export {
  type ChangedRef,
  isLost,
  isUncompared,
  parseRefArgument,
  previewNote,
  refArgument,
  type Undo,
  uncomparedNote,
  undoOf,
} from "./ref-argument.ts";
export { checkRelativePath } from "./relative-path.ts";
export {
  checkRepositoryId,
  defaultStorageName,
  type KnownRepository,
  type QuarantineName,
  type RepositoryName,
  type RequestedRepository,
  wrongRepositoryError,
} from "./repository-name.ts";
export { newRequester, type Requester } from "./requester.ts";
export { Semaphore } from "./semaphore.ts";
export { shellQuote } from "./shell-quote.ts";
export { abortable, attribute, linkSignals, neverAborted, offAbort, onAbort, requesterOf, sharedAbortController } from "./signals.ts";
export { SingleFlight } from "./single-flight.ts";
export { parseSize } from "./size.ts";
export { forEachInSlices, mapInSlices, nextSlice, onePerTurn, runInSlices, runSteps, Slices, type Steps, sortSteps } from "./slices.ts";
export {
  type BackupReader,
  maxStoreReadBytes,
  type ObjectPart,
  type StoreReader,
} from "./store-reader.ts";
export { pipeThrough, readMessages, readWholeBody, writeMessage } from "./streams.ts";
export { decodeTextFile, normalizeText, readTextFile, withoutLineEnd } from "./text-file.ts";
export { expandPath, type PathContext } from "./user-path.ts";
export { setV8Flags } from "./v8-flags.ts";
