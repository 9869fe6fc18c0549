import { Metadata, status } from "@grpc/grpc-js";
import { defaultPlacement, neverAborted } from "../../../src/base/index.ts";
import { MemberViews, toMemberView } from "../../../src/cluster/membership/member-view.ts";
import type { RingSettings } from "../../../src/cluster/membership/ring-settings.ts";
import { callStatusOf, statusTrailers } from "../../../src/grpc/server/errors.ts";
import { redirect } from "../../../src/grpc/server/redirect.ts";
import type { ServerCall } from "../../../src/grpc/server/server-call.ts";
import { targetOf } from "../../../src/grpc/server/target-repository.ts";
import { watchRing } from "../../../src/grpc/services/cluster/watch-ring.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { messageCodec, methodRoute } from "../../../src/proto/index.ts";
import type { Ring } from "../../../src/ring/index.ts";
import { type MemberView, ringKey } from "../../../src/routing/index.ts";
import type { SimNode } from "../sim-node.ts";

/** What a node sends to a client, in order: the header, messages, and a status. */
export type AnswerPart = { readonly event: "message" | "metadata" | "status"; readonly value: object };

/** The method that clients call about repositories. */
const readMethod = "gitaly.RepositoryService/RepositoryExists";
const existsCodec = messageCodec("gitaly.RepositoryExistsResponse");
const ringCodec = messageCodec("gitaly_gossip.v1.WatchRingResponse");

/** A process of the simulation that answers calls with the node's own code: its view, its redirects and its ring. */
export class RoutingNode {
  readonly node: SimNode;
  readonly startedMs: number;
  readonly #views: MemberViews;
  readonly #redirect: (call: ServerCall) => Promise<void>;

  /** `onRing` hears of each change of the node's ring. */
  constructor(node: SimNode, settings: RingSettings, startedMs: number, onRing: (before: Ring, now: Ring) => void) {
    this.node = node;
    this.startedMs = startedMs;
    this.#views = new MemberViews(node.name, settings);
    const publish = () => {
      const before = this.view.ring;
      this.#views.publish(toMemberView(node.name, node.member.members(), settings));
      if (this.view.ring.fingerprint !== before.fingerprint) onRing(before, this.view.ring);
    };
    node.member.subscribe((event) => {
      if (event.type !== "message") publish();
    });
    publish();
    const [service, shortName] = readMethod.split("/") as [string, string];
    const method = { name: readMethod, service, shortName, type: "unary", route: methodRoute(readMethod) } as const;
    const deps = { view: () => this.view, placementOf: () => defaultPlacement, metrics: noMetrics };
    const route = redirect({ unawareClients: "serve" }, { ...deps, relayToOwners: async () => false })(method);
    this.#redirect = async (call) => void (await route(call, targetOf(call.first() as object, method.route, ["default"])));
  }

  get view(): MemberView {
    return this.#views.current;
  }

  get runs(): boolean {
    return this.node.running;
  }

  /** The names of a repository's owners in this node's view. */
  ownersOf(relativePath: string): string[] {
    return this.view.ring.owners(ringKey("default", relativePath)).map(({ name }) => name);
  }

  /** Answers a call as the gRPC server would. */
  async *serve(path: string, message: object, metadata: Metadata, signal: AbortSignal): AsyncGenerator<AnswerPart> {
    const header = new Metadata();
    header.set("gitaly-node", this.node.name);
    if (path.endsWith("/WatchRing")) {
      yield { event: "metadata", value: header };
      const onViewChange = (listener: () => void) => this.#views.onChange(listener);
      const rings = watchRing({ routingView: () => this.view, onViewChange })({}, { signal } as never);
      for await (const ring of rings) yield { event: "message", value: Buffer.from(ringCodec.encode(ring)) };
      return;
    }
    try {
      await this.#redirect({ metadata: metadata.getMap(), first: () => message, signal: neverAborted } as unknown as ServerCall);
      yield { event: "metadata", value: header };
      yield { event: "message", value: Buffer.from(existsCodec.encode({ exists: true })) };
      yield { event: "status", value: { code: status.OK, details: "", metadata: header } };
    } catch (error) {
      const result = callStatusOf(error, "");
      const details = statusTrailers(result)["grpc-status-details-bin"];
      if (typeof details === "string") header.set("grpc-status-details-bin", Buffer.from(details, "base64"));
      yield { event: "status", value: { code: result.code, details: result.message, metadata: header } };
    }
  }
}
