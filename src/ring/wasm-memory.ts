/** rendezvous.wat assembled, base64; written by `npm run gen`. */
const rendezvousWasm: string = [
  "AGFzbQEAAAABTA1gAX4BfmABfwF/YAJ+fgF+YAN/f34BfmACf38AYAF/AGABfgBgAABgAX4BfGABfAF8YAN+fn4BfmAEfn5+fAF8YAh/f35/f39/fwADGhkA",
  "AQACAAADAwAAAwMDAwQFBgcDAwgJCgsMBQMBAAEHLQYGbWVtb3J5AgAEaGFzaAATAmxuABUEcGFpcgAWBGNvc3QAFwZvd25lcnMAGAqpExkQACAAIABCMYkg",
  "AEIYiYWFCxkAIABBCHdB/4H8B3EgAEEYd0GA/oN4cXILFQAgAKcQAa1CIIYgAEIgiKcQAa2EC3IBCH4gAEL/////D4MhAiAAQiCIIQMgAUL/////D4MhBCAB",
  "QiCIIQUgAiAEfiEGIAMgBH4hByACIAV+IQggBkIgiCAHQv////8Pg3wgCHwhCSAJQiCGIAZC/////w+DhCAHQiCIIAlCIIh8IAMgBX58hQsjACAAIABCJYiF",
  "IQAgAEL5893xmfKZqxZ+IQAgACAAQiCIhQs8ACAAIABCIYiFIQAgAELP1tO+0ser2UJ+IQAgACAAQh2IhSEAIABC+fPd8Zn2masWfiEAIAAgAEIgiIULRAEB",
  "fyAALQAAQRB0IAAgAUEBdmotAABBGHRyIAAgAUEBa2otAAAgAUEIdHJyIQMgA61BACgCAEEEKAIAc60gAnyFEAULbwEBfiACIAKnEAGtQiCGhSECIAAgAUEE",
  "a2o1AgAgADUCAEIghnxBCCkDAEEQKQMAhSACfYUQACEDIANCpb7j9NGMh9mff34hAyADIANCI4ggAa18hSEDIANCpb7j9NGMh9mff34hAyADIANCHIiFCxAA",
  "QRgpAwBBICkDAIUgAHwLEABBKCkDAEEwKQMAhSAAfQs2AQJ+IAApAwAgAhAIhSEDIAAgAUEIa2opAwAgAhAJhSEEIAGtIAMQAnwgBCADIAQQA3x8EAQLIAAg",
  "ACkDACABKQMAIAJ8hSAAKQMIIAEpAwggAn2FEAMLagIBfgJ/IAGtQoeVr6+Ytt6bnn9+IQMgAUEBa0EgakEFdiEFA0AgAyAAIARBBHRqIARBBXQgAhALIAAg",
  "AWogBEEBakEEdGsgBEEFdEEQaiACEAt8fCEDIARBAWohBCAEIAVJDQALIAMQBAuRAQIBfgJ/IAGtQoeVr6+Ytt6bnn9+IQMgAUEEdiEFA0AgAyAAIARBBHRq",
  "IARBBHQgAhALfCEDIARBAWohBCAEQQhJDQALIAMQBCEDAkADQCAEIAVPDQEgAyAAIARBBHRqIARBCGtBBHRBA2ogAhALfCEDIARBAWohBAwACwsgAyAAIAFq",
  "QRBrQfcAIAIQC3wQBAt2AwF/An4BfwNAIAAgAkEDdGopAwAhAyADIAEgAkEDdGopAwCFIQRBgAMgAkEBc0EDdGohBSAFIAUpAwAgA3w3AwBBgAMgAkEDdGoh",
  "BSAFIAUpAwAgBEL/////D4MgBEIgiH58NwMAIAJBAWohAiACQQhJDQALC1MDAX8BfgF/A0BBgAMgAUEDdGohAyADKQMAIQIgAiACQi+IhSECIAIgACABQQN0",
  "aikDAIUhAiADIAJCsfPd8Ql+NwMAIAFBAWohASABQQhJDQALCzIBAX8DQCABIAEpAwAgAHw3A8ABIAEgASkDCCAAfTcDyAEgAUEQaiEBIAFBwAFJDQALC3gA",
  "QYADQr3cypUMNwMAQYgDQoeVr6+Ytt6bnn83AwBBkANCz9bTvtLHq9lCNwMAQZgDQvnz3fGZ9pmrFjcDAEGgA0Lj3MqV/M7y9YV/NwMAQagDQveUr68INwMA",
  "QbADQsXP2bLx5brqJzcDAEG4A0Kx893xCTcDAAuvAQMDfwF+AX8gAhAQEBEgAUEBa0EGdiEEAkADQCADIARPDQEgACADQQZ0akHAASAFQQN0ahAOIANBAWoh",
  "AyAFQQFqIQUgBUEQRgRAQQAhBUHAAhAPCwwACwsgACABakHAAGtBuQIQDiABrUKHla+vmLbem55/fiEGA0AgBiAHKQOAAyAHKQPLAYUgBykDiAMgBykD0wGF",
  "EAN8IQYgB0EQaiEHIAdBwABJDQALIAYQBAt4ACABQfABSwRAIAAgASACEBIPCyABQYABSwRAIAAgASACEA0PCyABQRBLBEAgACABIAIQDA8LIAFBCEsEQCAA",
  "IAEgAhAKDwsgAUEDSwRAIAAgASACEAcPCyABBEAgACABIAIQBg8LIAJBOCkDAEHAACkDAIWFEAULHAAgAEIMiLlEAAAAAAAA4D+gRAAAAAAAALA8ogv7AgIC",
  "fgR8IAC9IQEgAUI0iEL/B30hAiABQv////////8Hg0KAgICAgICA+D+EvyEDIANEAAAAAAAA+D9mBEAgA0QAAAAAAADgP6IhAyACQgF8IQILIANEAAAAAAAA",
  "8D+hIANEAAAAAAAA8D+goyEEIAQgBKIhBURoL6G9hPaiPyEGRHsUrkfheqQ/IAUgBqKgIQZEZCELWchCpj8gBSAGoqAhBkQYhmEYhmGoPyAFIAaioCEGRCiv",
  "obyG8qo/IAUgBqKgIQZEHh4eHh4erj8gBSAGoqAhBkQRERERERGxPyAFIAaioCEGRBQ7sRM7sbM/IAUgBqKgIQZERhdddNFFtz8gBSAGoqAhBkQcx3Ecx3G8",
  "PyAFIAaioCEGRJIkSZIkScI/IAUgBqKgIQZEmpmZmZmZyT8gBSAGoqAhBkRVVVVVVVXVPyAFIAaioCEGRAAAAAAAAPA/IAUgBqKgIQYgArlE7zn6/kIu5j+i",
  "RAAAAAAAAABAIASiIAaioAspAQJ+IAAgAhAIhSEDIAEgAhAJhSEEQhAgAxACfCAEIAMgBBADfHwQBAsSACAAIAEgAhAWEBQQFZogA6ML7AMFBH4Cfwh+BHwC",
  "fyAAIAEgAhATIAIQCIUhCCAIQv////8PgyEOIAhCIIghD0IQIAgQAnwhCSACEAkhCkQAAAAAAAD4fyEZIAMhDSADIARBBHRqIQwCQCAERQ0AA0AgDSkDACAK",
  "hSELIAtC/////w+DIRAgC0IgiCERIA4gEH4hEiAPIBB+IRMgEkIgiCATQv////8Pg3wgDiARfnwhFCAJIAt8IBRCIIYgEkL/////D4OEIBNCIIggFEIgiHwg",
  "DyARfnyFfCEVIBUgFUIliIVC+fPd8ZnymasWfiEVIBUgFUIgiIUhFSANKwMIIRcCQET/////////PyAVQgyIQoCAgICAgID4P4S/oUQAAADw///vP6IgGSAX",
  "omYNACAVEBQhFiAWEBWaIBejIRggGCAZZg0AIBogB0kEQCAaQQFqIRoLIBpBAWshGwJAA0AgG0UNASAGIBtBAWtBA3RqKwMAIBhlDQEgBiAbQQN0aiAGIBtB",
  "AWtBA3RqKwMAOQMAIAUgG0ECdGogBSAbQQFrQQJ0aigCADYCACAbQQFrIRsMAAsLIAYgG0EDdGogGDkDACAFIBtBAnRqIA0gA2tBBHY2AgAgGiAHRgRAIAYg",
  "B0EBa0EDdGorAwAhGQsLIA1BEGohDSANIAxJDQALCwsLxwEBAEEAC8ABuP5sOSOkS758AYEs9yGtHN7UbemDkJfbckCkpLezZx/LeeZOzMDleIJa0H3M/3Ih",
  "uAhGdPdDJI7gNZDmgTomTDwoUruRwwDLiNBlixtTLqNxZEiXog35TjgZ70ap3qzYqPp2P+OcND/53LvHxwtPHYpR4EvNtFkxyJ9+ydl4c2TqxayDNNPrw8WB",
  "oP/6E2PrFw3dUbfw2knTFlUmKdRonisWvlh9R6H8j/i40XrQMc5FyzqPlRYEKK/X+8q7S0B+",
].join("");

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
