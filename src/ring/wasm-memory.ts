import { rendezvousWasm } from "./rendezvous-wasm.ts";

// @types/node 20 does not declare WebAssembly, and the `dom` library would declare all browser globals too.
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object) => { readonly exports: unknown };
};

interface Exports {
  readonly memory: { readonly buffer: ArrayBuffer; grow(pages: number): number };
  hash(pointer: number, length: number, seed: bigint): bigint;
  ln(x: number): number;
  pair(repository: bigint, site: bigint, seed: bigint): bigint;
  cost(repository: bigint, site: bigint, seed: bigint, weight: number): number;
  owners(key: number, length: number, seed: bigint, sites: number, count: number, top: number, costs: number, k: number): void;
}

/** The functions of rendezvous.wat. All calls share one memory, because they are synchronous. */
export const wasm: Exports = new WebAssembly.Instance(new WebAssembly.Module(Buffer.from(rendezvousWasm, "base64"))).exports as Exports;

/** Address of short inputs. The module uses the memory below it. */
export const inputAddress = 1024;
const inputSizeBytes = 8192;
/** Address of site tables and of long inputs. */
export const tableAddress: number = inputAddress + inputSizeBytes;

const pageBytes = 65536;
const encoder = new TextEncoder();
let memory = new Uint8Array(wasm.memory.buffer);
// The views are cached, because creating one costs as much as hashing a short key.
let input = memory.subarray(inputAddress, tableAddress);
let tableHolder: object | undefined;

/** Returns the memory, enlarged to at least `sizeBytes`. The result is valid until the next call. */
export function memoryBytes(sizeBytes: number): Uint8Array {
  if (memory.length < sizeBytes) {
    wasm.memory.grow(Math.ceil((sizeBytes - memory.length) / pageBytes));
    memory = new Uint8Array(wasm.memory.buffer);
    input = memory.subarray(inputAddress, tableAddress);
  }
  return memory;
}

/** Reserves the table in memory for `holder`. Returns true if the table already was the holder's. */
export function claimTable(holder: object): boolean {
  const had = tableHolder === holder;
  tableHolder = holder;
  return had;
}

/** Whether a string or bytes fit into the memory for short inputs. */
export function isShort(value: Uint8Array | string): boolean {
  return typeof value === "string" ? value.length * 3 <= inputSizeBytes : value.length <= inputSizeBytes;
}

/** Writes a short input, a string as UTF-8, and returns its length in bytes. */
export function writeShort(value: Uint8Array | string): number {
  if (typeof value === "string") return encoder.encodeInto(value, input).written;
  input.set(value);
  return value.length;
}

/** Writes an input of any length, which overwrites the table, and returns its length in bytes. */
export function writeLong(value: Uint8Array): number {
  tableHolder = undefined;
  memoryBytes(tableAddress + value.length).set(value, tableAddress);
  return value.length;
}
