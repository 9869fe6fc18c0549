import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { CodedError } from "../../base/index.ts";
import {
  clusterIdKey,
  type ObjectStore,
  type OpenObjectStoreDeps,
  openFilesystemStore,
  openObjectStore,
  redactStoreUrl,
} from "../../objectstore/index.ts";
import { repositoriesPrefix } from "../records/keys.ts";
import { type CopyRequest, copyBetweenStores } from "./copy-between-stores.ts";
import { type Activation, activate } from "./move-source.ts";
import type { CopyCounts } from "./pass.ts";

/** The URLs of two stores, as in `object_storage.url`, and callbacks. */
export interface CopyStoreOptions extends CopyRequest {
  readonly from: string;
  readonly to: string;
}

/** Opens two stores and runs one pass of a copy. Errors: `bad_config` if they overlap, and those of `copyBetweenStores`. */
export async function copyStore(options: CopyStoreOptions, deps: OpenObjectStoreDeps, signal: AbortSignal): Promise<CopyCounts> {
  const { from, to } = options;
  const [outer = "", inner = ""] = [locationOf(from, "FROM"), locationOf(to, "TO")].sort();
  if (inner.startsWith(outer)) {
    const problem = inner === outer ? "FROM and TO are the same store" : "one store lies inside the other; choose a TO outside of FROM";
    throw new CodedError("bad_config", problem, { from: redactStoreUrl(from), to: redactStoreUrl(to) });
  }
  await using source = await openSource(from, "FROM", deps);
  await using target = await openObjectStore(to, deps).catch(blame("TO"));
  return await copyBetweenStores(options, { ...deps, source, target }, signal);
}

/** Opens a store, and undoes its move or makes it a served copy. Errors: `bad_config`, and those of `activate`. */
export async function activateStore(url: string, deps: OpenObjectStoreDeps, signal: AbortSignal): Promise<Activation> {
  checkUrl(url, "STORE");
  await using store = await openObjectStore(url, deps, { create: false }).catch(blame("STORE"));
  return await activate({ ...deps, store }, signal);
}

/** Opens an existing store to read it. Errors name `argument`: `bad_config`, `failed_precondition`. */
export async function openSource(url: string, argument: string, deps: OpenObjectStoreDeps): Promise<ObjectStore> {
  checkUrl(url, argument);
  return await openExisting(url, deps).catch(blame(argument));
}

async function openExisting(url: string, deps: OpenObjectStoreDeps): Promise<ObjectStore> {
  const directory = directoryOf(url);
  if (directory === undefined) return await openObjectStore(url, deps);
  const has = (name: string) => existsSync(join(directory, name));
  if (![clusterIdKey, repositoriesPrefix].some(has)) {
    throw new CodedError("failed_precondition", "the source holds no cluster", { store: redactStoreUrl(url) });
  }
  // A node's data directory has a cluster-id too, beside its database and that one's password.
  if (!has(repositoriesPrefix) && ["objects", "cache", "postgres"].some(has)) {
    const message = "this is a node's data directory; give the store's URL, or the directory objects in it";
    throw new CodedError("failed_precondition", message, { store: redactStoreUrl(url) });
  }
  return await openFilesystemStore({ directory, readsFlatSlots: true }, deps);
}

/** The store's endpoint, account, bucket and prefix, ending in a slash. */
function locationOf(url: string, argument: string): string {
  checkUrl(url, argument);
  const directory = directoryOf(url);
  if (directory !== undefined) return join(withLinksResolved(directory), "/");
  const { protocol, host, username, pathname, searchParams } = new URL(url);
  const endpoint = searchParams.get("endpoint")?.replace(/\/+$/, "") ?? "";
  const account = protocol === "azblob:" ? [searchParams.get("storage_account") ?? username, searchParams.get("domain") ?? ""] : [];
  return [protocol, endpoint, ...account, host, ...pathname.split("/").filter((segment) => segment !== ""), ""].join("/");
}

function checkUrl(url: string, argument: string): void {
  if (!URL.canParse(url)) throw new CodedError("bad_config", `${argument} is neither a store URL nor a path that starts with /, ./ or ~`);
}

function directoryOf(url: string): string | undefined {
  const { protocol, host } = new URL(url);
  return protocol === "file:" && host === "" ? fileURLToPath(url) : undefined;
}

function withLinksResolved(path: string): string {
  return existsSync(path) ? realpathSync(path) : join(withLinksResolved(dirname(path)), basename(path));
}

/** The drivers' errors name the setting that usually holds the URL. */
function blame(argument: string): (error: unknown) => never {
  return (error) => {
    if (!CodedError.is(error)) throw error;
    const { key: _key, setting: _setting, ...fields } = error.fields;
    const message = error.message.replaceAll("object_storage.url", argument);
    throw new CodedError(error.code, message.includes(argument) ? message : `${argument}: ${message}`, fields, { cause: error });
  };
}
