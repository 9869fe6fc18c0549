import * as inputs from "../support/grpc/oversized-requests.ts";
import { stalledFetch } from "../support/repository/stalled-fetch.ts";

/** The repository of the busy client. */
export interface Target {
  readonly url: string;
  readonly grpc: string;
  readonly tip: string;
}

/** Prepares a client's request, and returns the function that sends it. */
type Client = (target: Target, sized: (size: number) => number) => Promise<Send> | Send;
type Send = (signal: AbortSignal) => Promise<unknown>;

export const busyPath = "busy.git";

function posting(url: string, { path, headers, body }: inputs.HttpInput): Send {
  return async (signal) => await (await fetch(`${url}/${path}`, { method: "POST", headers, body, signal })).arrayBuffer();
}

export const cloning: Client = ({ url, tip }) => posting(url, inputs.manyHaves(0, tip));

/** Pushes a few hundred bytes that expand to 10^levels files, and requests their archive. */
async function archiving(url: string, levels: number): Promise<Send> {
  const objects = [inputs.rawObject("blob", "content\n")];
  for (let level = 0; level < levels; level++) {
    const entries = [..."0123456789"].map((name) => inputs.treeWith(name, objects[level] as inputs.RawObject).content);
    objects.push(inputs.rawObject("tree", Buffer.concat(entries)));
  }
  await inputs.sendInput(url, inputs.pushInput(["refs/heads/bomb"], [...objects, inputs.commitOf(objects[levels] as inputs.RawObject)]));
  return async (signal) => await (await fetch(`${url}/-/archive/bomb.tar.gz`, { signal })).body?.pipeTo(new WritableStream(), { signal });
}

export const abusiveClients: Readonly<Record<string, Client>> = {
  "128 MiB of ref prefixes": ({ url }, sized) => posting(url, inputs.longPrefixes(sized(2 ** 27))),
  "a million haves": ({ url, tip }, sized) => posting(url, inputs.manyHaves(sized(1e6), tip)),
  "400 refs, 2,000 deep": ({ url }, sized) => posting(url, inputs.deepRefs(sized(400), 2000)),
  "pushes of 100,000 refs": ({ url }, sized) => posting(url, inputs.manyRefs(sized(1e5))),
  "a tree 60,000 deep": ({ url }, sized) => posting(url, inputs.deepTree(sized(60_000))),
  "2,000 paths, 2,000 deep": ({ url }, sized) => posting(url, inputs.deepPaths(sized(2000), 2000)),
  "16 MiB of `{},`": ({ url }, sized) => posting(url, inputs.emptyJsonObjects(sized(2 ** 24))),
  "2 million empty gRPC fields": ({ grpc }, sized) => {
    const input = inputs.emptyRepeatedFields(sized(2e6), busyPath);
    return () => inputs.sendGrpcInput(grpc, input);
  },
  "archives of a billion files": ({ url }) => archiving(url, 9),
  "100 stalled fetches": ({ url, tip }, sized) => {
    return (signal) => Promise.all(Array.from({ length: sized(25) }, () => stalledFetch(url, tip, signal)));
  },
};
