import * as z from "zod";
import { CodedError, displayText } from "../base/index.ts";
import type { WriteToClient } from "../git/index.ts";
import { type GitlabClient, type GitlabResponse, parseResponse } from "./gitlab-client.ts";
import { formatGitlabMessages, messagesSchema } from "./gitlab-messages.ts";
import {
  commandLines,
  type HookedPush,
  hasUtf8Names,
  type InspectedDirectories,
  type Inspector,
  type Listener,
  nonUtf8Reason,
  type Refusal,
  undecidedRefusal,
} from "./hooked-push.ts";
import { messageText } from "./message-text.ts";

const allowedSchema = z.object({ status: z.boolean(), message: messageText.nullish() });
const reasonText = messageText.catch("");
/** GitLab's own code gives a reason as `message`, its API framework and middleware as `error`. */
const refusalSchema = z.object({ message: reasonText, error: reasonText });
const preReceiveSchema = z.object({ reference_counter_increased: z.boolean() });

const declined = "pre-receive hook declined";

/** Asks GitLab whether a push is allowed. Runs before all other hooks. Writes by GitLab's own services skip it. */
export function gitlabAccess(client: GitlabClient): Inspector {
  return {
    moment: "pre-receive",
    ask: async (push, directories, writeToClient, signal) => {
      if (push.caller.isProgram) return undefined;
      const { glId = "", glRepository = "", protocol = "http" } = push.caller;
      const identity = identityOf(glId);
      if (!identity || glRepository === "") {
        printMessage("this server asks GitLab about every push, and this one did not come through GitLab", writeToClient);
        return undecidedRefusal("GitLab does not know who pushes", glRepository === "" ? "repository not set" : "user ID not set");
      }
      if (!hasUtf8Names(push)) return undecidedRefusal(nonUtf8Reason);
      const payload = {
        action: "git-receive-pack",
        gl_repository: glRepository,
        project: push.repository.relativePath,
        relative_path: push.repository.relativePath,
        changes: changesOf(push),
        protocol,
        env: JSON.stringify(quarantineOf(directories)),
        ...(push.pushOptions.length > 0 && { push_options: push.pushOptions.map(displayText) }),
        ...contextOf(push),
        ...identity,
      };
      const response = await client.request("/allowed", payload, push.caller, signal);
      const error = errorText(response);
      const { status, message } = error === undefined ? parseResponse(allowedSchema, response) : { status: false, message: error };
      return status ? undefined : refuse(response, message ?? "", writeToClient);
    },
  };
}

/**
 * Increments GitLab's reference counter before a push is written. Runs after all other hooks, since GitLab counts such pushes until they
 * are done.
 */
export function gitlabCounter(client: GitlabClient): Inspector {
  return {
    moment: "pre-receive",
    ask: async ({ caller }, _directories, writeToClient, signal) => {
      if (caller.isProgram) return undefined;
      const response = await client.request("/pre_receive", { gl_repository: caller.glRepository }, caller, signal);
      const error = errorText(response);
      if (error !== undefined) return refuse(response, error, writeToClient);
      return parseResponse(preReceiveSchema, response).reference_counter_increased ? undefined : undecidedRefusal(declined);
    },
  };
}

/** Notifies GitLab of a push, and shows GitLab's messages to the pushing user. */
export function gitlabListener(client: GitlabClient): Listener {
  return {
    name: "gitlab",
    notify: async (push, _repository, writeToClient, signal) => {
      if (push.caller.isProgram) return true;
      const { glId, glRepository } = push.caller;
      const payload = {
        gl_repository: glRepository,
        identifier: glId,
        changes: changesOf(push),
        // Gitaly sends null for both if they are absent.
        push_options: push.pushOptions.length > 0 ? push.pushOptions.map(displayText) : null,
        gitaly_client_context_bin: null,
        ...contextOf(push),
      };
      const response = await client.request("/post_receive", payload, push.caller, signal);
      const reason = errorText(response);
      if (reason !== undefined)
        throw new CodedError("protocol_error", "GitLab rejected the notification", { status: response.status, reason });
      const { messages } = parseResponse(messagesSchema, response);
      if (messages.length > 0) writeToClient(Buffer.from(formatGitlabMessages(messages)));
      return true;
    },
  };
}

/** The reason in a response with an error status, such as 401 for a denied push or 503 for a timeout. Undefined if it has none. */
function errorText({ status, json }: GitlabResponse): string | undefined {
  if (status < 400) return undefined;
  const { message, error } = refusalSchema.safeParse(json).data ?? {};
  // GitLab's rate limiter responds in plain text.
  return message || error || (status === 429 ? "rate limited" : undefined);
}

function refuse({ status }: GitlabResponse, message: string, writeToClient: WriteToClient): Refusal {
  printMessage(message, writeToClient);
  return { reason: declined, by: status === 429 ? "busy gitlab" : "gitlab", message };
}

function contextOf({ caller: { clientContext } }: HookedPush): Readonly<Record<string, string>> {
  return clientContext ? { gitaly_client_context_bin: clientContext } : {};
}

/** The field in which GitLab expects this kind of id; undefined for no id. */
function identityOf(glId: string): Readonly<Record<string, string>> | undefined {
  const [, kind, value = ""] = /^(key|user|username)-(.+)$/s.exec(glId) ?? [];
  if (kind === "username") return { username: value };
  return kind !== undefined && /^\d+$/.test(value) ? { [`${kind}_id`]: value } : undefined;
}

function changesOf(push: HookedPush): string {
  return displayText(commandLines(push));
}

/** The quarantine variables that GitLab puts into its requests to read the new objects along with the repository's. */
function quarantineOf({ exposedPath }: InspectedDirectories): Readonly<Record<string, unknown>> {
  if (exposedPath === undefined) return {};
  return { GIT_OBJECT_DIRECTORY_RELATIVE: exposedPath, GIT_ALTERNATE_OBJECT_DIRECTORIES_RELATIVE: ["objects"] };
}

function printMessage(message: string, writeToClient: WriteToClient): void {
  writeToClient(Buffer.from(`GitLab: ${message}\n`));
}
