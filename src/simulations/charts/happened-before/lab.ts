// The happened-before relation, in Lamport's Figure 1 and in a story whose events the reader drags.
import { defineStudy, parseGuide } from "../chart-kit";
import { clockReading, sixEvents, timestampOf, twoChanges } from "./album";
import { causesPicture, countersPicture, twoClocksPicture } from "./album-pictures";
import { events, links, related, relationOf } from "./figure";
import { figurePicture } from "./picture";
import { clockOf, emphases, type TickSettings, ticksPicture } from "./ticks-picture";
import { paper } from "./upright";

export default defineStudy<Readonly<TickSettings>>({
  id: "happened-before",
  title: "Happened before",
  session: "s4",
  paper,
  summary: "Select or drag an event to see which others could have influenced it.",
  simplifications: [
    "Messages are straight arrows, and in some pictures time runs to the right. In the paper, it runs upwards.",
    "The paper does not number its tick lines. We start every clock at 1.",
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
    figure: {
      kind: "number",
      title: "Figure",
      help: "In the upright diagram, Figure 2 adds tick lines, and Figure 3 straightens them.",
      min: 1,
      max: 3,
      step: 0.05,
      initial: 1,
    },
    numbers: {
      kind: "switch",
      title: "Timestamps",
      help: "Writes each event's logical time on the upright Figure 1.",
      initial: false,
    },
    show: {
      kind: "choice",
      title: "Highlight",
      help: "The part of the upright diagram that is coloured.",
      initial: "nothing",
      options: Object.entries(emphases).map(([value, { title }]) => ({ value, title })),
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
      question: "Which change is dated first?",
      claim: "Ben acts after Ann, but his clock is 8 ms behind hers, so his change gets the earlier timestamp.",
      picture: twoClocksPicture,
      controls: [],
      holds: () => twoChanges.links.every(([cause, effect]) => clockReading(effect) < clockReading(cause)),
    },
    album: {
      title: "The order that no timing can change",
      claim:
        "Only one of the other five events could have come either before or after Ben's photo. Drag the photo to find out which.",
      picture: causesPicture,
      controls: [],
      holds: () =>
        sixEvents.events.every(
          ({ id }) => (relationOf(id, "photo", sixEvents.links) === "concurrent") === (id === "caption"),
        ),
    },
    counters: {
      title: "Timestamps from counters",
      question: "What does a smaller timestamp prove?",
      claim: "Lamport timestamps rise along every path, but say nothing about the order of concurrent events.",
      picture: countersPicture,
      controls: [],
      holds: () => sixEvents.links.every(([a, b]) => timestampOf(sixEvents, a.id) < timestampOf(sixEvents, b.id)),
    },
    upright: {
      title: "Figure 1, as the paper draws it",
      claim: "With time running upwards, every path climbs. Eight events have a path to r₄.",
      picture: ticksPicture,
      controls: [],
      holds: (of) => of("before") === 8 && links.every(([a, b]) => a.time < b.time),
    },
    "tick-lines": {
      title: "Tick lines, bent and straight",
      claim: "Every step along a process or a message crosses a tick line, however the lines are drawn.",
      at: { figure: 2 },
      picture: ticksPicture,
      controls: [],
      holds: () => links.every(([a, b]) => clockOf(a) < clockOf(b)),
    },
  },
  featured: ["figure-1", "two-clocks", "album", "counters", "tick-lines"],
  guide: parseGuide(`
# Paths, not clocks
One event happened before another if you can get from the first to the second by moving along process lines and
messages. In [Figure 1](figure-1), such a path leads from p₁ to r₄. None joins p₃ and q₃, so they are concurrent,
although q₃ is drawn further left.

# Move the events yourself
[Clocks that disagree](two-clocks) can put an effect before its cause. However you [drag the events](album), an effect
stays behind its cause, and so do [timestamps from counters](counters).

# The paper's own figures
The paper [draws time upwards](upright), and adds logical clocks to the diagram as [tick lines](tick-lines).
`),
});
