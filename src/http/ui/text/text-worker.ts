import { parentPort } from "node:worker_threads";
import { highlightLines } from "./highlight.ts";
import { renderMarkdown } from "./markdown.ts";
import type { TextResult, TextTask } from "./text-task.ts";

// The entry of the thread that TextRenderer starts.
parentPort?.on("message", (task: TextTask) => parentPort?.postMessage(resultOf(task)));
parentPort?.postMessage("ready");

function resultOf(task: TextTask): TextResult {
  try {
    return task.kind === "markdown" ? [renderMarkdown(task)] : (highlightLines(task.fileName, task.text) ?? []);
  } catch {
    // For example, text that is nested too deeply for the stack.
    return [];
  }
}
