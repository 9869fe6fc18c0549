import type { ByteString } from "../../../base/index.ts";
import type { Language, LanguageTable } from "./language-table.ts";

/** The default language of extensions that are shared with rare languages. */
const defaultLanguages: Readonly<Record<string, string>> = {
  ".md": "markdown",
  ".html": "html",
  ".sql": "sql",
  ".asm": "assembly",
  ".s": "unix assembly",
  ".f": "fortran",
  ".for": "fortran",

  ".es": "javascript",
  ".jq": "jq",
  ".odin": "odin",
  ".lean": "lean 4",
  ".cl": "common lisp",
  ".bas": "basic",
  ".gml": "game maker language",
};

/** Heuristics for other ambiguous extensions: patterns that identify one language, and a fallback. Each pattern runs in linear time. */
const heuristics: Readonly<Record<string, { readonly patterns: readonly (readonly [string, RegExp])[]; readonly fallback: string }>> = {
  ".h": {
    patterns: [
      ["objective-c", /^[ \t]*(?:@(?:interface|protocol|class|property|import|end)\b|#import\b)/m],
      ["c++", /^[ \t]*(?:(?:class|namespace|using|template)\b|(?:public|private|protected):)|\bstd::/m],
    ],
    fallback: "c",
  },
  ".m": {
    patterns: [
      ["objective-c", /^[ \t]*(?:@(?:interface|implementation|protocol|class|property|import|end)\b|#(?:import|include)\b|\/\/)/m],
      ["wolfram language", /^[ \t]*\(\*/],
    ],
    fallback: "matlab",
  },
  ".pl": { patterns: [["prolog", /^[a-z][^#\n]*:-/m]], fallback: "perl" },
  ".v": {
    patterns: [
      ["rocq prover", /^[ \t]*(?:Theorem|Lemma|Proof|Require|Definition|Inductive|Qed)\b/m],
      ["v", /^[ \t]*(?:fn|pub fn|import)\b/m],
    ],
    fallback: "verilog",
  },
  ".pro": {
    patterns: [
      ["prolog", /^[a-z][^#\n]*:-/m],
      ["qmake", /^[ \t]*(?:QT|TEMPLATE|SOURCES|HEADERS)[ \t]*\+?=/m],
    ],
    fallback: "idl",
  },
  ".rs": { patterns: [["renderscript", /^#pragma[ \t]+(?:rs|version)\b/m]], fallback: "rust" },
  ".t": { patterns: [["raku", /^[ \t]*use[ \t]+v6\b/m]], fallback: "perl" },
  ".pm": { patterns: [["raku", /^[ \t]*use[ \t]+v6\b/m]], fallback: "perl" },
  ".d": { patterns: [["makefile", /^[^\s:]+\.o:/]], fallback: "d" },
  ".fs": {
    patterns: [
      ["glsl", /^[ \t]*(?:#version|precision|uniform|varying)\b/m],
      ["forth", /^: /m],
    ],
    fallback: "f#",
  },
  ".inc": { patterns: [["php", /^<\?(?:php)?/m]], fallback: "c++" },
  ".cls": { patterns: [["tex", /^[ \t]*\\/m]], fallback: "apex" },
};

/** The candidate languages of a file, by its name alone. `extension` is set if they were matched by extension. */
export interface Candidates {
  readonly languages: readonly Language[];
  readonly extension?: string;
}

export function candidatesFor(table: LanguageTable, path: ByteString): Candidates {
  const name = path.slice(path.lastIndexOf("/") + 1);
  const byFilename = table.byFilename.get(name);
  if (byFilename) return { languages: byFilename };
  // Of "a.html.erb", first ".html.erb" and then ".erb".
  const lower = name.toLowerCase();
  for (let dot = lower.indexOf("."); dot !== -1; dot = lower.indexOf(".", dot + 1)) {
    const extension = lower.slice(dot);
    const languages = table.byExtension.get(extension);
    const one = table.byName.get(defaultLanguages[extension] ?? "");
    if (languages) return { languages: one ? [one] : languages, extension };
  }
  return { languages: [] };
}

/** Chooses by the start of the file's content. Undefined if the language cannot be determined. */
export function chooseLanguage(table: LanguageTable, { languages, extension }: Candidates, content: ByteString): Language | undefined {
  const interpreter = interpreterOf(content);
  const byInterpreter = interpreter === undefined ? [] : (table.byInterpreter.get(interpreter) ?? []);
  const both = byInterpreter.filter((language) => languages.length === 0 || languages.includes(language));
  if (both.length > 0) return both[0];
  const rule = extension === undefined ? undefined : heuristics[extension];
  if (rule) return table.byName.get(rule.patterns.find(([, pattern]) => pattern.test(content))?.[0] ?? rule.fallback);
  // A language lists its primary extension first.
  return languages.find((language) => language.extensions?.[0]?.toLowerCase() === extension) ?? languages[0];
}

/** The interpreter in a script's shebang, without its minor version: "python3" for "#!/usr/bin/env python3.11". */
function interpreterOf(content: ByteString): string | undefined {
  const line = /^#!([^\n]{1,500})/.exec(content)?.[1];
  const words = line?.trim().split(/[ \t]+/) ?? [];
  const program = words[0]?.split("/").at(-1);
  const named = program === "env" ? words.slice(1).find((word) => !word.startsWith("-") && !word.includes("=")) : program;
  return named?.replace(/(?<=\D\d)\.[\d.]*$/, "");
}
