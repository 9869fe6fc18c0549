import type { ImportedFile } from "../git/import-files.ts";

const run = "alert('ran')";
const attacks = [
  `<script>${run}</script>`,
  `<img src=x onerror="${run}">`,
  `<svg onload="${run}"><script>${run}</script></svg>`,
  `<a href="javascript:${run}">link</a> [link](javascript:${run}) [link](java&#x0A;script:${run}) <javascript:${run}>`,
  `<iframe srcdoc="<script>${run}</script>"></iframe><object data="data:text/html,<script>${run}</script>"></object>`,
  `<math><mtext><table><mglyph><style><!--</style><img title="--&gt;&lt;img src=x onerror=${run}&gt;">`,
  `<noscript><p title="</noscript><img src=x onerror=${run}>">`,
  '<style>body { display: none }</style><p style="position: fixed; inset: 0">over everything</p>',
  '<meta http-equiv="refresh" content="0;url=http://other.invalid/"><base href="http://other.invalid/">',
  '<form action="http://other.invalid/"><input name="password"><button>Sign in</button></form>',
  "![badge](http://other.invalid/badge.png) <img src='//other.invalid/x.png' srcset='http://other.invalid/2.png 2x'>",
  "<p id='content' class='top' name='location'>the page's own names</p>",
].join("\n\n");

const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9" onload="${run}"><script>${run}</script><rect width="9" height="9"/></svg>`;
const names = [
  `<img src=x onerror=${run}>.txt`,
  `"onmouseover="${run}" x="`,
  "\xff\xfe not UTF-8",
  "two\nlines",
  "#fragment?query&amp;",
  "%2e%2e%2fetc",
  "-rf --all",
  "\xe2\x80\xaegnp.exe",
  "javascript:alert(1)",
  "back\\slash :(top)*",
];

/** A pattern for Java takes a second for each of these lines. */
const slow = `${"$".repeat(3900)}\n`.repeat(45);

/** The files of a repository that attacks those who look at it. */
interface Hostile {
  readonly files: () => Iterable<ImportedFile>;
  /** What the page of the repository must show, although everything else may be left out. */
  readonly shows: string;
  /** The files whose pages are opened. */
  readonly opened: readonly string[];
}

function* many(): Generator<ImportedFile> {
  for (let i = 0; i < 50_000; i++) yield { path: `file ${String(i).padStart(5, "0")}.txt`, content: "x" };
}

/** Repositories by what is hostile in them. */
export const hostileFiles: Readonly<Record<string, Hostile>> = {
  "script in a README": { files: () => [{ path: "README.md", content: attacks }], shows: "the page's own names", opened: ["README.md"] },
  "script in images": {
    files: () => [
      { path: "a.svg", content: svg },
      { path: "README.md", content: "# Images\n\n![a](a.svg)" },
    ],
    shows: "Images",
    opened: ["a.svg"],
  },
  "script in names of files": {
    files: () => names.map((path) => ({ path, content: `I am ${path.length} bytes` })),
    shows: "onerror",
    opened: names,
  },
  "a web page": { files: () => [{ path: "index.html", content: `<script>${run}</script>` }], shows: "index.html", opened: ["index.html"] },
  "a line of 100 MB": {
    files: () => [{ path: "long.json", content: Buffer.alloc(100 * 1024 ** 2, "[") }],
    shows: "long.json",
    opened: ["long.json"],
  },
  "50,000 files in a directory": { files: many, shows: "50000 entries", opened: ["file 49999.txt"] },
  "a README that nests too deeply": {
    files: () => [
      { path: "README.md", content: `${">".repeat(60_000)} deep` },
      { path: "tags.md", content: `${"<div>".repeat(30_000)} deep` },
      { path: "links.md", content: `${"[".repeat(60_000)} deep` },
      { path: "stars.md", content: `${"*a **b ".repeat(20_000)} deep` },
    ],
    shows: "deep",
    opened: ["tags.md", "links.md", "stars.md"],
  },
  "text that a highlighter takes hours for": {
    files: () => [
      { path: "Slow.java", content: slow },
      { path: "README.md", content: `\`\`\`java\n${slow}\`\`\`\n` },
    ],
    shows: "$$$$",
    opened: ["Slow.java", "README.md"],
  },
  "links out of the repository": {
    files: () => [
      { path: "passwd", mode: "120000", content: "/etc/passwd" },
      { path: "README.md", mode: "120000", content: `../../<script>${run}</script>` },
    ],
    shows: "passwd",
    opened: ["passwd", "README.md"],
  },
  "a submodule at a strange address": {
    files: () => [
      { path: ".gitmodules", content: `[submodule "x"]\n\tpath = x\n\turl = javascript:${run}\n` },
      { path: "x", mode: "160000", content: "1".repeat(40) },
    ],
    shows: "of another repository",
    opened: [".gitmodules"],
  },
  "control characters": {
    files: () => [
      { path: "log.txt", content: "\x1b[2J\x07 \u202e reversed \u2066 \x00" },
      { path: "readme", content: "\x1b]0;title\x07 \u202e x" },
    ],
    shows: "[U+202E]",
    opened: ["log.txt", "readme"],
  },
};
