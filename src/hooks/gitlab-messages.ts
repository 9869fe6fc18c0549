import * as z from "zod";
import { messageText } from "./message-text.ts";

/** GitLab's post-receive response. Message types other than `basic` and `alert` are formatted like `basic`. */
export const messagesSchema = z.object({
  messages: z
    .array(z.object({ message: messageText, type: z.string() }))
    .max(100)
    .nullish()
    .transform((messages) => messages ?? []),
});

type Message = z.infer<typeof messagesSchema>["messages"][number];

/** What is left of a terminal of 80 columns beside git's `remote: `. */
const width = 72;
const margin = 2;

/** Formats GitLab's messages for a terminal. An alert is wrapped and centred between two rules. */
export function formatGitlabMessages(messages: readonly Message[]): string {
  return messages.map(({ message, type }) => `\n${type === "alert" ? alert(message) : message}\n\n`).join("");
}

function alert(message: string): string {
  const rule = "=".repeat(width);
  return [rule, "", ...wrap(message, width - 2 * margin).map(centred), "", rule].join("\n");
}

function wrap(message: string, columns: number): string[] {
  const lines: string[] = [];
  for (const word of message.split(/\s+/).filter(Boolean)) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= columns) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

function centred(line: string): string {
  return " ".repeat(Math.max(0, Math.floor((width - line.length) / 2))) + line;
}
