// The tape that the picture draws, and the ready znode of Hunt et al., §2.3.
import { expect, it } from "vitest";
import { openHandles } from "#simulator/lab-kit/handles/handle";
import { stripOf } from "#simulator/lab-kit/handles/outcomes";
import { zookeeperData } from "#simulations/index";
import type { State } from "#simulations/protocols/zookeeper-data/state";
import { tapeOf } from "#simulations/protocols/zookeeper-data/tape";

it.each([
  [undefined, ["all old", "waiting", "waiting", "waiting", "all new"]],
  ["watch", ["all old", "all old", "all old", "bad", "bad"]],
])("gives Ben matching settings after every prefix of the writes, unless the rule %s is off", (off, expected) => {
  const handle = { moves: { type: "request", node: "S3", nth: 2 }, range: [26, 30] } as const;
  const handled = openHandles(zookeeperData, { lab: zookeeperData.id, scenario: "ready", moment: "read" }, [handle]);
  expect(stripOf(handled, [26], 0, off).map(({ name, tone }) => (tone === "good" ? name : tone))).toEqual(expected);
});

it("scrolls a long tape, and leaves a server that is far behind on its first frame", () => {
  const server = (logged: number, zxid: number): State => {
    const log = Array.from({ length: logged }, (_, at) => ({ op: "write", value: at + 1 }) as const);
    return { log, zxid, calls: 0, waiting: null, result: null };
  };
  const states: Readonly<Record<string, State>> = { S1: server(6, 5), S2: server(5, 4), S3: server(1, 1) };
  const { frames, playheads } = tapeOf({ nodes: Object.keys(states), stateOf: (node) => states[node]! });
  expect(frames.map(({ zxid, isCommitted, copies }) => [zxid, isCommitted, copies])).toEqual([
    [3, true, 2],
    [4, true, 2],
    [5, true, 2],
    [6, false, 1],
  ]);
  expect(playheads).toEqual({ S1: 3, S2: 2, S3: 0 });
});
