const bareKey = /^[A-Za-z0-9_-]+$/;

/** The name of a key or table: its segments joined by dots, quoted where TOML needs it. */
export function tomlName(segments: readonly string[]): string {
  return segments.map((segment) => (bareKey.test(segment) ? segment : JSON.stringify(segment))).join(".");
}

/** The name of entry `index` of the array `name`. */
export function tomlIndex(name: string, index: number): string {
  return `${name}[${index}]`;
}

/**
 * Finds the first line, counted from 1, of each key and table in a valid TOML text. Entries of arrays have names such as
 * `name[0]`. The parser reports positions only for syntax errors.
 */
export function tomlLines(toml: string): ReadonlyMap<string, number> {
  return new Scanner(toml).run();
}

/** Scans text that a parser has accepted, so it only needs to find where keys and values start and end. */
class Scanner {
  readonly #text: string;
  #offset = 0;
  #line = 1;
  #countedOffset = 0;
  readonly #lines = new Map<string, number>();
  readonly #arrayLengths = new Map<string, number>();

  constructor(text: string) {
    this.#text = text;
  }

  run(): ReadonlyMap<string, number> {
    let table = "";
    for (this.#skipBlank(); this.#offset < this.#text.length; this.#skipBlank()) {
      if (this.#text[this.#offset] === "[") table = this.#header();
      else this.#pair(table);
    }
    return this.#lines;
  }

  #header(): string {
    const start = this.#offset;
    const isArray = this.#text[start + 1] === "[";
    this.#offset += isArray ? 2 : 1;
    const segments = this.#keyPath();
    this.#offset += isArray ? 2 : 1;
    let name = "";
    segments.forEach((segment, index) => {
      name = join(name, segment);
      if (isArray && index === segments.length - 1) this.#arrayLengths.set(name, (this.#arrayLengths.get(name) ?? 0) + 1);
      const length = this.#arrayLengths.get(name);
      this.#recordLine(name, start);
      if (length !== undefined) name = tomlIndex(name, length - 1);
    });
    this.#recordLine(name, start);
    return name;
  }

  #pair(table: string): void {
    const start = this.#offset;
    const segments = this.#keyPath();
    this.#offset++;
    let name = table;
    for (const segment of segments) {
      name = join(name, segment);
      this.#recordLine(name, start);
    }
    this.#value(name);
  }

  #keyPath(): string[] {
    const segments: string[] = [];
    for (;;) {
      this.#skipSpace();
      const quote = this.#text[this.#offset];
      if (quote === '"' || quote === "'") {
        const raw = this.#string();
        segments.push(quote === '"' ? unescaped(raw) : raw);
      } else {
        const start = this.#offset;
        while (/[A-Za-z0-9_-]/.test(this.#text[this.#offset] ?? "")) this.#offset++;
        segments.push(this.#text.slice(start, this.#offset));
      }
      this.#skipSpace();
      if (this.#text[this.#offset] !== ".") return segments;
      this.#offset++;
    }
  }

  #value(name: string): void {
    this.#skipSpace();
    const first = this.#text[this.#offset];
    if (first === '"' || first === "'") this.#string();
    else if (first === "{") this.#entries("}", () => this.#pair(name));
    else if (first === "[") this.#entries("]", (index) => this.#element(tomlIndex(name, index)));
    else while (this.#offset < this.#text.length && !/[,\]}\n#]/.test(this.#text[this.#offset] ?? "")) this.#offset++;
  }

  #element(name: string): void {
    this.#recordLine(name, this.#offset);
    this.#value(name);
  }

  #entries(close: string, read: (index: number) => void): void {
    this.#offset++;
    for (let index = 0; ; index++) {
      this.#skipBlank();
      if (this.#offset >= this.#text.length || this.#text[this.#offset] === close) break;
      read(index);
      this.#skipBlank();
      if (this.#text[this.#offset] === ",") this.#offset++;
    }
    this.#offset++;
  }

  /** Skips a string of any of the four kinds. Returns the text between its quotes. */
  #string(): string {
    const quote = this.#text[this.#offset] ?? "";
    const long = this.#text.startsWith(quote.repeat(3), this.#offset);
    const close = long ? quote.repeat(3) : quote;
    const start = this.#offset + close.length;
    let end = start;
    while (end < this.#text.length && !this.#text.startsWith(close, end)) end += quote === '"' && this.#text[end] === "\\" ? 2 : 1;
    // Up to two quotes before the closing three belong to the string.
    if (long) while (this.#text[end + 3] === quote) end++;
    this.#offset = end + close.length;
    return this.#text.slice(start, end);
  }

  #skipSpace(): void {
    while (this.#text[this.#offset] === " " || this.#text[this.#offset] === "\t") this.#offset++;
  }

  #skipBlank(): void {
    for (;;) {
      while (/[ \t\r\n\ufeff]/.test(this.#text[this.#offset] ?? "")) this.#offset++;
      if (this.#text[this.#offset] !== "#") return;
      while (this.#offset < this.#text.length && this.#text[this.#offset] !== "\n") this.#offset++;
    }
  }

  #recordLine(name: string, offset: number): void {
    for (; this.#countedOffset < offset; this.#countedOffset++) if (this.#text[this.#countedOffset] === "\n") this.#line++;
    if (!this.#lines.has(name)) this.#lines.set(name, this.#line);
  }
}

function join(table: string, segment: string): string {
  return table === "" ? tomlName([segment]) : `${table}.${tomlName([segment])}`;
}

/** The escapes of a TOML basic string on one line. */
function unescaped(raw: string): string {
  return raw.replace(
    /\\(?:u([0-9A-Fa-f]{4})|U([0-9A-Fa-f]{8})|x([0-9A-Fa-f]{2})|(.))/gs,
    (_, u4?: string, u8?: string, x2?: string, short?: string) => {
      const hex = u4 ?? u8 ?? x2;
      if (hex !== undefined) return String.fromCodePoint(Number.parseInt(hex, 16));
      return { b: "\b", t: "\t", n: "\n", f: "\f", r: "\r", e: "\u001b" }[short ?? ""] ?? short ?? "";
    },
  );
}
