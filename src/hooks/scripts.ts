import { basename } from "node:path";
import { type ByteString, CodedError, displayText } from "../base/index.ts";
import type { Git, HookDirectories, WriteToClient } from "../git/index.ts";
import type { Logger } from "../observability/index.ts";
import {
  commandLines,
  type HookedPush,
  type HookPhase,
  hasUtf8Names,
  type Inspector,
  type Listener,
  nonUtf8Reason,
  type Refusal,
  undecidedRefusal,
} from "./hooked-push.ts";
import type { ScriptFiles } from "./script-files.ts";

export interface ScriptsDeps {
  readonly git: Pick<Git, "runHook">;
  readonly logger: Logger;
}

const listenerName = "scripts";

/** The outcome of the hooks of one phase. The first failure skips the remaining ones. */
interface Outcome {
  readonly end: "accepted" | "declined" | "cannot run" | "killed";
  /** How the declining hook exited; else "". */
  readonly exit: string;
}

/** The server hooks that may refuse a push. */
export function scriptInspectors(files: ScriptFiles, deps: ScriptsDeps): readonly Inspector[] {
  const inspectors: Inspector[] = files.skipped.length > 0 ? [skippedFilesNotice(files, deps)] : [];
  if (files["pre-receive"].length > 0) {
    inspectors.push({
      moment: "pre-receive",
      readsRefs: true,
      ask: async (push, directories, writeToClient, signal) => {
        const run = { moment: "pre-receive", args: [], input: commandLines(push), variables: optionVariables(push) } as const;
        return refusalOf(await runScripts(files, run, push, directories, writeToClient, deps, signal), "pre-receive hook");
      },
    });
  }
  if (files.update.length > 0) {
    inspectors.push({
      moment: "update",
      readsRefs: true,
      ask: async (push, directories, writeToClient, signal) => {
        const [{ ref, oldOid, newOid }] = push.commands as [HookedPush["commands"][number]];
        // The platform passes only text as arguments.
        if (!hasUtf8Names(push)) return undecidedRefusal(nonUtf8Reason);
        const run = { moment: "update", args: [displayText(ref), oldOid, newOid], input: "", variables: {} } as const;
        return refusalOf(await runScripts(files, run, push, directories, writeToClient, deps, signal), "hook");
      },
    });
  }
  return inspectors;
}

/** As in git, a hook that is skipped rejects nothing, and the user is told. */
function skippedFilesNotice({ skipped }: ScriptFiles, { logger }: ScriptsDeps): Inspector {
  return {
    moment: "pre-receive",
    ask: async ({ repository: { relativePath } }, _directories, writeToClient) => {
      for (const { phase, file, cause } of skipped) {
        logger.warn("a server hook is skipped", { file, relativePath, problem: cause });
        writeToClient(Buffer.from(`hint: ${phase} hook "${basename(file)}" is skipped: ${cause}\n`), "stderr");
      }
      return undefined;
    },
  };
}

/** The server hooks that are notified of a push. As in git, their exit status is ignored. */
export function scriptListener(files: ScriptFiles, deps: ScriptsDeps): Listener | undefined {
  if (files["post-receive"].length === 0) return undefined;
  return {
    name: listenerName,
    notify: async (push, repository, writeToClient, signal) => {
      const run = { moment: "post-receive", args: [], input: commandLines(push), variables: optionVariables(push) } as const;
      const { end } = await repository((directories) => runScripts(files, run, push, directories, writeToClient, deps, signal), signal);
      if (end === "cannot run") return false;
      // A hook that timed out would do so again. One that a node shutdown interrupted would not.
      return end !== "killed" || CodedError.is(signal.reason, "deadline_exceeded");
    },
  };
}

/** Stands in for server hooks that cannot be listed, and refuses every push. */
export function unlistedScriptsInspector(error: unknown, { logger }: ScriptsDeps): Inspector {
  return {
    moment: "pre-receive",
    ask: async ({ repository: { relativePath } }) => {
      logger.error("a push is refused because the server hooks cannot be read", { relativePath, error });
      return undecidedRefusal('the server cannot read its hooks; its operator finds the cause with "gitaly status"');
    },
  };
}

/** Stands in for them after a push, so that its notification stays in the outbox. */
export const unlistedScriptsListener: Listener = { name: listenerName, notify: async () => false };

function refusalOf({ end, exit }: Outcome, hook: string): Refusal | undefined {
  if (end === "accepted") return undefined;
  // The reason is in git's own words.
  if (end === "declined") return { reason: `${hook} declined`, by: "hook", message: `executing custom hooks: error executing ${exit}` };
  return undecidedRefusal(end === "killed" ? "the server's hooks timed out" : `${hook} cannot be run on the server`);
}

interface ScriptRun {
  readonly moment: HookPhase;
  readonly args: readonly string[];
  readonly input: ByteString;
  readonly variables: Readonly<Record<string, string>>;
}

async function runScripts(
  files: ScriptFiles,
  { moment, args, input, variables }: ScriptRun,
  push: HookedPush,
  directories: HookDirectories,
  writeToClient: WriteToClient,
  { git, logger }: ScriptsDeps,
  signal: AbortSignal,
): Promise<Outcome> {
  for (const file of files[moment]) {
    const hook = {
      directories,
      file,
      args,
      input: Buffer.from(input, "latin1"),
      variables: { ...variables, ...callerVariables(push) },
      onOutput: writeToClient,
    };
    const notStarted = (problem: string) => ({ code: undefined, signal: undefined, problem });
    const unreadable = files.unreadable.find((each) => each.file === file);
    const exit = unreadable
      ? notStarted(unreadable.cause)
      : await git.runHook(hook, signal).catch((error: unknown) => {
          if (!CodedError.is(error, "git_failed")) throw error;
          return notStarted(error.message);
        });
    // A script can continue when its children are killed, and exit as if nothing had happened.
    if (exit.code === 0 && !signal.aborted) continue;
    const { relativePath } = push.repository;
    if (signal.aborted) {
      logger.warn("a server hook was killed", { file, relativePath, reason: signal.reason });
      return { end: "killed", exit: "" };
    }
    if (exit.problem === undefined) {
      logger.info("a server hook failed", { file, relativePath, exitCode: exit.code, signal: exit.signal });
      // The hook's path is not disclosed to clients.
      return { end: "declined", exit: `"${basename(file)}": ${exit.signal ? `signal: ${exit.signal}` : `exit status ${exit.code}`}` };
    }
    logger.error("a server hook cannot be run", { file, relativePath, problem: exit.problem });
    writeToClient(Buffer.from(`error: ${moment} hook "${basename(file)}" cannot be run: ${exit.problem}\n`), "stderr");
    return { end: "cannot run", exit: "" };
  }
  return { end: "accepted", exit: "" };
}

function callerVariables({ caller }: HookedPush): Readonly<Record<string, string>> {
  return {
    GL_ID: caller.glId ?? "",
    GL_USERNAME: caller.user,
    GL_PROTOCOL: caller.protocol ?? "",
    GL_REPOSITORY: caller.glRepository ?? "",
    GL_PROJECT_PATH: caller.glProjectPath ?? "",
  };
}

function optionVariables({ pushOptions }: HookedPush): Readonly<Record<string, string>> {
  if (pushOptions.length === 0) return {};
  // A variable ends at a NUL.
  const values = pushOptions.map((option, i) => [`GIT_PUSH_OPTION_${i}`, displayText(option).replace(/\0.*$/s, "")]);
  return { GIT_PUSH_OPTION_COUNT: String(pushOptions.length), ...Object.fromEntries(values) };
}
