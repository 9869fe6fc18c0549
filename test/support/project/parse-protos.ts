import { createRequire } from "node:module";
import { join } from "node:path";
import protobuf from "protobufjs";
import { protoDir } from "../../../src/proto/index.ts";

/** Parses these files of proto/, and those that they import. */
export function parseProtos(paths: string[]): protobuf.Root {
  // protobufjs ships the descriptor's messages, but does not resolve an import of them.
  const root = protobuf.Root.fromJSON(createRequire(import.meta.url)("protobufjs/google/protobuf/descriptor.json"));
  root.resolvePath = (_origin, target) => {
    if (target === "google/protobuf/descriptor.proto") return null;
    return target.startsWith("google/protobuf/") ? target : join(protoDir, target);
  };
  return root.loadSync(paths);
}
