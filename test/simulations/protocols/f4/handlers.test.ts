// f4's reads, decoding, rebuilding, deletion and migration, one message at a time.
import { describe, expect, it } from "vitest";
import { f4 } from "#simulations/index";
import type { Cell, F4Node, Message, Request, Router, Volume } from "#simulations/protocols/f4/state";
import { type LoneNode, loneNode } from "../../lone-node";
import type { Values } from "../../searches/setups";

type Node = LoneNode<F4Node, Message, Request>;

const basic = {
  copies: 3,
  data: 3,
  parity: 2,
  failures: 2,
  operations: 6,
  blobs: 2,
  coming: 0,
  fallback: true,
  repair: true,
};
const node = (self: string, settings: Values = {}, ...off: string[]): Node =>
  loneNode(f4, self, { parameters: { ...basic, ...settings }, off });

const stripeIn = ({ state }: Node, volume: Volume = "A") => (state as Cell).disk.volumes[volume]!;
const stripes = {
  A: stripeIn(node("Cell A")),
  B: stripeIn(node("Cell B"), "B"),
  "A⊕B": stripeIn(node("Cell X"), "A⊕B"),
};
/** The photo "bird" is the second half of block 0. */
const range = { block: 0, from: 4, length: 4 };
const slice = (block: number, volume: Volume = "A"): string => stripes[volume][block]!.slice(8);
const bytes = (block: number, volume: Volume = "A") =>
  ({ type: "Bytes", nth: 1, volume, block, bytes: slice(block, volume) }) as const;
const lost = (block: number, volume?: Volume): Message => ({ ...bytes(block, volume), bytes: null });
const decoded = (result: string | null, volume: Volume = "A", nth = 1): Message => ({
  type: "Decoded",
  nth,
  volume,
  block: 0,
  bytes: result,
  blocks: 3,
  moved: 12,
});
const decode = { type: "Decode", nth: 1, volume: "A", range } as const;
const keyFrom = (store: Node, blob = "bird"): Message =>
  store.receive("Router", { type: "Key", nth: 1, blob }).sent[0]!;
const key = keyFrom(node("Keys 1"));
const noKey: Message = { type: "KeyIs", nth: 1, key: null };
/** For the handlers that do not look at the sender. */
const hears = (start: Node, ...messages: Message[]): Node =>
  messages.reduce((each, message) => each.receive("Cell A", message), start);
const routes = ({ sent }: Node): string => sent.map(({ type, to }) => `${type} to ${to}`).join(", ");
const diskOf = ({ state }: Node) => (state as Router).disk;

describe("a read", () => {
  const reading = (settings?: Values): Node => node("Router", settings).request({ type: "read", blob: "bird" });
  const located = { type: "At", nth: 1, range } as const;

  it("asks for the photo and every copy of its key at once, under a timeout", () => {
    expect(routes(reading())).toBe("Locate to Cell A, Key to Keys 1, Key to Keys 2, Key to Keys 3");
    expect(routes(hears(reading(), located))).toBe("Read to Cell A");
    expect(
      [
        reading(),
        hears(reading(), located),
        hears(reading(), lost(0)),
        reading().fire("answer"),
        hears(reading(), key, bytes(0)),
      ].map(({ timers }) => timers["answer"]),
    ).toEqual([[30, 30], [30, 30], [600, 600], [600, 600], "cleared"]);
  });

  it("needs the bytes and any one key, in either order", () => {
    for (const replies of [
      [key, noKey, bytes(0)],
      [bytes(0), noKey, noKey, key],
      [key, decoded(slice(0))],
    ])
      expect(diskOf(hears(reading(), ...replies)).last).toMatchObject({ text: "bird", why: "" });
    expect(diskOf(hears(reading(), bytes(0), noKey, noKey, noKey)).last).toMatchObject({ text: null, why: "no key" });
  });

  it("ignores replies to an earlier read, and further bytes once it has some", () => {
    const second = hears(reading(), key, bytes(0)).request({ type: "read", blob: "moon" });
    for (const late of [located, key, bytes(0)]) expect(hears(second, late).isIgnored).toBe(true);
    for (const late of [located, lost(0), decoded(null)]) expect(hears(reading(), bytes(0), late).isIgnored).toBe(true);
  });

  it("tries the decoder, then the XOR, and then gives up", () => {
    expect(routes(hears(reading(), lost(0)))).toBe("Decode to Backoff A");
    for (const around of [hears(reading(), decoded(null)), reading().fire("answer")]) {
      expect([around, hears(around, located), around.receive("Cell X", located)].map(routes)).toEqual([
        "Locate to Cell X",
        "",
        "Decode to Geo-backoff",
      ]);
      expect(
        [hears(around, decoded(null, "A⊕B")), around.fire("answer")].map((each) => diskOf(each).last?.why),
      ).toEqual(["too few blocks", "no answer"]);
    }
  });

  it("does not try the XOR if that is switched off, or if only the key is missing", () => {
    const local = reading({ fallback: false });
    expect(
      [local.fire("answer"), hears(local, decoded(null)), hears(reading(), bytes(0)).fire("answer")].map(
        (each) => diskOf(each).last?.why,
      ),
    ).toEqual(["no answer", "too few blocks", "no answer"]);
  });

  it("is offered one at a time, within the limit", () =>
    expect(
      [node("Router"), reading(), hears(reading({ operations: 1 }), key, bytes(0))].map(
        ({ requests }) => requests.length,
      ),
    ).toEqual([4, 0, 0]));
});

describe("a decoder", () => {
  const decoding = (self = "Backoff A", ...off: string[]): Node => node(self, {}, ...off).receive("Router", decode);

  it("reads only the photo's bytes, from every other block", () => {
    expect(decoding().sent).toMatchObject([1, 2, 3, 4].map((block) => ({ to: "Cell A", range: { ...range, block } })));
    expect(decoding("Backoff A", "onlyTheBytes").sent[0]).toMatchObject({ range: { from: 0, length: 8 } });
  });

  it.each([1, 2, 3, 4])("decodes from any three different blocks, as when block %i is lost too", (missing) => {
    const [one, two, three] = [4, 3, 2, 1].filter((block) => block !== missing).map((block) => bytes(block));
    const done = hears(decoding(), lost(missing), lost(missing), one!, one!, two!, three!);
    expect(done.sent).toEqual([{ to: "Router", ...decoded(slice(0)) }]);
    expect(hears(done, bytes(missing)).isIgnored).toBe(true);
  });

  it("does not wait for a block that it no longer needs", () =>
    expect(hears(decoding(), bytes(1), bytes(2), bytes(3)).sent).toMatchObject([decoded(slice(0))]));

  it("gives up as soon as too few blocks remain", () =>
    expect(hears(decoding(), lost(1), lost(2)).sent).toMatchObject([{ type: "Decoded", bytes: null }]));

  it("ignores a block of another read or volume", () => {
    for (const stray of [{ ...bytes(1), nth: 0 }, bytes(1, "B")]) expect(hears(decoding(), stray).isIgnored).toBe(true);
  });

  it("that rebuilds reads only as many blocks as it needs, and one more for each that is lost", () => {
    const rebuilder = decoding("Rebuilder");
    expect([rebuilder, hears(rebuilder, bytes(1)), hears(decoding(), lost(1))].map(({ sent }) => sent.length)).toEqual([
      3, 0, 0,
    ]);
    expect(hears(rebuilder, lost(1)).sent).toMatchObject([{ range: { block: 4 } }]);
  });
});

describe("the XOR node", () => {
  const recovering = node("Geo-backoff").receive("Router", decode);

  it("combines the buddy and the XOR of the current read, from two other datacentres", () => {
    expect(routes(recovering)).toBe("Read to Cell X, Read to Cell B");
    expect(hears(recovering, { ...bytes(0, "B"), nth: 0 }).isIgnored).toBe(true);
    const operands = [bytes(0, "B"), bytes(0, "A⊕B")];
    for (const order of [operands, operands.toReversed()])
      expect(hears(recovering, ...order).sent).toMatchObject([{ to: "Router", bytes: slice(0), blocks: 2, moved: 8 }]);
  });

  it("has a lost operand decoded in its own datacentre, and fails if that does", () => {
    expect([lost(0, "B"), lost(0, "A⊕B")].map((reply) => routes(hears(recovering, reply)))).toEqual([
      "Decode to Backoff B",
      "Decode to Backoff X",
    ]);
    expect(hears(recovering, decoded(slice(0, "B"), "B"), bytes(0, "A⊕B")).sent).toMatchObject([
      { bytes: slice(0), blocks: 4, moved: 16 },
    ]);
    expect(hears(recovering, decoded(null, "B")).sent).toMatchObject([{ to: "Router", bytes: null }]);
  });
});

describe("a datacentre", () => {
  const failed = (what: "disk" | "host" | "rack", cell = node("Cell A"), block = 0): Node =>
    cell.request({ type: "fail", what, block });
  const unreadable = (cell: Node): number[] =>
    [0, 1, 2, 3, 4].filter((block) =>
      cell
        .receive("Router", { ...decode, type: "Read", range: { ...range, block } })
        .sent.every((reply) => reply.type !== "Bytes" || reply.bytes !== slice(block)),
    );

  it("loses one block with a rack or a host, until it returns, and with a disk for good", () => {
    const cells = [failed("rack"), failed("host"), failed("disk")];
    expect(cells.map(unreadable)).toEqual([[0], [0], [0]]);
    expect(cells.map((cell) => unreadable(cell.request({ type: "return" })))).toEqual([[], [], [0]]);
    expect(unreadable(failed("rack", node("Cell A", {}, "distinctRacks")))).toEqual([0, 1]);
    expect(failed("host", failed("disk"), 1).requests).toEqual([{ type: "return" }]);
  });

  it("keeps rebuilding until every block is back, and never overwrites one", () => {
    const rebuilt = decoded(stripes.A[0]!, "A", 0);
    const asking = failed("disk").fire("rebuild");
    expect(asking.sent).toMatchObject([{ to: "Rebuilder", range: { block: 0, from: 0, length: 8 } }]);
    for (const { timers } of [failed("disk"), asking, asking.restart(), hears(failed("disk", asking, 1), rebuilt)])
      expect(timers).toEqual({ rebuild: [500, 500] });
    const whole = hears(asking, rebuilt, decoded("00", "A", 0));
    expect([stripeIn(whole), whole.timers]).toEqual([stripes.A, { rebuild: "cleared" }]);
  });

  it("discards a block that was rebuilt from the XOR volume before it changed", () => {
    const merged = hears(failed("disk", node("Cell X", { coming: 1 })), {
      type: "Mirror",
      blocks: stripes.A as string[],
    });
    expect(hears(merged, decoded(stripes.B[0]!, "A⊕B", 0)).isIgnored).toBe(true);
  });
});

describe("a deletion", () => {
  const deleting = (...off: string[]): Node => node("Router", {}, ...off).request({ type: "delete", blob: "bird" });
  const confirmed = (router: Node, stores: number[], blob = "bird"): Node =>
    stores.reduce((each, store) => each.receive(`Keys ${store}`, { type: "Destroyed", blob }), router);
  const short = confirmed(deleting(), [1, 2, 2]);

  it("counts only when every key store has confirmed that very photo", () => {
    expect(
      [short, confirmed(short, [3], "moon"), confirmed(short, [3, 3]), confirmed(deleting("everyCopy"), [1])].map(
        (each) => diskOf(each).deleted,
      ),
    ).toEqual([[], [], ["bird"], ["bird"]]);
  });

  it("is repeated to the silent stores, even after a restart", () => {
    for (const again of [short.fire("delete"), short.restart()])
      expect([routes(again), again.timers, again.requests]).toEqual(["Destroy to Keys 3", { delete: [200, 200] }, []]);
  });

  it("destroys that photo's key alone, and is confirmed each time", () => {
    const destroy = { type: "Destroy", blob: "bird" } as const;
    const store = node("Keys 2").receive("Router", destroy).receive("Router", destroy);
    expect([routes(store), keyFrom(store), keyFrom(store, "moon")]).toMatchObject([
      "Destroyed to Router",
      noKey,
      { key: expect.any(String) },
    ]);
  });
});

describe("a migration", () => {
  const migrating = (self: string): Node => node(self, { coming: 2 });
  const repeated = (type: "Write" | "Kept", times: number): Node =>
    hears(migrating("Haystack"), ...Array.from({ length: times }, () => ({ type })));

  it("starts once, when the volume is full", () =>
    expect([1, 2, 3].map((times) => routes(repeated("Write", times)))).toEqual(["", "Volume to Cell A", ""]));

  it("leaves Haystack to serve the bytes itself until then, while a datacentre only locates them", () => {
    const replies = [migrating("Haystack"), node("Cell A")].flatMap(
      (each) => each.receive("Router", { type: "Locate", nth: 1, blob: "bird" }).sent,
    );
    expect(replies).toMatchObject([bytes(0), { type: "At", range }]);
  });

  it("stores the stripe, and merges it into the XOR volume", () => {
    const cell = migrating("Cell A").receive("Haystack", repeated("Write", 2).sent[0]!);
    const remote = hears(migrating("Cell X"), cell.sent[0]!);
    expect([cell, remote].map(routes)).toEqual(["Mirror to Cell X, Kept to Haystack", "Kept to Haystack"]);
    expect([stripeIn(cell), stripeIn(remote, "A⊕B")]).toEqual([stripes.A, stripes["A⊕B"]]);
  });

  it("redirects reads only after both datacentres have the volume", () => {
    expect([1, 2].map((times) => routes(repeated("Kept", times)))).toEqual(["", "Moved to Router"]);
    expect(
      [migrating("Router"), hears(migrating("Router"), { type: "Moved" })].map((each) => diskOf(each).home),
    ).toEqual(["Haystack", "Cell A"]);
  });
});
