// What a simulation's `situation` and goals are told about the messages in flight.
import { expect, it } from "vitest";
import { startTurn } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { labFrom } from "#test/support/own-lab";

/** A sends two messages to B on request. The situation counts those that will arrive. */
const define = (channels: string) =>
  labFrom({
    "a.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({ title: "T", nodes: ["A", "B"], channels: "${channels}", init: () => ({}), invariants: {},
  requests: () => [{ type: "send" }],
  onRequest: (_, __, here) => { here.send("B", { type: "One" }); here.send("B", { type: "Two" }); },
  onMessage: { One: () => {}, Two: () => {} },
  situation: ({ arriving }) => ({ headline: String(arriving.length) }) });`,
  });

it.each(["any", "fifo", "connections"])("counts as arriving exactly what %s channels then deliver", (channels) => {
  const start = startTurn(define(channels));
  const moves: readonly Move[] = [
    { kind: "crash", node: "A" },
    { kind: "crash", node: "B" },
    { kind: "pause", node: "B" },
    { kind: "isolate", node: "B" },
  ];
  const sent = () => act(start, { kind: "request", node: "A", request: { type: "send" } });
  const holds = sent().run.last.packets.map(({ id }): Move => ({ kind: "hold", id }));
  for (const move of [...moves, ...holds]) {
    const turn = act(sent(), move);
    const promised = Number(outlookOf(turn).headline);
    const delivered = settle(turn).run.steps.filter(({ action }) => action.type === "deliver");
    expect.soft(promised, JSON.stringify(move)).toBe(delivered.length);
  }
});
