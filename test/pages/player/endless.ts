// A simulation that never ends, for testing the player on long runs. Nodes gossip their counters, messages are lost,
// and nodes crash and restart.
import { phrase, termRef, valueRef } from "#simulator/kernel/phrase";
import { networkModel } from "#simulator/kernel/network";
import type { Recording } from "#simulator/kernel/recording";
import type { Protocol } from "#simulator/kernel/protocol";
import { zeroFaultRates } from "#simulator/kernel/timing";
import type { Lab } from "#simulator/lab-kit/lab";

interface Counter {
  readonly count: number;
  readonly heard: readonly number[];
}
interface Told {
  readonly count: number;
}

const names = ["A", "B", "C", "D", "E"] as const;

const countOf = (state: unknown): number => (state as Counter).count;

const heardBy = (state: unknown, from: number): number => (state as Counter).heard[from] ?? 0;

const gossip: Protocol<Counter, Told, never> = {
  init: () => ({ count: 0, heard: names.map(() => 0) }),
  inputs: () => [],
  on: (state, event, { peers, pick }) => {
    switch (event.type) {
      case "start":
        return [state, { type: "setTimer", timer: "tell", after: [5, 30] }];
      case "input":
        return [state];
      case "timer": {
        const count = state.count + 1;
        return [
          { ...state, count },
          { type: "send", to: pick(peers), message: { count } },
          { type: "setTimer", timer: "tell", after: [5, 30] },
          {
            type: "explain",
            section: "§1",
            rule: "tell",
            say: () => phrase`It counts ${valueRef(count, `round ${count % 7}`)} and tells one other.`,
          },
        ];
      }
      case "message": {
        const from = names.findIndex((name) => name === event.from);
        const heard = state.heard.map((count, at) => (at === from ? Math.max(count, event.message.count) : count));
        return [{ ...state, heard }];
      }
    }
  },
};

function sentSoFar({ events }: Recording<unknown, unknown, unknown>): (length: number) => number {
  let sent = 0;
  return (length) => (sent += events[length - 1]?.sent.length ?? 0);
}

export const endlessLab = (steps: number): Lab => ({
  id: "endless",
  messageTypes: [],
  title: "Endless",
  paper: "no paper",
  session: "s1",
  summary: "Nodes count for ever.",
  simplifications: ["Everything."],
  parameters: [],
  smallest: { parameters: {} },
  measures: [
    { id: "sent", title: "Messages sent", unit: "messages", evaluator: sentSoFar },
    {
      id: "under-way",
      title: "Messages under way",
      unit: "messages",
      evaluator:
        ({ worlds }) =>
        (at) =>
          worlds[at]?.packets.length,
    },
  ],
  proposals: [],
  rules: [
    {
      id: "tell",
      title: "Tell",
      section: "§1",
      statement: "Count and tell.",
      protects: "small",
      broken: { parameters: {} },
    },
  ],
  vocabularies: [],
  situation: () => undefined,
  explainsWaits: false,
  play: {
    challenges: [],
    values: () => ({}),
    faults: () => undefined,
    losesMessages: () => false,
    suspectsAfter: () => undefined,
    requests: () => undefined,
    moves: () => [],
    countdown: () => undefined,
    requestTime: () => undefined,
    isMinor: () => false,
    label: () => undefined,
  },
  guide: [],
  build: () =>
    networkModel<unknown, unknown, unknown>({
      protocol: gossip as unknown as Protocol<unknown, unknown, unknown>,
      nodes: names,
      budget: { crash: 1e6, drop: 1e6, duplicate: 0, cut: 0 },
      properties: [
        {
          id: "small",
          title: "No count passes 300",
          kind: "always",
          holds: ({ nodes }) => names.every((id) => countOf(nodes[id]?.state) <= 300),
        },
        {
          id: "heard",
          title: "A hears of B",
          kind: "reachable",
          holds: ({ nodes }) => heardBy(nodes["A"]?.state, 1) > 0,
        },
      ],
    }),
  timing: () => ({
    latency: { kind: "uniform", min: 1, max: 40 },
    faults: { ...zeroFaultRates, drop: 0.01, crash: 0.002, restart: 0.02 },
  }),
  scenarios: [
    {
      id: "long",
      title: "A long run",
      watch: "Watch them count.",
      parameters: {},
      off: [],
      seed: 1,
      steps,
      schedule: [],
      moments: [
        { id: "hundred", title: "A counts to a hundred", when: (_, after) => countOf(after.nodes["A"]?.state) >= 100 },
      ],
      claim: "It is long.",
      shows: (run) => run.length === steps,
    },
  ],
  presenter: {
    node: (state) => {
      const { count, heard } = state as Counter;
      return {
        status: `counted ${count}`,
        lines: [
          { label: "count", value: String(count), kept: "disk", tint: `round ${count % 7}` },
          { label: "heard", value: names.map((name, at) => `${name} ${heard[at] ?? 0}`).join(", "), kept: "memory" },
        ],
      };
    },
    message: (message) => {
      const { count } = message as Told;
      return { term: "Told", detail: String(count), tint: `round ${count % 7}` };
    },
    request: () => ({ event: phrase`${termRef("nothing")}.`, command: phrase`${termRef("nothing")}` }),
    timer: () => "telling",
    timeout: () => ({ event: phrase`It tells the others.`, command: phrase`Tell the others` }),
    violation: () => [],
    cause: () => [],
    time: (amount) => `${Math.round(amount)} s`,
    word: (name) => name,
    rule: (id) => id,
  },
});
