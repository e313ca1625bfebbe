// The messages of two-phase commit between three Paxos groups: with their timestamps (§4.2.1), and with a crash (§2.1).
import * as kit from "../chart-kit";
import { bounds, commitTimestamp } from "./example";
import type { Settings } from "./settings";

const parties = ["client", "coordinator", "f", "g"] as const;
type Party = (typeof parties)[number];

const participants = ["f", "g"] as const;
const groups = ["coordinator", ...participants] as const;
const titleOf = (party: Party): string => (party.length === 1 ? `group ${party}` : party);

/** One line of the diagram: a message, or what some groups do by themselves. */
type Line =
  | { readonly kind: "message"; readonly from: Party; readonly to: readonly Party[]; readonly words: string }
  | { readonly kind: "action"; readonly words: Partial<Record<Party, string>>; readonly effect?: Effect };

type Effect = "lock" | "unlock" | "crash" | "takeover";

interface Step {
  readonly summary: string;
  readonly lines: readonly Line[];
}

const send = (from: Party, to: readonly Party[], words: string): Line => ({ kind: "message", from, to, words });

const coordinatorDoes = (words: string, effect?: Effect): Line => ({
  kind: "action",
  words: { coordinator: words },
  ...(effect && { effect }),
});

const everyGroupDoes = (words: string, effect: Effect): Line => ({
  kind: "action",
  words: { coordinator: words, f: words, g: words },
  effect,
});

const request: Step = {
  summary: "The client sends each group its writes, and they take locks.",
  lines: [send("client", groups, "writes"), everyGroupDoes("locks", "lock")],
};

const unlock = everyGroupDoes("unlocks", "unlock");

export const sequences: Readonly<Record<"timestamps" | "takeover", readonly Step[]>> = {
  timestamps: [
    request,
    {
      summary: "Groups f and g each log a prepare timestamp, and report it.",
      lines: participants.map((group) => send(group, ["coordinator"], `prepared: ${bounds[group].time}`)),
    },
    {
      summary: `The coordinator picks ${commitTimestamp}, and logs its decision.`,
      lines: [coordinatorDoes(`logs “commit at ${commitTimestamp}”`)],
    },
    {
      summary: `The write stays hidden until ${commitTimestamp} has certainly passed.`,
      lines: [coordinatorDoes("commit wait")],
    },
    {
      summary: `Every group applies the write at ${commitTimestamp}, and releases its locks.`,
      lines: [send("coordinator", ["client", ...participants], `commit at ${commitTimestamp}`), unlock],
    },
  ],
  takeover: [
    request,
    {
      summary: "Groups f and g promise to commit, and keep their locks.",
      lines: participants.map((group) => send(group, ["coordinator"], "prepared")),
    },
    {
      summary: "The coordinator’s leader logs its decision, and crashes.",
      lines: [coordinatorDoes("logs “commit”"), coordinatorDoes("its leader crashes", "crash")],
    },
    {
      summary: "Another replica takes over, and finds the decision in its log.",
      lines: [coordinatorDoes("a replica takes over", "takeover")],
    },
    {
      summary: "The coordinator’s new leader finishes the commit.",
      lines: [send("coordinator", participants, "commit"), unlock],
    },
  ],
};

interface Data {
  readonly steps: readonly Step[];
  /** The number of steps that have happened. */
  readonly step: number;
}

const linesSoFar = ({ steps, step }: Data): readonly Line[] => steps.slice(0, step).flatMap(({ lines }) => lines);

const indexOf = (effect: Effect, lines: readonly Line[]): number =>
  lines.findIndex((line) => line.kind === "action" && line.effect === effect);

const hasHappened = (effect: Effect, data: Data): boolean => indexOf(effect, linesSoFar(data)) >= 0;

export const lockedGroups = (data: Data): number =>
  hasHappened("lock", data) && !hasHappened("unlock", data) ? groups.length : 0;

interface Layout {
  readonly size: number;
  readonly xOf: (party: Party) => number;
}

/** Draws a group's three replicas. The leader is solid, and a crashed replica is crossed out. */
function drawReplicas(at: kit.Point, hasCrashed: boolean, leader: number | undefined): kit.Marks {
  return [0, 1, 2].map((nth) => {
    const centre = { ...at, x: at.x + (nth - 1) * 16 };
    return hasCrashed && nth === 0
      ? kit.path("M-5 -5l10 10M5 -5l-10 10", { ...centre, stroke: "ink", weight: 2 })
      : kit.circle(centre, 6, { fill: nth === leader ? "blue" : "paper", stroke: "blue", weight: 1.5 });
  });
}

function drawLine(line: Line, y: number, { size, xOf }: Layout): kit.Marks {
  if (line.kind === "action")
    return parties.map((party) => {
      const words = line.words[party];
      if (words === undefined) return undefined;
      const width = kit.measureText(words, { size }) + 14;
      const box = { x: xOf(party) - width / 2, y: y - 10, width, height: 20 };
      return [
        kit.rect(box, { fill: "paper", stroke: "ink", radius: 5 }),
        kit.text({ x: xOf(party), y }, words, { size, align: "middle" }),
      ];
    });
  const from = xOf(line.from);
  const neighbour = line.from === "g" || line.from === "coordinator" ? "f" : "coordinator";
  return [
    line.to.map((party) => {
      const direction = Math.sign(xOf(party) - from);
      // Each arrow has its own level, so that a broadcast does not look like a relay.
      const nearer = line.to.filter((other) => (xOf(other) - from) * (xOf(party) - xOf(other)) > 0).length;
      const level = y + 4 + nearer * 6;
      const tip = { x: xOf(party) - 3 * direction, y: level };
      return [
        kit.line({ x: from, y: level }, { ...tip, x: tip.x - 4 * direction }, { stroke: "ink", weight: 1.5 }),
        kit.path("M0 0l-8 -4.5v9z", { ...tip, fill: "ink", rotation: direction > 0 ? 0 : 180 }),
      ];
    }),
    kit.text({ x: (from + xOf(neighbour)) / 2, y: y - 6 }, line.words, { size, align: "middle" }),
  ];
}

function draw(data: Data, view: kit.Size): kit.Marks {
  const { steps, step } = data;
  const size = view.width < 440 ? 12 : 13;
  const width = Math.min(view.width - 4, 520);
  const left = (view.width - width) / 2;
  const all = steps.flatMap(({ lines }) => lines);
  const headHeight = 40;
  const footHeight = 20;
  const pitch = Math.min((view.height - headHeight - footHeight) / all.length, 44);
  const top = (view.height + headHeight - footHeight - pitch * all.length) / 2;
  const bottom = top + pitch * all.length;
  const shares = { client: 0.11, coordinator: 0.34, f: 0.625, g: 0.91 };
  const xOf = (party: Party): number => left + width * shares[party];
  const yOf = (line: number): number => top + (line + 0.5) * pitch;
  const lockedUntil = hasHappened("unlock", data) ? indexOf("unlock", all) : linesSoFar(data).length - 0.5;
  const leader = hasHappened("takeover", data) ? 1 : 0;
  const key = kit.rich`${kit.blue("●")} leader   ${kit.blue("○")} other replica   ${kit.styled("▌", { colour: "purple" })}locks held`;
  return [
    steps.map((_, nth) => {
      const first = linesSoFar({ steps, step: nth }).length;
      const height = (steps[nth]?.lines.length ?? 0) * pitch - 2;
      const band = { x: left, y: top + first * pitch + 1, width, height };
      return [
        kit.rect(band, { fill: kit.pale("ink", nth === step - 1 ? 0.1 : 0.04), radius: 6 }),
        kit.text({ x: left + 6, y: band.y + height / 2 }, `${nth + 1}`, { size, colour: "muted" }),
        kit.settingTarget(`step ${nth + 1}`, band, `Step ${nth + 1}`, { step: nth + 1 }),
      ];
    }),
    parties.map((party) => [
      kit.text({ x: xOf(party), y: top - 31 }, titleOf(party), { size, bold: true, align: "middle" }),
      kit.line({ x: xOf(party), y: top }, { x: xOf(party), y: bottom }, { stroke: "grey" }),
    ]),
    groups.map((group) => {
      const x = xOf(group);
      const isCoordinator = group === "coordinator";
      return [
        drawReplicas({ x, y: top - 12 }, isCoordinator && hasHappened("crash", data), isCoordinator ? leader : 0),
        kit.line({ x, y: yOf(indexOf("lock", all)) }, { x, y: yOf(lockedUntil) }, { stroke: "purple", weight: 4 }),
      ];
    }),
    linesSoFar(data).map((line, nth) => drawLine(line, yOf(nth), { size, xOf })),
    kit.text({ x: left + width / 2, y: bottom + 12 }, key, { size, colour: "muted", align: "middle" }),
  ];
}

export const twoPhasePicture = (steps: readonly Step[]): kit.StudyPicture<Settings, unknown> =>
  kit.definePicture<Settings, Data>({
    isFluid: true,
    compute: ({ step }) => ({ steps, step }),
    headline: ({ step }) => kit.rich`${steps[step - 1]?.summary ?? ""}`,
    draw,
    describe: ({ step }) =>
      steps
        .slice(0, step)
        .map(({ summary }) => summary)
        .join(" "),
    table: ({ step }) => ({
      columns: ["Step", "Groups that hold locks"],
      rows: steps.slice(0, step).map(({ summary }, nth) => [summary, `${lockedGroups({ steps, step: nth + 1 })}`]),
    }),
  });
