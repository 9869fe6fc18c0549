import { encodePkt } from "../../../src/git/protocol/pkt-line.ts";

const delim = "0001";
const version = { "Git-Protocol": "version=2" };

/** Sends what git sends for a clone, without its processes. With `protocols` it can download packs, but does not do it. */
export async function rawClone(url: string, protocols: string): Promise<void> {
  await (await fetch(`${url}/info/refs?service=git-upload-pack`, { headers: version })).text();
  const refs = await (await post(url, ["command=ls-refs", delim, "peel", "symrefs"])).text();
  const oids = [...refs.matchAll(/[0-9a-f]{4}([0-9a-f]{40}|[0-9a-f]{64}) (?:HEAD|refs\/)/g)].map(([, oid = ""]) => oid);
  const answer = Buffer.from(await (await askFor(url, new Set(oids), protocols)).arrayBuffer());
  if (!answer.includes("packfile\n")) throw new Error(`clone failed: ${answer}`);
}

/** Asks for a clone of `wants` as git does with `fetch.uriprotocols`. Returns the URLs of the packs in the answer. */
export async function askForPacks(url: string, wants: Iterable<string>): Promise<string[]> {
  const answer = await (await askFor(url, wants, "https,http")).text();
  return [...answer.matchAll(/[0-9a-f]{4}[0-9a-f]{40,64} (https?:\S+)\n/g)].map(([, address = ""]) => address);
}

function askFor(url: string, wants: Iterable<string>, protocols: string): Promise<Response> {
  const offer = protocols === "" ? [] : [`packfile-uris ${protocols}`];
  return post(url, ["command=fetch", delim, "thin-pack", "ofs-delta", ...offer, ...[...wants].map((oid) => `want ${oid}\n`), "done\n"]);
}

async function post(url: string, lines: readonly string[]): Promise<Response> {
  const packets = lines.map((line) => (line === delim ? Buffer.from(delim) : encodePkt(line)));
  const headers = { ...version, "Content-Type": "application/x-git-upload-pack-request" };
  const answer = await fetch(`${url}/git-upload-pack`, { method: "POST", headers, body: Buffer.concat([...packets, Buffer.from("0000")]) });
  if (!answer.ok) throw new Error(`git-upload-pack failed: ${answer.status} ${await answer.text()}`);
  return answer;
}
