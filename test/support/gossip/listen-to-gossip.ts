import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { bindUdpTcp, createMember, type GossipStream, type Transport } from "../../../src/gossip/index.ts";
import { until } from "../base/until.ts";

/** Joins a cluster as a stranger that speaks gossip, and returns all bytes that it gets until it knows the nodes `names`. */
export async function listenToGossip(address: string, names: readonly string[]): Promise<string> {
  const [host = "", port] = address.split(":");
  let heard = "";
  const hear = (bytes: Uint8Array) => {
    heard += Buffer.from(bytes).toString("latin1");
  };
  const recorded = (stream: GossipStream): GossipStream => ({
    remote: stream.remote,
    write: (bytes, signal) => stream.write(bytes, signal),
    close: () => stream.close(),
    read: async (signal) => {
      const bytes = await stream.read(signal);
      if (bytes) hear(bytes);
      return bytes;
    },
  });
  const transport = async (bind: Parameters<typeof bindUdpTcp>[0]): Promise<Transport> => {
    const inner = await bindUdpTcp(bind, { clock: systemClock });
    return {
      address: inner.address,
      advertiseHost: inner.advertiseHost,
      start: ({ onPacket, onStream }) =>
        inner.start({
          onPacket: (bytes, from) => {
            hear(bytes);
            onPacket(bytes, from);
          },
          onStream: (stream) => onStream(recorded(stream)),
        }),
      sendPacket: (bytes, to) => inner.sendPacket(bytes, to),
      dial: async (to, signal) => recorded(await inner.dial(to, signal)),
      resolve: (host, signal) => inner.resolve(host, signal),
      afterPoll: (fn) => inner.afterPoll(fn),
      close: () => inner.close(),
    };
  };
  const member = await createMember(
    { name: "listener", bindHost: "127.0.0.1", bindPort: 0 },
    { clock: systemClock, random: systemRandom, transport },
  );
  try {
    await member.join([{ host, port: Number(port) }], neverAborted);
    await until("the listener has heard every name", () => names.every((name) => heard.includes(name)));
    return heard;
  } finally {
    await member.destroy();
  }
}
