import { basename } from "node:path";
import { type ByteString, CodedError, displayText } from "../base/index.ts";
import type { Git, HookDirectories, Say } from "../git/index.ts";
import type { Logger } from "../observability/index.ts";
import {
  commandLines,
  type HookedPush,
  hasTextNames,
  type Inspector,
  type Listener,
  type Moment,
  onlyTextNames,
  type Refusal,
  unanswered,
} from "./hooked-push.ts";
import type { ScriptFiles } from "./script-files.ts";

export interface ScriptsDeps {
  readonly git: Pick<Git, "runHook">;
  readonly logger: Logger;
}

/** What comes of the hooks of one moment. The first one that fails keeps the others from running. */
interface Outcome {
  readonly end: "accepted" | "declined" | "cannot run" | "killed";
  /** How the hook ended that declined; else "". */
  readonly exit: string;
}

/** The server hooks that may refuse a push. */
export function scriptInspectors(files: ScriptFiles, deps: ScriptsDeps): readonly Inspector[] {
  const inspectors: Inspector[] = [];
  if (files["pre-receive"].length > 0) {
    inspectors.push({
      moment: "pre-receive",
      ask: async (push, directories, say, signal) => {
        const run = { moment: "pre-receive", args: [], input: commandLines(push), variables: optionVariables(push) } as const;
        return refusalOf(await runScripts(files, run, push, directories, say, deps, signal), "pre-receive hook");
      },
    });
  }
  if (files.update.length > 0) {
    inspectors.push({
      moment: "update",
      ask: async (push, directories, say, signal) => {
        const [{ ref, oldOid, newOid }] = push.commands as [HookedPush["commands"][number]];
        // The platform passes only text as arguments.
        if (!hasTextNames(push)) return unanswered(onlyTextNames);
        const run = { moment: "update", args: [displayText(ref), oldOid, newOid], input: "", variables: {} } as const;
        return refusalOf(await runScripts(files, run, push, directories, say, deps, signal), "hook");
      },
    });
  }
  return inspectors;
}

/** The server hooks that hear of a push. As in git, their exit status changes nothing. */
export function scriptListener(files: ScriptFiles, deps: ScriptsDeps): Listener | undefined {
  if (files["post-receive"].length === 0) return undefined;
  return {
    name: "scripts",
    tell: async (push, repository, say, signal) => {
      const run = { moment: "post-receive", args: [], input: commandLines(push), variables: optionVariables(push) } as const;
      const { end } = await repository((directories) => runScripts(files, run, push, directories, say, deps, signal), signal);
      if (end === "cannot run") return false;
      // A hook that took too long would do so the next time as well. One that the end of the node has cut short would not.
      return end !== "killed" || CodedError.is(signal.reason, "deadline_exceeded");
    },
  };
}

function refusalOf({ end, exit }: Outcome, hook: string): Refusal | undefined {
  if (end === "accepted") return undefined;
  // The reason is in git's own words.
  if (end === "declined") return { reason: `${hook} declined`, by: "hook", message: `executing custom hooks: error executing ${exit}` };
  return unanswered(end === "killed" ? "the server's hooks timed out" : `${hook} cannot be run on the server`);
}

interface ScriptRun {
  readonly moment: Moment;
  readonly args: readonly string[];
  readonly input: ByteString;
  readonly variables: Readonly<Record<string, string>>;
}

async function runScripts(
  files: ScriptFiles,
  { moment, args, input, variables }: ScriptRun,
  push: HookedPush,
  directories: HookDirectories,
  say: Say,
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
      onOutput: say,
    };
    const exit = await git.runHook(hook, signal).catch((error: unknown) => {
      if (!CodedError.is(error, "git_failed")) throw error;
      return { code: undefined, signal: undefined, problem: error.message };
    });
    // A script can go on when its children are killed, and end as if nothing had happened.
    if (exit.code === 0 && !signal.aborted) continue;
    const { relativePath } = push.repository;
    if (signal.aborted) {
      logger.warn("a server hook was killed", { file, relativePath, reason: signal.reason });
      return { end: "killed", exit: "" };
    }
    if (exit.problem === undefined) {
      logger.info("a server hook failed", { file, relativePath, exitCode: exit.code, signal: exit.signal });
      // People outside need not know where the hooks are.
      return { end: "declined", exit: `"${basename(file)}": ${exit.signal ? `signal: ${exit.signal}` : `exit status ${exit.code}`}` };
    }
    logger.error("a server hook cannot be run", { file, relativePath, problem: exit.problem });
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
