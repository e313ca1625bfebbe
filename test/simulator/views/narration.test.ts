import { describe, expect, it } from "vitest";
import { phrase, phraseToText, type Phrase } from "#simulator/kernel/phrase";
import { narrate, commandPhrase, joinNarration } from "#simulator/views/narration";
import type { Presenter } from "#simulator/views/presenter";
import type { NetAction } from "#simulator/kernel/world";
import { deliver, play, presenter, type Serve, serve } from "./ping-pong";

const words = presenter as Presenter;
const say = (text: Phrase): string => phraseToText(text, (term) => presenter.word(term));

function told(actions: readonly NetAction<Serve>[], narrator = words): readonly string[] {
  const { recording } = play().go(...actions);
  return recording.events.map((event) =>
    say(joinNarration(narrate(event as never, recording.worlds as never, narrator))),
  );
}

describe("narration", () => {
  it("describes a delivery, the reply and the reason", () => {
    expect(told([serve, deliver(0)])).toEqual([
      "A serves 1. A sends Ping 1 to B and C.",
      "B receives Ping 1 from A. B sends Pong 1 to A. Every ping of 1 is answered: answer.",
    ]);
  });

  it("uses the protocol's own sentence for a delivery, and then quotes no payloads", () => {
    const narrator: Presenter = { ...words, delivered: ({ self, from }) => phrase`${self} answers ${from}.` };
    expect(told([serve, deliver(0), { type: "drop", packet: 1 }], narrator)).toEqual([
      "A serves 1. A sends Ping to B and C.",
      "B answers A. Every ping of 1 is answered: answer.",
      "The Ping message from A to C is lost.",
    ]);
  });

  it("has a sentence for every kind of action", () => {
    expect(
      told([
        serve,
        { type: "duplicate", packet: 0 },
        { type: "drop", packet: 0 },
        { type: "delay", packet: 1, by: 5 },
        { type: "fire", timer: 0 },
        { type: "cut", link: ["A", "B"] },
        { type: "heal", link: ["A", "B"] },
        { type: "crash", node: "C" },
        { type: "restart", node: "C" },
      ]).slice(1),
    ).toEqual([
      "The message Ping 1 from A to B is duplicated.",
      "The message Ping 1 from A to B is lost.",
      "The message Ping 1 from A to C is delayed by 5 s.",
      "A's timeout expires.",
      "The link between A and B is cut.",
      "The link between A and B is restored.",
      "C crashes.",
      "C restarts.",
    ]);
  });

  it("phrases an action as a command that names its message and recipient", () => {
    const { recording } = play().go(serve);
    const order = (action: Parameters<typeof commandPhrase>[0]): string =>
      say(commandPhrase(action, recording.last as never, words));
    expect(order(deliver(1))).toBe("Deliver Ping 1 to C");
    expect(order({ type: "delay", packet: 0, by: 10 })).toBe("Delay Ping 1 to B by 10 s");
    expect(order({ type: "input", node: "B", input: { round: 2 } })).toBe("Let B serve 2");
  });
});
