// Lamport's Figure 1, in which the reader selects an event to see its possible causes and effects.
import { defineStudy, parseGuide } from "../chart-kit";
import { events, related } from "./figure";
import { figurePicture } from "./picture";

export const happenedBeforeStudy = defineStudy<{ readonly event: string }>({
  id: "happened-before",
  title: "Happened before: Lamport's Figure 1",
  session: "s4",
  paper: "Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System”, CACM 21(7), 1978",
  summary: "Select an event of the paper's first figure to see which others could have influenced it.",
  simplifications: [
    "Time runs to the right and messages are straight arrows. In the paper, time runs upwards and they are wavy.",
  ],
  parameters: {
    event: {
      kind: "choice",
      title: "Event",
      help: "The event that is selected at first.",
      initial: "r4",
      options: events.map(({ id, name }) => ({ value: id, title: name })),
    },
  },
  measures: {
    before: {
      title: "Events that happened before it",
      unit: "events",
      exact: true,
      of: ({ event }) => related("before", event).length,
    },
    concurrent: {
      title: "Events that are concurrent with it",
      unit: "events",
      exact: true,
      of: ({ event }) => related("concurrent", event).length,
    },
  },
  findings: {
    "figure-1": {
      title: "Which events could have influenced which?",
      claim: "Eight events happened before r₄. Only three happened before p₃, and ten are concurrent with it.",
      picture: figurePicture,
      controls: [],
      holds: (of) =>
        of("before") === 8 && of("before", { event: "p3" }) === 3 && of("concurrent", { event: "p3" }) === 10,
    },
  },
  guide: parseGuide(`
# Paths, not clocks
One event happened before another if you can get from the first to the second by moving along process lines and
messages. In [Figure 1](figure-1), such a path leads from p₁ to r₄. None joins p₃ and q₃, so they are concurrent,
although q₃ is drawn further left.
`),
});
