import { CodedError } from "./errors.ts";
import { nextSlice, Slices } from "./slices.ts";

const [quote, backslash, comma, openBrace, closeBrace, openBracket, closeBracket] = Buffer.from('"\\,{}[]');
const maxDepth = 64;
const maxPieceBytes = 64 * 1024;
/** So many values are parsed and validated in a few milliseconds. */
const valuesPerPart = 1024;

/** An array that is a field of the outermost object, and has so many values that it is best parsed in parts. */
export interface LongArray {
  /** Where the name of the field is, with its quotes. */
  readonly name: readonly [start: number, end: number];
  /** The positions of the opening bracket, of the commas between the parts, and of the closing bracket. */
  readonly borders: readonly number[];
}

/** The shape of a JSON text. It says nothing about whether the text is valid. */
export interface JsonOutline {
  /** An estimate that is never too low. An empty object or array counts twice. */
  readonly values: number;
  /** The most values in a part of `longArray`, or in all the rest. */
  readonly largestPart: number;
  /** The first such array. */
  readonly longArray: LongArray | undefined;
}

/**
 * Measures a JSON text without parsing it, which can take 40 times its size in memory. Stops reading at the first excess. Errors:
 * `limit_exceeded`, those of `text`.
 */
export async function outlineJson(text: Uint8Array | AsyncIterable<Uint8Array>, maxValues: number): Promise<JsonOutline> {
  const scanner = new Scanner();
  const slices = new Slices();
  for await (const chunk of text instanceof Uint8Array ? [text] : text) {
    for (let at = 0; at < chunk.length; at += maxPieceBytes) {
      const piece = chunk.subarray(at, at + maxPieceBytes);
      scanner.scan(piece);
      if (scanner.values > maxValues) throw new CodedError("limit_exceeded", `the JSON may have at most ${maxValues} values`);
      if (slices.isOver(piece.length >> 7)) await nextSlice();
    }
  }
  const { values, longArray, valuesInArray, largestPart } = scanner;
  return { values, longArray, largestPart: Math.max(largestPart, values - valuesInArray) };
}

class Scanner {
  values = 1;
  longArray: LongArray | undefined;
  valuesInArray = 0;
  largestPart = 0;
  #position = 0;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #isInObject = false;
  /** The last string directly in the outermost object. */
  #name: [start: number, end: number] = [0, 0];
  /** The array that may become `longArray`, with the count of values at its start and at its last border. */
  #open: { readonly borders: number[]; readonly valuesBefore: number; valuesAtBorder: number } | undefined;

  scan(piece: Uint8Array): void {
    const start = this.#position;
    this.#position += piece.length;
    for (let at = start; at < this.#position; at++) {
      const byte = piece[at - start];
      if (!this.#isInString) this.#onSyntax(byte, at);
      else if (this.#isEscaped) this.#isEscaped = false;
      else if (byte === backslash) this.#isEscaped = true;
      else if (byte === quote) {
        this.#isInString = false;
        if (this.#depth === 1) this.#name[1] = at + 1;
      }
    }
  }

  #onSyntax(byte: number | undefined, at: number): void {
    if (byte === quote) {
      this.#isInString = true;
      if (this.#depth === 1) this.#name = [at, at];
    } else if (byte === comma) {
      this.values++;
      if (this.#depth === 2 && this.#open && this.values - this.#open.valuesAtBorder >= valuesPerPart) this.#addBorder(at);
    } else if (byte === openBrace || byte === openBracket) this.#enter(byte, at);
    else if (byte === closeBrace || byte === closeBracket) this.#leave(at);
  }

  #enter(byte: number | undefined, at: number): void {
    this.values++;
    if (++this.#depth > maxDepth) throw new CodedError("limit_exceeded", `the JSON may be nested at most ${maxDepth} levels deep`);
    if (this.#depth === 1) this.#isInObject = byte === openBrace;
    if (this.#depth !== 2 || byte !== openBracket || !this.#isInObject || this.longArray) return;
    this.#open = { borders: [at], valuesBefore: this.values, valuesAtBorder: this.values };
  }

  #leave(at: number): void {
    const open = this.#open;
    if (this.#depth-- !== 2 || !open) return;
    if (open.borders.length > 1) {
      this.#addBorder(at);
      this.longArray = { name: this.#name, borders: open.borders };
      this.valuesInArray = this.values - open.valuesBefore;
    }
    this.#open = undefined;
  }

  #addBorder(at: number): void {
    if (!this.#open) return;
    this.#open.borders.push(at);
    this.largestPart = Math.max(this.largestPart, this.values - this.#open.valuesAtBorder);
    this.#open.valuesAtBorder = this.values;
  }
}
