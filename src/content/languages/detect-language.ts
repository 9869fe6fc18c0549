import type { ByteString } from "../../base/index.ts";
import type { Language, LanguageTable } from "./language-table.ts";

/** The usual language of an extension that rare languages have too. */
const usual: Readonly<Record<string, string>> = {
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

/** For other extensions of several languages: what only one of them has, and the language of all other files. Each pattern takes linear time. */
const rules: Readonly<Record<string, { readonly signs: readonly (readonly [string, RegExp])[]; readonly otherwise: string }>> = {
  ".h": {
    signs: [
      ["objective-c", /^[ \t]*(?:@(?:interface|protocol|class|property|import|end)\b|#import\b)/m],
      ["c++", /^[ \t]*(?:(?:class|namespace|using|template)\b|(?:public|private|protected):)|\bstd::/m],
    ],
    otherwise: "c",
  },
  ".m": {
    signs: [
      ["objective-c", /^[ \t]*(?:@(?:interface|implementation|protocol|class|property|import|end)\b|#(?:import|include)\b|\/\/)/m],
      ["wolfram language", /^[ \t]*\(\*/],
    ],
    otherwise: "matlab",
  },
  ".pl": { signs: [["prolog", /^[a-z][^#\n]*:-/m]], otherwise: "perl" },
  ".v": {
    signs: [
      ["rocq prover", /^[ \t]*(?:Theorem|Lemma|Proof|Require|Definition|Inductive|Qed)\b/m],
      ["v", /^[ \t]*(?:fn|pub fn|import)\b/m],
    ],
    otherwise: "verilog",
  },
  ".pro": {
    signs: [
      ["prolog", /^[a-z][^#\n]*:-/m],
      ["qmake", /^[ \t]*(?:QT|TEMPLATE|SOURCES|HEADERS)[ \t]*\+?=/m],
    ],
    otherwise: "idl",
  },
  ".rs": { signs: [["renderscript", /^#pragma[ \t]+(?:rs|version)\b/m]], otherwise: "rust" },
  ".t": { signs: [["raku", /^[ \t]*use[ \t]+v6\b/m]], otherwise: "perl" },
  ".pm": { signs: [["raku", /^[ \t]*use[ \t]+v6\b/m]], otherwise: "perl" },
  ".d": { signs: [["makefile", /^[^\s:]+\.o:/]], otherwise: "d" },
  ".fs": {
    signs: [
      ["glsl", /^[ \t]*(?:#version|precision|uniform|varying)\b/m],
      ["forth", /^: /m],
    ],
    otherwise: "f#",
  },
  ".inc": { signs: [["php", /^<\?(?:php)?/m]], otherwise: "c++" },
  ".cls": { signs: [["tex", /^[ \t]*\\/m]], otherwise: "apex" },
};

/** The candidates for a file, by its name alone. `extension` is what they share, if it is that. */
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
    const one = table.byName.get(usual[extension] ?? "");
    if (languages) return { languages: one ? [one] : languages, extension };
  }
  return { languages: [] };
}

/** Chooses by the beginning of the file. Undefined if nothing tells the language. */
export function chooseLanguage(table: LanguageTable, { languages, extension }: Candidates, content: ByteString): Language | undefined {
  const interpreter = interpreterOf(content);
  const byInterpreter = interpreter === undefined ? [] : (table.byInterpreter.get(interpreter) ?? []);
  const both = byInterpreter.filter((language) => languages.length === 0 || languages.includes(language));
  if (both.length > 0) return both[0];
  const rule = extension === undefined ? undefined : rules[extension];
  if (rule) return table.byName.get(rule.signs.find(([, sign]) => sign.test(content))?.[0] ?? rule.otherwise);
  // A language names its most common extension first.
  return languages.find((language) => language.extensions?.[0]?.toLowerCase() === extension) ?? languages[0];
}

/** The program that a script names in its first line, without its version: of "#!/usr/bin/env python3.11" it is "python3", or "python". */
function interpreterOf(content: ByteString): string | undefined {
  const line = /^#!([^\n]{1,500})/.exec(content)?.[1];
  const words = line?.trim().split(/[ \t]+/) ?? [];
  const program = words[0]?.split("/").at(-1);
  const named = program === "env" ? words.slice(1).find((word) => !word.startsWith("-") && !word.includes("=")) : program;
  return named?.replace(/(?<=\D\d)\.[\d.]*$/, "");
}
