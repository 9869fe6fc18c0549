import { join } from "node:path";
import * as z from "zod";
import { CodedError, parseJson, readFileIfExists, writeFileAtomic } from "../../base/index.ts";

const isEmbedded = (url: string) => URL.canParse(url) && new URL(url).protocol === "file:" && new URL(url).host === "";

const schema = z
  .object({
    clusterId: z.string().regex(/^[0-9a-f]{32}$/),
    objectStorageUrl: z.string().refine((url) => URL.canParse(url)),
    objectStorageEmbedded: z.boolean(),
    databaseDirectory: z.string(),
    databaseUrls: z.array(z.string().refine((url) => URL.canParse(url))),
    replicas: z.number().int().min(1),
    hashSeed: z.string().regex(/^\d{1,20}$/),
  })
  .refine(({ objectStorageEmbedded, objectStorageUrl }) => !objectStorageEmbedded || isEmbedded(objectStorageUrl), {
    path: ["objectStorageUrl"],
  });

/** Where a cluster stores its data and how its ring is set up, as a member reports it. Contains no secrets. */
export type ClusterFacts = z.infer<typeof schema>;

/** Extracts and validates the cluster's facts from a member's response. Errors: `protocol_error`. */
export function clusterFactsOf(response: Readonly<Record<keyof ClusterFacts, unknown>>): ClusterFacts {
  const parsed = schema.safeParse(response);
  if (parsed.success) return parsed.data;
  const wrong = [...new Set(parsed.error.issues.map(({ path }) => path.join(".")))].join(", ");
  throw new CodedError("protocol_error", "a member's bootstrap response is malformed", { wrong });
}

/**
 * Reads `<data dir>/cluster.json`, which a joiner writes so that its later starts need no peer. Errors: `bad_config` if the file is
 * damaged.
 */
export function readClusterFile(dataDir: string): ClusterFacts | undefined {
  const file = join(dataDir, "cluster.json");
  const text = readFileIfExists(file);
  if (text === undefined) return undefined;
  const parsed = schema.safeParse(parseJson(text));
  if (!parsed.success) throw new CodedError("bad_config", "cluster.json is damaged; remove it to ask the cluster again", { file });
  return parsed.data;
}

/** Writes `<data dir>/cluster.json`. */
export function writeClusterFile(dataDir: string, facts: ClusterFacts): void {
  writeFileAtomic(join(dataDir, "cluster.json"), `${JSON.stringify(facts, null, 2)}\n`);
}
