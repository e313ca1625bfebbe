// The settings of the number line. Each picture reads only its own.
import type { StudySpec } from "../chart-kit";

export type Settings = {
  readonly commit: number;
  readonly line: number;
  readonly arrows: boolean;
  readonly broken: boolean;
  readonly read: number;
  readonly decided: boolean;
  readonly promised: boolean;
  readonly chosen: number;
  readonly now: number;
  readonly step: number;
  readonly start: boolean;
  readonly safe: boolean;
  readonly locks: boolean;
  readonly older: boolean;
};

export const ranges = {
  commit: { min: 101, max: 111 },
  read: { min: 100, max: 118 },
  chosen: { min: 102, max: 118 },
  now: { min: 100, max: 111 },
} as const;

const time = (id: keyof typeof ranges, initial: number) =>
  ({ kind: "integer", unit: "ms", ...ranges[id], initial }) as const;

/** One of the simulation's rules, under the same id. */
const rule = (title: string, help: string) => ({ kind: "switch", title, help, initial: true }) as const;

export const parameters: StudySpec<Settings>["parameters"] = {
  commit: { ...time("commit", 109), title: "T₁ commits at", help: "The true time at which T₁ becomes visible." },
  line: {
    kind: "integer",
    title: "Line of the proof",
    help: "The line to emphasise, or 0 for all of them.",
    min: 0,
    max: 4,
    initial: 0,
  },
  arrows: { kind: "switch", title: "Arrows", help: "Draws an arrow for each line of the proof.", initial: true },
  broken: {
    kind: "switch",
    title: "Broken clock",
    help: "Makes a clock's error larger than ε allows.",
    initial: false,
  },
  read: { ...time("read", 112), title: "Read timestamp", help: "The moment that the read asks about." },
  decided: {
    kind: "switch",
    title: "Outcome known",
    help: "Whether the replica has learnt that the prepared transaction committed.",
    initial: false,
  },
  promised: {
    kind: "switch",
    title: "MinNextTS promised",
    help: "Whether the idle leader has promised a minimum for its next timestamp.",
    initial: false,
  },
  chosen: { ...time("chosen", 110), title: "Commit timestamp", help: "The coordinator's choice of s." },
  now: { ...time("now", 111), title: "True time", help: "The moment at which the server calls TT.now()." },
  step: { kind: "integer", title: "Step", help: "How far the transactions have got.", min: 1, max: 5, initial: 5 },
  start: rule("The Start rule", "When off, T₂'s server takes the start of its interval."),
  safe: rule("Reads wait for prepared transactions", "When off, safe time ignores them."),
  locks: rule("Reads take locks", "When off, only writes do."),
  older: rule("Wound-wait", "When off, an older transaction waits for a younger one too."),
};
