import { expect, test } from "vitest";
import { renderMarkdown } from "../../../../src/http/ui/text/markdown.ts";

const urls = { blob: "/a.git/-/blob/main", tree: "/a.git/-/tree/main", raw: "/a.git/-/raw/main" };
const render = (text: string, directory = "") => renderMarkdown({ kind: "markdown", text, directory, urls }).trim();

test.each<[string, string, string]>([
  ["a file beside the document", "[x](b.md)", '<p><a href="/a.git/-/blob/main/docs/b.md">x</a></p>'],
  ["a file above it", "[x](../LICENSE#top)", '<p><a href="/a.git/-/blob/main/LICENSE#top">x</a></p>'],
  ["no file above the repository", "[x](../../../../b.git/-/owners)", '<p><a href="/a.git/-/blob/main/b.git/-/owners">x</a></p>'],
  ["a directory", "[x](/src/)", '<p><a href="/a.git/-/tree/main/src/">x</a></p>'],
  ["a heading", "[x](#What-next)", '<p><a href="#user-content-what-next">x</a></p>'],
  ["another site", "[x](https://example.com)", '<p><a href="https://example.com/" rel="nofollow noreferrer">x</a></p>'],
  ["an image of the repository", "![x](a.png)", '<p><img src="/a.git/-/raw/main/docs/a.png" alt="x" loading="lazy"></p>'],
  [
    "the address of a foreign image",
    "![x](https://example.com/a.png)",
    '<p><a href="https://example.com/a.png" rel="nofollow noreferrer">x</a></p>',
  ],
  ["no link within a link", "[![x](//example.com/a.png)](b.md)", '<p><a href="/a.git/-/blob/main/docs/b.md">x</a></p>'],
])("a link leads to %s", (_what, text, html) => {
  expect(render(text, "docs")).toBe(html);
});

test("headings that are the same have different names", () => {
  expect(render("# Über *uns*!\n\n# Über uns")).toBe(
    '<h1 id="user-content-über-uns">Über <em>uns</em>!</h1>\n<h1 id="user-content-über-uns-1">Über uns</h1>',
  );
});

test.each([
  "<script>alert(1)</script>",
  "<img src=x onerror=alert(1)>",
  '<a href="javascript:alert(1)">x</a>',
  '<a href="  java\tscript:alert(1)">x</a>',
  '<a href="data:text/html,<script>alert(1)</script>">x</a>',
  '<a href="vbscript:alert(1)">x</a>',
  '<p style="position: fixed">x</p>',
  '<svg><animate onbegin="alert(1)"/></svg>',
  '<iframe src="https://example.com"></iframe>',
  '<form action="/-/create" method="post"><button>x</button></form>',
  '<p class="notice" onclick="alert(1)">x</p>',
])("%s loses what is dangerous and keeps its text", (text) => {
  expect(render(text)).not.toMatch(/script|alert|onerror|style|class|<(?:svg|form|button|iframe)/i);
});

test("blocks of code are highlighted if their language is known", () => {
  expect(render("```js\nlet a\n```")).toBe(
    '<pre tabindex="0"><code class="language-js"><span class="hl-keyword">let</span> a\n</code></pre>',
  );
  expect(render("```nothing\na < b\n```")).toBe('<pre tabindex="0"><code class="language-nothing">a &#x3C; b\n</code></pre>');
});

test.each([
  ["## MixedCase\n[x](#MixedCase)", 'id="user-content-mixedcase"', 'href="#user-content-mixedcase"'],
  ['<a name="Old"></a>[x](#Old)', '<a id="user-content-old"></a>', 'href="#user-content-old"'],
  ['<p id="Own">[x](#user-content-Own)</p>\n\n[x](#user-content-Own)', 'id="user-content-own"', 'href="#user-content-own"'],
  ['<h2 id="own">Title</h2>\n\n[x](#title)', 'id="user-content-title"', 'href="#user-content-title"'],
  ['<h2 id="own">Title</h2>\n\n[x](#own)', 'id="user-content-own"', 'href="#user-content-own"'],
  ["# Top\n[x](#top)", 'id="user-content-top"', 'href="#user-content-top"'],
  ["# 🚀 C++ & हिन्दी\n[x](#-c--हिन्दी)", 'id="user-content--c--हिन्दी"', 'href="#user-content--c--हिन्दी"'],
  ["a[^n]\n\n[^n]: note", '<li id="user-content-footnote1"', 'href="#user-content-footnote1"'],
  ["a[^n]\n\n[^n]: note", 'id="user-content-footnote-ref1"', 'href="#user-content-footnote-ref1"'],
])("the link in %j has its anchor", (text, anchor, link) => {
  expect(render(text)).toContain(anchor);
  expect(render(text)).toContain(link);
});

test.each([
  ["b.md#Set-Up", "/a.git/-/blob/main/b.md#user-content-set-up"],
  ["a.c#L10-L20", "/a.git/-/blob/main/a.c#L10-L20"],
  ["config.example?raw=1", "/a.git/-/raw/main/config.example"],
  ["b.md?plain=1#L3", "/a.git/-/blob/main/b.md?source#L3"],
  ["#", "#"],
  ["#top", "#top"],
])("a link to %s leads to %s", (target, href) => {
  expect(render(`[x](${target})`)).toBe(`<p><a href="${href}">x</a></p>`);
});

test("file names stay text, and sites become links", () => {
  expect(render("setup.py README.md run.sh example.com //a.io www.")).toBe("<p>setup.py README.md run.sh example.com //a.io www.</p>");
  expect(render("see www.example.com/a.")).toContain('<a href="http://www.example.com/a" rel="nofollow noreferrer">www.example.com/a</a>.');
  expect(render("ada@example.com")).toContain('href="mailto:ada@example.com"');
});

test("task lists have checkboxes that cannot be changed", () => {
  const boxes = render('- [x] done\n- [ ] open\n\n<input type="text">').match(/<input[^>]*>/g) ?? [];
  expect(boxes.map((box) => ["checkbox", "disabled", "checked"].filter((word) => box.includes(word)).join())).toEqual([
    "checkbox,disabled,checked",
    "checkbox,disabled",
    "checkbox,disabled",
  ]);
});

test("front matter is shown as YAML, not as a heading", () => {
  const html = render("---\r\ntitle: <b>A</b>\r\n---\r\n# B\r\n");
  expect(html).toMatch(/^<pre tabindex="0"><code class="language-yaml">.*title.*&#x3C;b>.*<\/pre>\n<h1/s);
  expect(render("---\ntext\n\n---\n")).toBe("<hr>\n<p>text</p>\n<hr>");
});

test("table columns keep their alignment", () => {
  expect(render("| a |\n|--:|\n| 1 |")).toContain('<td align="right">1</td>');
});
