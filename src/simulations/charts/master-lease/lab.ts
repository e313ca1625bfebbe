// Chubby's master answers reads by itself for as long as its own clock says that its lease lasts.
import { defineStudy, parseGuide } from "../chart-kit";
import { type LeaseSettings, speedRange, staleSeconds } from "./lease";
import { clocksPicture, draggedClocksPicture } from "./picture";

export default defineStudy<LeaseSettings>({
  id: "master-lease",
  title: "Master leases",
  session: "paxos-live",
  paper: "Chandra, Griesemer and Redstone, “Paxos Made Live: An Engineering Perspective”, PODC 2007",
  summary: "Slow down a master's clock until its lease outlasts the next election.",
  simplifications: [
    "The paper gives no lengths. Here a lease lasts ten seconds, and the master counts on nine.",
    "B takes over and gives Ben the lock the moment that the lease expires. Clients' own sessions are left out.",
  ],
  parameters: {
    speed: {
      kind: "integer",
      title: "Speed of A's clock",
      help: "As a percentage of the other replicas' clocks.",
      unit: "%",
      ...speedRange,
      initial: 50,
    },
  },
  measures: {
    stale: { title: "Time with stale reads", unit: "s", exact: true, of: ({ speed }) => staleSeconds(speed) },
  },
  findings: {
    slow: {
      title: "A slow clock outlasts its lease",
      claim: "The spare second covers a clock that loses a tenth. At half speed, reads are stale for eight seconds.",
      picture: draggedClocksPicture,
      controls: [],
      holds: (of) => of("stale") === 8 && of("stale", { speed: 90 }) === 0 && of("stale", { speed: 89 }) > 0,
    },
    accurate: {
      title: "A stops before B starts",
      claim: "If the clocks agree, the old master falls silent before a new one can take over.",
      at: { speed: 100 },
      picture: clocksPicture,
      controls: [],
      holds: (of) => of("stale") === 0,
    },
  },
  guide: parseGuide(`
# A lease trusts clocks
The master counts on a shorter lease than it was given, so it [stops answering first](accurate), unless
[its clock is too slow](slow).
`),
});
