// RPC between two in-process peers. Malformed messages never reach a handler, and no call hangs.
import { describe, expect, it } from "vitest";
import * as z from "zod/mini";
import { type RpcContract, type RpcHandlers, RpcPeer } from "#programs/wire/rpc";

const served = {
  double: { params: z.object({ of: z.int() }), result: z.int() },
  fail: { params: z.object({}), result: z.object({}) },
} as const satisfies RpcContract;
const nothing = {} as const satisfies RpcContract;

const handlers: RpcHandlers<typeof served> = {
  double: ({ of }) => of * 2,
  fail: () => {
    throw new Error("The disk is full.");
  },
};

function server(over: Partial<RpcHandlers<typeof served>> = {}) {
  const posted: unknown[] = [];
  const logged: string[] = [];
  const peer = new RpcPeer({
    serves: served,
    handlers: { ...handlers, ...over },
    calls: nothing,
    post: (message) => posted.push(message),
    log: (line) => logged.push(line),
  });
  return { peer, posted, logged };
}

/** Returns a caller that is connected to a server in both directions. */
function joined(over: Partial<RpcHandlers<typeof served>> = {}) {
  const logged: string[] = [];
  const ends: { a?: RpcPeer<typeof nothing, typeof served>; b?: RpcPeer<typeof served, typeof nothing> } = {};
  const log = (line: string): void => void logged.push(line);
  ends.b = new RpcPeer({
    serves: served,
    handlers: { ...handlers, ...over },
    calls: nothing,
    post: (message) => void ends.a?.receive(message),
    log,
  });
  const caller = new RpcPeer({
    serves: nothing,
    handlers: {},
    calls: served,
    post: (message) => void ends.b?.receive(message),
    log,
  });
  ends.a = caller;
  return { caller, logged };
}

describe("Peer.call", () => {
  it("resolves with the handler's result", async () => {
    await expect(joined().caller.call("double", { of: 21 })).resolves.toBe(42);
  });

  it("rejects with the handler's error", async () => {
    await expect(joined().caller.call("fail", {})).rejects.toThrow("The disk is full.");
  });

  it("rejects a result that does not match the schema", async () => {
    const { caller } = joined({ double: () => "many" as unknown as number });
    await expect(caller.call("double", { of: 1 })).rejects.toThrow('Malformed answer to "double"');
  });

  it("rejects pending calls when the peer is closed", async () => {
    const caller = new RpcPeer({ serves: nothing, handlers: {}, calls: served, post: () => {}, log: () => {} });
    const answer = caller.call("double", { of: 1 });
    caller.close();
    await expect(answer).rejects.toThrow("The panel was closed.");
  });

  it("matches concurrent calls with their own results", async () => {
    const { caller } = joined({
      double: async ({ of }) => {
        await Promise.resolve();
        return of * 2;
      },
    });
    expect(await Promise.all([1, 2, 3].map((of) => caller.call("double", { of })))).toEqual([2, 4, 6]);
  });
});

describe("Peer.receive", () => {
  const cyclic: Record<string, unknown> = {};
  cyclic["self"] = cyclic;

  it.each([
    [undefined],
    [null],
    [42],
    ["text"],
    [[]],
    [{}],
    [{ kind: "request" }],
    [{ kind: "shout", id: 1 }],
    [cyclic],
  ])("drops and logs a malformed message: %s", async (message) => {
    const { peer, posted, logged } = server();
    await peer.receive(message);
    expect(posted).toEqual([]);
    expect(logged).toHaveLength(1);
  });

  it("refuses an unknown method, including those inherited from Object", async () => {
    for (const method of ["triple", "constructor", "__proto__", "toString"]) {
      const { peer, posted } = server();
      await peer.receive({ kind: "request", id: 7, method, params: {} });
      expect(posted).toEqual([{ kind: "refusal", id: 7, reason: `There is no method "${method}".` }]);
    }
  });

  it("refuses malformed parameters without calling the handler", async () => {
    let seen = 0;
    const { peer, posted } = server({ double: () => ++seen });
    for (const params of [undefined, null, {}, { of: "1" }, { of: 1.5 }]) {
      await peer.receive({ kind: "request", id: 1, method: "double", params });
    }
    expect(seen).toBe(0);
    expect(posted).toHaveLength(5);
    for (const message of posted) expect(message).toMatchObject({ kind: "refusal", id: 1 });
  });

  it("drops and logs a response to an unknown request", async () => {
    const { peer, logged } = server();
    await peer.receive({ kind: "answer", id: 99, value: 1 });
    expect(logged).toEqual(["Dropped an answer to no pending call (99)."]);
  });
});
