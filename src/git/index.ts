export { readArchiveRequest } from "./archive/upload-archive.ts";
export { createGit, defaultGitOptions, type GitOptions } from "./create-git.ts";
export { type CloneRequest, openRequest } from "./fetch/clone-request.ts";
export { emptyPack, packfileUrisResponse, type RemotePack } from "./fetch/clone-response.ts";
export { type FetchCommand, readFetchRequest } from "./fetch/fetch-request.ts";
export { Negotiation, type NegotiationStatistics } from "./fetch/negotiation.ts";
export { isReportedToClient } from "./fetch/reported-failure.ts";
export type { HistoryFilter } from "./filter-history.ts";
export type {
  AdvertiseOptions,
  ConfigEntry,
  Git,
  GitObject,
  GitService,
  GraphRequest,
  KnownObjects,
  ObjectInfo,
  OpenQuarantine,
  ReadCommand,
  ReadObjectOptions,
  UploadPackOptions,
  WriteToClient,
} from "./git.ts";
export type { CommitGraph } from "./graph/commit-graph.ts";
export { PathKey } from "./graph/path-key.ts";
export { initGitDir } from "./init-git-dir.ts";
export { allAlternates, alternatesFile, readAlternates } from "./objects/alternates.ts";
export { allIds, areCommitsIndexed, idsInIndex } from "./objects/index-ids.ts";
export type { ObjectDraft } from "./objects/object-draft.ts";
export { objectFiles } from "./objects/object-files.ts";
export { treeContent, treeOid } from "./objects/own-trees.ts";
export { findTreeEntry, isSymbolicLink, parseTree, type TreeEntry, typeOfMode } from "./objects/parse-tree.ts";
export { minObjectsForGraph } from "./packing/commit-graph.ts";
export type { GcOptions } from "./packing/gc.ts";
export { maxTopicObjects } from "./packing/layers.ts";
export { type PackedHistory, type PacksToReplace, type Repacked, totalObjects } from "./packing/packer.ts";
export type { CgroupsOptions } from "./processes/cgroups.ts";
export { outOfMemory } from "./processes/gated-child.ts";
export { isAtLeast } from "./processes/git-version.ts";
export type { HookDirectories } from "./processes/hook-environment.ts";
export { readLines, readRequestLines } from "./processes/read-lines.ts";
export type { ProgramOutput } from "./processes/run-interactive.ts";
export { abortOnReturn } from "./protocol/abort-on-return.ts";
export { refusal } from "./protocol/refusal.ts";
export { RequestSplitter } from "./protocol/request-splitter.ts";
export { sideBand } from "./protocol/side-band.ts";
export { untilAborted } from "./protocol/until-aborted.ts";
export { type BundleHeader, type OpenBundle, openBundle } from "./push/bundle.ts";
export type { CheckedTogether } from "./push/check-together.ts";
export type { Severity, Strictness } from "./push/fsck-flags.ts";
export type { WholePack } from "./push/join-packs.ts";
export { type LargeObject, makePack, type NewObject, objectIdOf } from "./push/make-pack.ts";
export { PushBody } from "./push/push-body.ts";
export type { MessageQueue } from "./push/push-progress.ts";
export { outcomeUnknownError, type PushOutcome, type PushReport, reportOf, unknownOutcome } from "./push/push-report.ts";
export { checkPushOptions, commandOverheadBytes, maxChanges as maxPushChanges, type PushRequest } from "./push/push-request.ts";
export { unpackProblem } from "./push/unpack-problem.ts";
export type { RefTransaction } from "./refs/ref-transaction.ts";
export type { Remote } from "./remote/remote-address.ts";
export type { RemoteFetch, RemoteRefs } from "./remote/remote-session.ts";
export type { ObjectSnapshot, RefScope, RepositorySnapshot, RepositoryView } from "./repository-view.ts";
export type { Verify } from "./signing/openpgp-keyring.ts";
export { readSignatureClaims } from "./signing/openpgp-signature.ts";
export type { Signer, SignerOptions } from "./signing/signer.ts";
