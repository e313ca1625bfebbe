// The happened-before relation, in Lamport's Figure 1 and in a story whose events the reader drags.
import { defineStudy, parseGuide } from "../chart-kit";
import { clockReading, sixEvents, timestampOf, twoChanges } from "./album";
import { causesPicture, countersPicture, twoClocksPicture } from "./album-pictures";
import { events, related, relationOf } from "./figure";
import { figurePicture } from "./picture";

export default defineStudy<{ readonly event: string }>({
  id: "happened-before",
  title: "Happened before",
  session: "s4",
  paper: "Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System”, CACM 21(7), 1978",
  summary: "Select or drag an event to see which others could have influenced it.",
  simplifications: [
    "Time runs to the right and messages are straight arrows. In the paper, time runs upwards and they are wavy.",
    "The photo album is our own example.",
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
    "two-clocks": {
      title: "Two clocks that disagree",
      claim: "Ben acts after Ann, but his clock is 8 ms behind hers, so his change gets the earlier timestamp.",
      picture: twoClocksPicture,
      controls: [],
      holds: () => twoChanges.links.every(([cause, effect]) => clockReading(effect) < clockReading(cause)),
    },
    album: {
      title: "The order that no timing can change",
      claim:
        "Ben's photo follows both of Ann's changes whenever they occur. Only Cleo's caption is concurrent with it.",
      picture: causesPicture,
      controls: [],
      holds: () =>
        sixEvents.events.every(
          ({ id }) => (relationOf(id, "photo", sixEvents.links) === "concurrent") === (id === "caption"),
        ),
    },
    counters: {
      title: "Timestamps from counters",
      claim: "Lamport timestamps rise along every path, but say nothing about the order of concurrent events.",
      picture: countersPicture,
      controls: [],
      holds: () => sixEvents.links.every(([a, b]) => timestampOf(sixEvents, a.id) < timestampOf(sixEvents, b.id)),
    },
  },
  guide: parseGuide(`
# Paths, not clocks
One event happened before another if you can get from the first to the second by moving along process lines and
messages. In [Figure 1](figure-1), such a path leads from p₁ to r₄. None joins p₃ and q₃, so they are concurrent,
although q₃ is drawn further left.

# Move the events yourself
[Clocks that disagree](two-clocks) can put an effect before its cause. However you [drag the events](album), an effect
stays behind its cause, and so do [timestamps from counters](counters).
`),
});
