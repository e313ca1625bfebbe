// The free play and challenges of logical clocks.
import type { FreePlay } from "../lab-kit";
import { type ClocksTypes, processesIn, resourceHolders } from "./history-variables";
import { telephone } from "./protocol";
import { latestEvents, requestAt } from "./situation";

/** A limit of 0 leaves a feature out of the scenario, so it stays. */
const lifted = (limit: number): number => (limit > 0 ? 999 : 0);

export const play: FreePlay<ClocksTypes> = {
  values: ({ settings: { events, requests, calls } }) => ({
    events: lifted(events),
    requests: lifted(requests),
    calls: lifted(calls),
  }),
  settings: ["processes", "ties", "latency"],
  // Without a resource, nothing ever waits for another process.
  faults: (node, { settings, rules }) =>
    settings.requests === 0 || node === telephone
      ? ["delay"]
      : ["crash", "isolate", "cut", "pause", "delay", ...(rules.arrival ? [] : (["drop"] as const))],
  alwaysConnected: [telephone],
  challenges: {
    laterSmaller: {
      title: "Give a later event a smaller timestamp",
      hint: "Add two events. Which clock is ahead?",
      lesson: "Logical clocks put causes before effects, but say nothing about the real order of concurrent events.",
      reached: ({ played, nodes }) => {
        const [second, first] = latestEvents(played, nodes);
        return first !== undefined && second !== undefined && second.stamp.clock < first.stamp.clock;
      },
      showMe: [requestAt("P1", { type: "act" }), requestAt("P2", { type: "act" })],
    },
    blocked: {
      title: "Keep a process from a resource that nobody holds",
      hint: "A request needs a reply from every other process.",
      lesson: "The algorithm has no coordinator, but it needs every process, so one failure stops them all.",
      from: "three-ask",
      reached: (view) =>
        resourceHolders(view).length === 0 &&
        processesIn(view).some(({ id, own }) => own !== null && view.connected(id, id)) &&
        !view.inFlight.some(({ from, to }) => view.connected(from, to)),
      showMe: [{ kind: "crash", node: "P2" }, requestAt("P1", { type: "ask" })],
    },
    anomaly: {
      title: "Let a friend jump the queue",
      hint: "Request the resource, then telephone someone whom the request cannot reach.",
      lesson: "Logical clocks capture only the causality that flows through the system's own messages.",
      from: "goal-anomaly#0",
      reached: ({ violated }) => violated.includes("no-anomaly"),
      showMe: [
        { kind: "isolate", node: "P1" },
        requestAt("P2", { type: "ask" }),
        requestAt("P2", { type: "call", to: "P1" }),
      ],
    },
  },
};
