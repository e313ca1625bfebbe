// The free play and challenges of physical clocks.
import type { FreePlay } from "../lab-kit";
import { errorOf, isGross } from "./measures";
import { hour, type PhysicalTypes } from "./protocol";
import { setAhead, telephone } from "./situation";

export const play: FreePlay<PhysicalTypes> = {
  from: "together#again",
  values: ({ settings }) => ({ calls: 999, messages: settings.messages > 0 ? 1000 : 0 }),
  settings: ["drift", "every", "apart", "refuse"],
  faults: ["isolate", "cut", "drop", "delay"],
  losesMessages: true,
  moves: ({ nodes }) => nodes.map(setAhead),
  label: (move) => (move.kind === "clock" && move.by === hour ? `Set ${move.node}'s clock an hour ahead` : undefined),
  challenges: {
    contagion: {
      title: "Make every clock wrong by touching only one",
      hint: "Which clock do the others believe?",
      lesson: "Clocks are never set back, so they all follow the one furthest ahead, even when it is wrong.",
      reached: (view) =>
        view.played.filter(({ kind }) => kind === "clock").length === 1 &&
        view.nodes.every((id) => isGross(errorOf(id, view))),
      failed: ({ played }) =>
        played.filter(({ kind }) => kind === "clock").length > 1
          ? "You have changed a clock twice. Once is enough."
          : undefined,
      showMe: [setAhead("P1")],
    },
    anomaly: {
      title: "Have a call answered before it is made",
      hint: "In this challenge, a call takes only 10 ms. Who has to call whom?",
      lesson:
        "Timestamps respect external causality only while clock skew is smaller than the delay of an external message.",
      from: "telephone#0",
      reached: ({ violated }) => violated.includes("no-anomaly"),
      showMe: [telephone("P0", "P2")],
    },
  },
};
