import { grpcPeerOf, peerClient } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { nodeStarting } from "../../grpc/services/index.ts";
import type { HttpAccess } from "../../policy/auth/index.ts";
import type { NodeMode } from "../node-mode.ts";
import type { NodeParts } from "../node-parts.ts";
import { gitlabOptions } from "../open-hooks.ts";
import { accessSettings } from "./access-settings.ts";
import { digestScripts } from "./script-digests.ts";
import { SettingsCheck } from "./settings-check.ts";

/** Connects the comparison of settings to a node's files, store and peers. Errors: `bad_config`. */
export async function openSettingsCheck(config: Config, parts: NodeParts, mode: NodeMode, httpAccess: HttpAccess): Promise<SettingsCheck> {
  const { clock, random, views, tls, git } = parts;
  // The hooks read GitLab's files only at the start too.
  const gitlab = config.gitlab && (await gitlabOptions(config.gitlab));
  return new SettingsCheck({
    clock,
    random,
    view: () => views.current,
    readSettings: async (signal) =>
      accessSettings(config, {
        passwordHashes: await httpAccess.passwordHashes(),
        scripts: await digestScripts(config.hooks.customHooksDir, signal),
        clientCa: tls.clientCa,
        gitlab,
        signer: git.signer,
      }),
    readStoreSecret: (signal) => mode.presence?.readStoreSecret?.(signal) ?? Promise.reject(nodeStarting()),
    fetchDigests: async (member, signal) => {
      await using client = peerClient(grpcPeerOf(member), { token: config.auth.token, tls: tls.forCalls });
      return await client.cluster.digestSettings({}, { signal });
    },
  });
}
