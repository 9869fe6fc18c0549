import { CodedError } from "../../base/index.ts";
import type { PreviewRingRequest } from "../../proto/gen/gitaly_gossip/v1/PreviewRingRequest.ts";
import type { PreviewRingResponse__Output } from "../../proto/gen/gitaly_gossip/v1/PreviewRingResponse.ts";
import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatBytes, formatJson, formatTable, plain } from "../output.ts";
import { type AddrOptions, longCommandTimeoutMs, withClient } from "../with-client.ts";

export interface PreviewOptions extends AddrOptions {
  readonly add?: readonly string[];
  readonly remove?: readonly string[];
  readonly weight?: readonly string[];
  readonly all?: boolean;
}

type Move = PreviewRingResponse__Output["moves"][number];
type Summary = NonNullable<PreviewRingResponse__Output["summary"]>;

/** Prints what a ring change would move, in total and per node, and the repositories: the largest, or all as they arrive. */
export async function runPreview(options: PreviewOptions, context: CliContext): Promise<number> {
  const request = requestOf(options);
  const printer = options.json ? new JsonPrinter(context) : new TextPrinter(context, request.listAll === true);
  const work = async (responses: AsyncIterable<PreviewRingResponse__Output>) => {
    for await (const { moves, summary } of responses) {
      printer.moves(moves);
      if (summary) return summary;
    }
    throw new CodedError("node_unavailable", "the node's response is incomplete");
  };
  const summary = await withClient(
    options,
    context,
    (client, signal) => work(client.cluster.previewRing(request, { signal })),
    longCommandTimeoutMs,
  );
  printer.end(summary);
  return 0;
}

function requestOf({ add = [], remove = [], weight = [], all = false }: PreviewOptions): PreviewRingRequest {
  if (add.length + remove.length + weight.length === 0) {
    throw new UsageError("give --add, --remove or --weight", "for example gitaly preview --add node-4");
  }
  return { added: add.map((text) => siteOf(text, 1)), removed: [...remove], reweighted: weight.map((text) => siteOf(text)), listAll: all };
}

/** Names may contain colons and digits, so the weight comes after an equals sign. */
function siteOf(text: string, defaultWeight?: number): { name: string; weight: number; zone: string } {
  const [, name, weightText, zone = ""] = /^([^=@]+)(?:=(\d*\.?\d+))?(?:@(.+))?$/s.exec(text) ?? [];
  const weight = weightText === undefined ? defaultWeight : Number(weightText);
  if (name === undefined || weight === undefined) {
    throw new UsageError(`${text} is not a node with its weight`, "for example --weight node-1=0.5");
  }
  return { name, weight, zone };
}

interface Printer {
  moves(moves: readonly Move[]): void;
  end(summary: Summary): void;
}

/** The list of all moves may be long, so each line is written as it comes. */
class TextPrinter implements Printer {
  readonly #io: CliContext["io"];
  readonly #listsAll: boolean;
  readonly #largest: Move[] = [];

  constructor({ io }: CliContext, listsAll: boolean) {
    this.#io = io;
    this.#listsAll = listsAll;
  }

  moves(moves: readonly Move[]): void {
    if (this.#listsAll) this.#io.stdout(moves.map((move) => `${moveCells(move).map(plain).join("  ")}\n`).join(""));
    else this.#largest.push(...moves);
  }

  end({ repositories, movedRepositories, movedBytes, nodes }: Summary): void {
    const rows = nodes.map((node) => [
      node.name,
      node.weight || "-",
      `${node.repositoriesBefore} -> ${node.repositoriesAfter}`,
      amount(node.gainedRepositories, node.gainedBytes),
      amount(node.lostRepositories, node.lostBytes),
    ]);
    if (this.#listsAll && movedRepositories !== "0") this.#io.stdout("\n");
    this.#io.stdout(
      `${movedRepositories} of ${repositories} repositories would move; their new owners would fetch ${formatBytes(Number(movedBytes))}\n\n`,
    );
    this.#io.stdout(formatTable(["NODE", "WEIGHT", "REPOSITORIES", "GETS", "GIVES"], rows));
    if (this.#largest.length > 0) {
      this.#io.stdout(`\nthe largest:\n${formatTable(["REPOSITORY", "SIZE", "FROM", "TO"], this.#largest.map(moveCells))}`);
    }
  }
}

const amount = (repositories: string, bytes: string) => (repositories === "0" ? "" : `${repositories}, ${formatBytes(Number(bytes))}`);

function moveCells({ relativePath, sizeBytes, from, to }: Move): string[] {
  return [relativePath, formatBytes(Number(sizeBytes)), from.join(",") || "-", to.join(",") || "-"];
}

/** Streams one JSON object, without buffering its `moves` list. */
class JsonPrinter implements Printer {
  readonly #io: CliContext["io"];
  #isFirst = true;

  constructor({ io }: CliContext) {
    this.#io = io;
  }

  moves(moves: readonly Move[]): void {
    for (const { relativePath, sizeBytes, from, to } of moves) {
      const move = formatJson({ relative_path: relativePath, size_bytes: Number(sizeBytes), from, to }).trimEnd();
      this.#io.stdout(`${this.#begin()}${move}`);
    }
  }

  end({ repositories, movedRepositories, movedBytes, nodes }: Summary): void {
    const rest = {
      repositories: Number(repositories),
      moved_repositories: Number(movedRepositories),
      moved_bytes: Number(movedBytes),
      nodes: nodes.map((node) => ({
        name: node.name,
        weight: node.weight,
        repositories_before: Number(node.repositoriesBefore),
        repositories_after: Number(node.repositoriesAfter),
        gained_repositories: Number(node.gainedRepositories),
        gained_bytes: Number(node.gainedBytes),
        lost_repositories: Number(node.lostRepositories),
        lost_bytes: Number(node.lostBytes),
      })),
    };
    this.#io.stdout(`${this.#isFirst ? '{"moves": [' : ""}],\n${formatJson(rest).slice(1).trimStart()}`);
  }

  #begin(): string {
    const text = this.#isFirst ? '{"moves": [\n' : ",\n";
    this.#isFirst = false;
    return text;
  }
}
