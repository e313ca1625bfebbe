// Charts the length of Chord's lookups against the size of the ring (§V.C).
import { defineStudy, ln, parseGuide } from "../chart-kit";
import { lookupPicture } from "./picture";
import { meanHops, type Settings } from "./ring";

export default defineStudy<Settings>({
  id: "chord-scale",
  title: "Chord at scale",
  session: "chord",
  paper: "Stoica and others, “Chord: A Scalable Peer-to-peer Lookup Protocol”, IEEE/ACM ToN, 2003",
  summary: "How many hops does a lookup take as the ring grows to thousands of nodes, with fingers and without?",
  simplifications: [
    "The ring is stable, so every successor and finger is correct.",
    "Lookups use only fingers, not successor lists, and a path ends at the key's predecessor.",
  ],
  parameters: {
    nodes: {
      kind: "integer",
      title: "Nodes",
      help: "The number of nodes on the ring.",
      min: 10,
      max: 4096,
      initial: 1000,
    },
  },
  measures: {
    fingers: {
      title: "Mean path with fingers",
      unit: "hops",
      exact: true,
      of: (settings) => meanHops(settings, "fingers"),
      paper: { figure: "about ½ log₂ N", source: "§V.C", value: ({ nodes }) => ln(nodes) / ln(2) / 2 },
    },
    successors: {
      title: "Mean path with successors only",
      unit: "hops",
      exact: true,
      of: (settings) => meanHops(settings, "successors"),
    },
  },
  findings: {
    song: {
      title: "One song among 1,000 computers",
      claim: "In a ring of 1,000 nodes, a lookup takes about five hops.",
      picture: lookupPicture("fingers"),
      controls: [],
      holds: (of) => Math.abs(of("fingers") - 5) < 0.3,
    },
    growth: {
      title: "Fingers against successors",
      claim: "Doubling the ring doubles the walk from successor to successor, but adds only half a hop with fingers.",
      picture: lookupPicture("successors", "fingers"),
      controls: [],
      holds: (of) =>
        Math.abs(of("successors", { nodes: 2000 }) / of("successors") - 2) < 0.2 &&
        Math.abs(of("fingers", { nodes: 2000 }) - of("fingers") - 0.5) < 0.2,
    },
  },
  guide: parseGuide(`
# Half a hop for each doubling
A node that knows about ten others can [find one song among 1,000 computers](song). Each finger at least halves the distance that is left, so [paths grow with the logarithm of the ring's size](growth).
`),
});
