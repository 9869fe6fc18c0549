import { z } from "zod";
import { displayText } from "../base/index.ts";
import type { Say } from "../git/index.ts";
import { type GitlabAnswer, type GitlabClient, readAnswer } from "./gitlab-client.ts";
import { gitlabMessages, messagesSchema } from "./gitlab-messages.ts";
import {
  commandLines,
  type HookedPush,
  hasTextNames,
  type InspectedDirectories,
  type Inspector,
  type Listener,
  onlyTextNames,
  type Refusal,
  unanswered,
} from "./hooked-push.ts";
import { shownText } from "./shown-text.ts";

const verdictSchema = z.object({ status: z.boolean(), message: shownText.nullish() });
const refusalSchema = z.object({ message: shownText });
const countedSchema = z.object({ reference_counter_increased: z.boolean() });

const declined = "pre-receive hook declined";

/** Asks GitLab whether a push is allowed. Runs before all other hooks. GitLab's own programs may write without that. */
export function gitlabAccess(client: GitlabClient): Inspector {
  return {
    moment: "pre-receive",
    ask: async (push, directories, say, signal) => {
      if (push.caller.isProgram) return undefined;
      const { glId = "", glRepository = "", protocol = "http" } = push.caller;
      const who = identityOf(glId);
      if (!who || glRepository === "") {
        tell("this server asks GitLab about every push, and this one did not come through GitLab", say);
        return unanswered("GitLab does not know who pushes", glRepository === "" ? "repository not set" : "user ID not set");
      }
      if (!hasTextNames(push)) return unanswered(onlyTextNames);
      const question = {
        action: "git-receive-pack",
        gl_repository: glRepository,
        project: push.repository.relativePath,
        relative_path: push.repository.relativePath,
        changes: changesOf(push),
        protocol,
        env: JSON.stringify(quarantineOf(directories)),
        ...(push.pushOptions.length > 0 && { push_options: push.pushOptions.map(displayText) }),
        ...contextOf(push),
        ...who,
      };
      const answer = await client.ask("/allowed", question, push.caller, signal);
      const error = errorText(answer);
      const { status, message } = error === undefined ? readAnswer(verdictSchema, answer) : { status: false, message: error };
      return status ? undefined : refuse(answer, message ?? "", say);
    },
  };
}

/** Tells GitLab that a push is about to be written. Runs after all other hooks, since GitLab counts such pushes until they are done. */
export function gitlabCounter(client: GitlabClient): Inspector {
  return {
    moment: "pre-receive",
    ask: async ({ caller }, _directories, say, signal) => {
      if (caller.isProgram) return undefined;
      const answer = await client.ask("/pre_receive", { gl_repository: caller.glRepository }, caller, signal);
      const error = errorText(answer);
      if (error !== undefined) return refuse(answer, error, say);
      return readAnswer(countedSchema, answer).reference_counter_increased ? undefined : unanswered(declined);
    },
  };
}

/** Tells GitLab of a push, and shows what GitLab says to the person who pushed. */
export function gitlabListener(client: GitlabClient): Listener {
  return {
    name: "gitlab",
    tell: async (push, _repository, say, signal) => {
      if (push.caller.isProgram) return true;
      const { glId, glRepository } = push.caller;
      const facts = {
        gl_repository: glRepository,
        identifier: glId,
        changes: changesOf(push),
        // Gitaly sends null for both if they are absent.
        push_options: push.pushOptions.length > 0 ? push.pushOptions.map(displayText) : null,
        gitaly_client_context_bin: null,
        ...contextOf(push),
      };
      const { messages } = readAnswer(messagesSchema, await client.ask("/post_receive", facts, push.caller, signal));
      if (messages.length > 0) say(Buffer.from(gitlabMessages(messages)));
      return true;
    },
  };
}

/** The reason in a response with an error status, such as 401 for a denied push or 503 for a timeout. Undefined if it has none. */
function errorText({ status, json }: GitlabAnswer): string | undefined {
  if (status < 400) return undefined;
  // GitLab's rate limiter responds in plain text.
  return refusalSchema.safeParse(json).data?.message ?? (status === 429 ? "rate limited" : undefined);
}

function refuse({ status }: GitlabAnswer, message: string, say: Say): Refusal {
  tell(message, say);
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

/** The names that GitLab puts into its requests to read the new objects, and those of the repository beside them. */
function quarantineOf({ shownAs }: InspectedDirectories): Readonly<Record<string, unknown>> {
  if (shownAs === undefined) return {};
  return { GIT_OBJECT_DIRECTORY_RELATIVE: shownAs, GIT_ALTERNATE_OBJECT_DIRECTORIES_RELATIVE: ["objects"] };
}

function tell(message: string, say: Say): void {
  say(Buffer.from(`GitLab: ${message}\n`));
}
