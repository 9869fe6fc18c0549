import type { Agent } from "node:http";
import type { BlobServiceClient, StoragePipelineOptions } from "@azure/storage-blob";
import type { Clock } from "../../base/index.ts";
import { badUrl } from "../common/bucket-url.ts";
import { importPeer } from "../common/import-peer.ts";
import { createDirectAgent } from "../common/store-proxy.ts";
import type { AzureAccount } from "./url.ts";

export type AzureSdk = typeof import("@azure/storage-blob");

/** The SDK's client for an account, and its connection pool. */
export interface AzureClient {
  readonly service: BlobServiceClient;
  readonly agent: Agent;
}

/** Sends no request. Errors: `bad_config`. */
export async function createAzureClient(sdk: AzureSdk, account: AzureAccount, clock: Clock): Promise<AzureClient> {
  // A retry by the SDK could find the blob of its own first attempt and report "occupied". Our callers retry, and handle that case.
  const options: StoragePipelineOptions = { retryOptions: { maxTries: 1 } };
  const { url, credential } = await defaultClient(sdk, account, options);
  const agent = createDirectAgent(url, clock);
  const pipeline = sdk.newPipeline(credential, options);
  pipeline.factories.push({
    create: (next) => ({
      sendRequest(request) {
        // With a proxy, the SDK has chosen its own agent.
        request.agent ??= agent;
        return next.sendRequest(request);
      },
    }),
  });
  return { service: new sdk.BlobServiceClient(url, pipeline), agent };
}

async function defaultClient(sdk: AzureSdk, account: AzureAccount, options: StoragePipelineOptions): Promise<BlobServiceClient> {
  switch (account.kind) {
    case "key":
      return new sdk.BlobServiceClient(account.endpoint, new sdk.StorageSharedKeyCredential(account.name, account.key), options);
    case "sas":
      return new sdk.BlobServiceClient(`${account.endpoint}?${account.token}`, undefined, options);
    case "connection string":
      try {
        return sdk.BlobServiceClient.fromConnectionString(account.connectionString, options);
      } catch {
        throw badUrl("AZURE_STORAGE_CONNECTION_STRING is not the connection string of a storage account");
      }
    case "identity": {
      if (!account.endpoint.startsWith("https:")) {
        throw badUrl("Microsoft Entra credentials need protocol=https; over http, set AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN");
      }
      const { DefaultAzureCredential } = await importPeer("azblob", () => import("@azure/identity"));
      try {
        return new sdk.BlobServiceClient(account.endpoint, new DefaultAzureCredential(), options);
      } catch (error) {
        throw badUrl(`the Azure credentials are misconfigured: ${error instanceof Error ? error.message : error}`);
      }
    }
  }
}
