import { createRequire } from "node:module";

/** The parts of highlight.js that are used. Its own types would add the DOM globals to the whole project. */
interface Highlighter {
  configure(options: { readonly classPrefix: string }): void;
  getLanguage(name: string): object | undefined;
  highlight(text: string, options: { readonly language: string; readonly ignoreIllegals: boolean }): { readonly value: string };
}

const hljs = createRequire(import.meta.url)("highlight.js") as Highlighter;
const openTag = '<span class="hl-';
hljs.configure({ classPrefix: "hl-" });

/** Languages of files that their extension does not identify. */
const byName: Readonly<Record<string, string>> = {
  "cmakelists.txt": "cmake",
  containerfile: "dockerfile",
  gemfile: "ruby",
  jenkinsfile: "groovy",
  rakefile: "ruby",
  ".bashrc": "bash",
  ".gitconfig": "ini",
  ".profile": "bash",
};

/** Highlights source text and returns the HTML of each line. Undefined if the language is unknown. */
export function highlightLines(fileName: string, text: string): readonly string[] | undefined {
  const language = languageOf(fileName, text);
  if (language === undefined) return undefined;
  return splitLines(hljs.highlight(text, { language, ignoreIllegals: true }).value);
}

/** Highlights a block of code in a document. Returns "" if the language is unknown. */
export function highlightBlock(text: string, language: string): string {
  return hljs.getLanguage(language) ? hljs.highlight(text, { language, ignoreIllegals: true }).value : "";
}

function languageOf(fileName: string, text: string): string | undefined {
  const name = fileName.toLowerCase();
  const extension = /\.([^.]+)$/.exec(name)?.[1];
  // For example "#!/usr/bin/env python3".
  const interpreter = /^#!.*?([a-z]+)[\d.]*\s*$/m.exec(text.slice(0, text.indexOf("\n") + 1).slice(0, 200))?.[1];
  return [byName[name], extension, name, interpreter].find((one) => one !== undefined && hljs.getLanguage(one));
}

/** An element that spans lines is closed at each line end and reopened on the next line. */
function splitLines(html: string): string[] {
  const lines: string[] = [];
  const open: string[] = [];
  let line = "";
  let from = 0;
  for (const { 0: mark, index } of html.matchAll(/<span[^>]*>|<\/span>|\n/g)) {
    line += html.slice(from, index);
    from = index + mark.length;
    if (mark === "\n") {
      lines.push(line + "</span>".repeat(open.length));
      line = open.join("");
    } else {
      line += mark;
      if (mark.startsWith(openTag)) open.push(mark);
      else open.pop();
    }
  }
  return [...lines, line + html.slice(from)];
}
