import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { Acks } from "../../../src/gossip/acks.ts";
import type { PacketMessage } from "../../../src/gossip/codec/message.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import type { ScriptedPeer } from "../../support/gossip/scripted-peer.ts";
import { WireScene } from "../../support/gossip/wire-scene.ts";

/** Answers pings, and indirect pings with a nack after `nackMs`, or not at all. */
function help(scene: WireScene, peer: ScriptedPeer, nackMs?: number): void {
  peer.script({
    onPacket: (messages, from) => {
      for (const message of messages) {
        if (message.type === "ping") peer.say(from, { type: "ack", seqNo: message.seqNo, payload: null });
        if (message.type !== "indirectPing" || nackMs === undefined) continue;
        scene.clock.timer(nackMs, () => peer.say(from, { type: "nack", seqNo: message.seqNo }));
      }
    },
  });
}

const types = (messages: readonly PacketMessage[]) => messages.map(({ type }) => type);
/** Advances the clock until `n<host>` is suspected, and returns the time since its first ping. */
async function untilSuspected(scene: WireScene, silent: ScriptedPeer): Promise<number> {
  let pingedMs: number | undefined;
  for (let i = 0; i < 20_000 && scene.stateOf(silent.name) !== "suspect"; i++) {
    if (pingedMs === undefined && silent.heardOf("ping").length > 0) pingedMs = scene.clock.monotonic();
    await scene.clock.advance(1);
  }
  return scene.clock.monotonic() - (pingedMs ?? 0);
}

// TestMemberList_Probe, TestMemberList_ProbeNode
test("one member is pinged in each interval, in turn and with a new sequence number, and stays alive", async () => {
  await using scene = await WireScene.create();
  const peers = await scene.knownPeers([2, 3]);
  await scene.clock.advance(6000);
  const seqNos = peers.flatMap((peer) => peer.heardOf("ping").map(({ seqNo }) => seqNo));
  expect(seqNos.length).toBe(6);
  expect(new Set(seqNos).size).toBe(6);
  expect(peers.map((peer) => peer.heardOf("ping").length)).toEqual([3, 3]);
  expect([scene.stateOf("n2"), scene.stateOf("n3")]).toEqual(["alive", "alive"]);
});

// TestMemberList_ProbeNode_Suspect
test("a member that answers nobody is suspected after up to three helpers were asked to ping it", async () => {
  await using scene = await WireScene.create();
  const helpers = await scene.knownPeers([2, 3, 4, 5, 6]);
  for (const helper of helpers) help(scene, helper, 50);
  const [silent] = await scene.knownPeers([7], false);
  await untilSuspected(scene, silent);
  expect(scene.stateOf("n7")).toBe("suspect");
  const asked = helpers.flatMap((helper) => helper.heardOf("indirectPing"));
  expect(asked).toHaveLength(3);
  for (const request of asked) expect(request).toMatchObject({ node: "n7", target: silent.source.address, port: 7946, nack: true });
});

// TestMemberList_ProbeNode_Awareness_Degraded
test("a member with health score 1 waits twice as long, and nacks of all helpers keep its score unchanged", async () => {
  await using scene = await WireScene.create();
  const helpers = await scene.knownPeers([2, 3]);
  for (const helper of helpers) help(scene, helper, 50);
  const [silent] = await scene.knownPeers([4], false);
  const accuse = () => helpers[0]?.say(scene.address, { type: "suspect", incarnation: 1000 + accusations++, node: "n1", from: "n2" });
  let accusations = 0;
  // Each answered probe lowers the score by one; accusations raise it again.
  while (silent.heardOf("ping").length === 0) {
    while (scene.health() < 1) {
      accuse();
      await scene.clock.advance(2);
    }
    await scene.clock.advance(1);
  }
  expect(scene.health()).toBe(1);
  const waitedMs = await untilSuspected(scene, silent);
  expect(waitedMs).toBeGreaterThan(1900);
  expect(waitedMs).toBeLessThan(2100);
  expect(scene.health()).toBe(1);
});

// TestMemberList_ProbeNode_Awareness_Improved
test("an answered probe lowers the health score by one", async () => {
  await using scene = await WireScene.create();
  const [peer] = await scene.knownPeers([2]);
  peer?.say(scene.address, { type: "suspect", incarnation: 5, node: "n1", from: "n9" });
  await scene.clock.advance(2);
  expect(scene.health()).toBe(1);
  await scene.clock.advance(1100);
  expect([scene.health(), scene.stateOf("n2")]).toEqual([0, "alive"]);
});

// TestMemberList_ProbeNode_Awareness_MissedNack
test("each helper that sends neither an acknowledgement nor a nack raises the health score by one", async () => {
  await using scene = await WireScene.create();
  const [loud, mute] = await scene.knownPeers([2, 3]);
  help(scene, loud, 50);
  help(scene, mute);
  const [silent] = await scene.knownPeers([4], false);
  const waitedMs = await untilSuspected(scene, silent);
  expect([waitedMs < 1050, scene.health()]).toEqual([true, 1]);
});

// TestMemberList_ProbeNode_Awareness_OldProtocol
test("if the helpers are too old for nacks, a failed probe raises the health score by one", async () => {
  await using scene = await WireScene.create();
  const helpers = [await scene.peer(2), await scene.peer(3)];
  for (const helper of helpers) {
    help(scene, helper);
    helper.say(scene.address, helper.alive({ versions: Uint8Array.of(1, 3, 2, 0, 0, 0) }));
  }
  const [silent] = await scene.knownPeers([4], false);
  await untilSuspected(scene, silent);
  expect(helpers.flatMap((helper) => helper.heardOf("indirectPing").map(({ nack }) => nack))).toEqual([false, false]);
  expect(scene.health()).toBe(1);
});

// TestMemberList_ProbeNode_FallbackTCP_Disabled, _OldProtocol
test.each([
  ["streamProbes is off", { streamProbes: false }, 5],
  ["the member's version does not support it", {}, 2],
])("a member that would answer over TCP is suspected if %s", async (_why, options, maxVersion) => {
  await using scene = await WireScene.create(options);
  const peer = await scene.peer(2);
  peer.script({
    onStream: async (message, reply) => {
      if (message.type === "ping") await reply({ type: "ack", seqNo: message.seqNo, payload: null });
    },
  });
  peer.say(scene.address, peer.alive({ versions: Uint8Array.of(1, maxVersion, 2, 0, 0, 0) }));
  await scene.clock.advance(2500);
  expect([scene.stateOf("n2"), peer.streams]).toEqual(["suspect", []]);
});

// TestMemberList_ProbeNode_Buddy
test("a suspect gets the accusation in the same datagram as the ping", async () => {
  await using scene = await WireScene.create();
  const [peer] = await scene.knownPeers([2], false);
  await untilSuspected(scene, peer);
  peer.packets.length = 0;
  await scene.clock.advance(1100);
  const pinged = peer.packets.find((messages) => messages[0]?.type === "ping") ?? [];
  expect(types(pinged)).toContain("suspect");
  expect(peer.heardOf("suspect")[0]).toMatchObject({ node: "n2", incarnation: 1, from: "n1" });
});

// TestMemberList_ProbeNode_Buddy
test("a member that gets an accusation with a ping acknowledges the ping and refutes with a newer incarnation", async () => {
  await using scene = await WireScene.create();
  const [peer] = await scene.knownPeers([2]);
  peer.packets.length = 0;
  const ping: PacketMessage = { type: "ping", seqNo: 7, node: "n1", source: peer.source };
  peer.say(scene.address, ping, { type: "suspect", incarnation: 1, node: "n1", from: "n2" });
  await scene.clock.advance(210);
  expect(peer.heardOf("ack").map(({ seqNo }) => seqNo)).toEqual([7]);
  expect(peer.heardOf("alive")).toContainEqual(expect.objectContaining({ node: "n1", incarnation: 2 }));
});

// TestMemberlist_Gossip
test("a round of gossip reaches gossipNodes members", async () => {
  await using scene = await WireScene.create();
  const peers = await scene.knownPeers([2, 3, 4]);
  for (const peer of peers) peer.packets.length = 0;
  scene.member.setMeta(Uint8Array.of(7));
  await scene.clock.advance(210);
  for (const peer of peers) {
    expect(peer.heardOf("alive")).toContainEqual(expect.objectContaining({ node: "n1", meta: Uint8Array.of(7) }));
  }
});

// TestMemberlist_GossipToDead
test("dead members still get gossip for the configured time, and members that left get none", async () => {
  await using scene = await WireScene.create({ gossipToTheDeadMs: 5000 });
  const [living, dead, left] = await scene.knownPeers([2, 3, 4]);
  living.say(scene.address, { type: "dead", incarnation: 1, node: "n3", from: "n2" });
  left.say(scene.address, { type: "dead", incarnation: 1, node: "n4", from: "n4" });
  await scene.clock.advance(2000);
  const heard = async () => {
    for (const peer of [living, dead, left]) peer.packets.length = 0;
    scene.member.setMeta(Uint8Array.of(1));
    await scene.clock.advance(1000);
    return [living, dead, left].map((peer) => peer.heardOf("alive").length > 0);
  };
  expect(await heard()).toEqual([true, true, false]);
  await scene.clock.advance(4000);
  expect(await heard()).toEqual([true, false, false]);
});

// TestMemberlist_PushPull
test("a push/pull starts after each interval and contains the whole view", async () => {
  await using scene = await WireScene.create({ pushPullIntervalMs: 2000 });
  const [peer] = await scene.knownPeers([2]);
  peer?.say(scene.address, peer.alive({ node: "n3", address: Uint8Array.of(10, 0, 0, 3) }));
  await scene.clock.advance(4000);
  const exchange = peer?.streams.find(({ type }) => type === "pushPull");
  expect(exchange).toMatchObject({ type: "pushPull", join: false });
  expect(exchange?.type === "pushPull" && exchange.nodes.map(({ name }) => name).sort()).toEqual(["n1", "n2", "n3"]);
});

// TestMemberList_ResetNodes, TestMoveDeadNodes
test("dead members are forgotten after the configured time and are not probed; live members are never forgotten", async () => {
  await using scene = await WireScene.create({ gossipToTheDeadMs: 5000 });
  const [living, dead] = await scene.knownPeers([2, 3]);
  living.say(scene.address, { type: "dead", incarnation: 1, node: "n3", from: "n2" });
  await scene.clock.advance(5);
  dead.packets.length = 0;
  await scene.clock.advance(4500);
  // A ping that precedes gossip expects no answer. A probe is sent alone once the queue is empty.
  const probes = dead.packets.filter((messages) => messages.length === 1 && messages[0]?.type === "ping");
  expect([scene.stateOf("n3"), probes]).toEqual(["dead", []]);
  await scene.clock.advance(3000);
  expect([scene.stateOf("n2"), scene.stateOf("n3")]).toEqual(["alive", undefined]);
});

// TestMemberList_NextSeq, _setProbeChannels, _setAckHandler, _invokeAckHandler, _Channel_Ack, _Channel_Nack
test("an answer reaches the handler of its sequence number until that is forgotten, and other numbers are ignored", () => {
  const acks = new Acks(simRandom(1));
  const heard: string[] = [];
  const expectAs = (name: string) => acks.expect({ onAck: () => heard.push(`${name} ack`), onNack: () => heard.push(`${name} nack`) });
  const [first, second] = [expectAs("first"), expectAs("second")];
  expect(second).toBe(first + 1);
  acks.nack(first, false);
  acks.ack(second, null);
  acks.ack(first, null);
  acks.ack(second + 1, null);
  acks.forget(first);
  acks.ack(first, null);
  acks.nack(first, false);
  expect(heard).toEqual(["first nack", "second ack", "first ack"]);
});

// TestMemberlist_UserData, TestMemberlist_SendTo
test("user messages of peers by gossip or TCP are events, and messages of this member reach its peers", async () => {
  await using scene = await WireScene.create();
  const [peer] = await scene.knownPeers([2]);
  peer.say(scene.address, { type: "user", payload: Uint8Array.of(1) }, { type: "user", payload: Uint8Array.of(2) });
  await scene.clock.until(peer.ask(scene.address, { type: "user", payload: Uint8Array.of(3) }));
  await scene.clock.advance(5);
  const payloads = scene.events.flatMap((event) => (event.type === "message" ? [...event.payload] : []));
  expect(payloads.sort()).toEqual([1, 2, 3]);
  scene.member.broadcast(Uint8Array.of(4));
  await scene.clock.until(scene.member.send("n2", Uint8Array.of(5), { reliable: false }));
  await scene.clock.until(scene.member.send("n2", Uint8Array.of(6), { reliable: true }));
  await scene.clock.advance(500);
  const datagrams = new Set(peer.heardOf("user").flatMap(({ payload }) => [...payload]));
  expect([datagrams, peer.streams]).toEqual([new Set([4, 5]), [{ type: "user", payload: Uint8Array.of(6) }]]);
});

// TestMemberlist_Leave
test("a member that leaves announces it, is left in its own view, and refutes no claims about itself", async () => {
  await using scene = await WireScene.create();
  const [peer] = await scene.knownPeers([2]);
  await scene.clock.until(scene.member.leave(neverAborted));
  expect(peer.heardOf("dead")).toContainEqual({ type: "dead", incarnation: 1, node: "n1", from: "n1" });
  peer.say(scene.address, peer.alive({ node: "n1", incarnation: 9, address: Uint8Array.of(10, 0, 0, 1) }));
  await scene.clock.advance(1000);
  expect(scene.stateOf("n1")).toBe("left");
});
