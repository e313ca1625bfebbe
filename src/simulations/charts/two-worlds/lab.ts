// The proof of the CAP theorem: one answer has to serve in two worlds.
import { defineStudy, parseGuide } from "../chart-kit";
import { worldsPicture } from "./picture";
import { replies, verdictOf, worlds, type WorldSettings } from "./worlds";

export default defineStudy<WorldSettings>({
  id: "two-worlds",
  title: "The proof of CAP",
  session: "cap",
  paper:
    "Gilbert and Lynch, “Brewer's Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services”, SIGACT News 2002",
  summary: "Choose the answer of a replica that is cut off, and see it fail in at least one of two worlds.",
  simplifications: ["There are two replicas, at most one write, and one read. The link never heals."],
  parameters: {
    reply: {
      kind: "choice",
      title: "Sydney's answer",
      help: "Sydney sees the same in both worlds, so one answer serves for both.",
      options: Object.entries(replies).map(([value, { title }]) => ({ value, title })),
      initial: "old",
    },
  },
  measures: {
    failures: {
      title: "Worlds with a broken promise",
      unit: "worlds",
      exact: true,
      of: ({ reply }) => worlds.filter((world) => verdictOf(world, reply) !== "correct").length,
    },
  },
  findings: {
    curtain: {
      title: "No answer suits both worlds",
      claim: "Either score is wrong in one world, and waiting gives up availability in both.",
      picture: worldsPicture,
      controls: [],
      holds: (of) =>
        of("failures") === 1 && of("failures", { reply: "guess" }) === 1 && of("failures", { reply: "wait" }) === 2,
    },
  },
  guide: parseGuide(`
# Sydney lacks information
A replica that is cut off cannot tell whether a write has completed elsewhere, so [whatever it does](curtain) may break
a promise.
`),
});
