import { join } from "node:path";
import * as z from "zod";
import { readFileIfExists, writeFileAtomic } from "../../base/index.ts";
import type { DecidedRing } from "../membership/ring-settings.ts";

const schema = z.object({
  clusterId: z.string(),
  replicas: z.number().int().min(1).optional(),
  hashSeed: z
    .string()
    .regex(/^\d{1,20}$/)
    .transform(BigInt)
    .optional(),
});

const fileOf = (dataDir: string) => join(dataDir, "ring.json");

/** The ring settings that the node inherited from its cluster. Undefined if the file is missing, damaged or of another cluster. */
export function readPersistedRing(dataDir: string, clusterId: string): DecidedRing | undefined {
  try {
    const { clusterId: ofFile, ...ring } = schema.parse(JSON.parse(readFileIfExists(fileOf(dataDir)) ?? "null"));
    return ofFile === clusterId ? ring : undefined;
  } catch {
    return undefined;
  }
}

/** Persists inherited ring settings, for a start at which no member responds. */
export function persistRing(dataDir: string, clusterId: string, { replicas, hashSeed }: DecidedRing): void {
  const text = `${JSON.stringify({ clusterId, replicas, hashSeed: hashSeed?.toString() })}\n`;
  if (readFileIfExists(fileOf(dataDir)) !== text) writeFileAtomic(fileOf(dataDir), text);
}
