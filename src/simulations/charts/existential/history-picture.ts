// A short history on a timeline, and below it which checkers detect its anomaly.
import {
  blue,
  clamp,
  definePicture,
  group,
  type Headline,
  line,
  linearScale,
  type Marks,
  orange,
  pale,
  path,
  phase,
  type PictureView,
  rect,
  rich,
  text,
} from "../chart-kit";
import type { Operation } from "./checker";
import { anomaliesIn, histories, type Settings, tracedOperations } from "./histories";

interface Data {
  readonly settings: Settings;
  readonly operations: readonly (Operation & { readonly isTraced: boolean; readonly isAnomaly: boolean })[];
  readonly checkers: readonly { readonly title: string; readonly finds: boolean; readonly isChosen: boolean }[];
}

const variants: Readonly<Record<Settings["history"], readonly (readonly [string, Partial<Settings>])[]>> = {
  "long-write": [
    ["Checking reads against writes", { merge: false }],
    ["Also against other reads", { merge: true }],
  ],
  "two-objects": [
    ["Tracing only x", { traced: "x" }],
    ["Tracing only y", { traced: "y" }],
    ["Tracing both", { traced: "both" }],
  ],
};

function compute(settings: Settings): Data {
  const traced = tracedOperations(settings);
  const anomalies = anomaliesIn(settings);
  return {
    settings,
    operations: histories[settings.history].map((one) => ({
      ...one,
      isTraced: traced.includes(one),
      isAnomaly: anomalies.includes(one),
    })),
    checkers: variants[settings.history].map(([title, change]) => ({
      title,
      finds: anomaliesIn({ ...settings, ...change }).length > 0,
      isChosen: Object.entries(change).every(([id, value]) => settings[id as keyof Settings] === value),
    })),
  };
}

function headline({ settings, checkers }: Data): Headline {
  const finders = checkers.filter(({ finds }) => finds).length;
  if (settings.history === "long-write") {
    const verdict =
      finders === 1
        ? "Only a checker that compares reads with each other notices."
        : finders === 0
          ? "These checkers do not object."
          : "Both checkers notice.";
    return rich`Q reads the ${blue("old value")} after P has read the ${orange("new one")}. ${verdict}`;
  }
  return checkers[0]?.finds
    ? rich`C reads the ${blue("old x")} after the ${orange("new x")} was written. To find such a stale read, tracing x alone is enough.`
    : rich`C sees the ${orange("new y")} but the ${blue("old x")}, which was replaced first. ${finders > 0 ? "Only a checker that traces both objects notices." : "These checkers do not object."}`;
}

const labelOf = ({ isWrite, value, object }: Operation): readonly [verb: string, what: string] => [
  isWrite ? "writes" : "reads",
  `${value === 0 ? "old" : "new"} ${object}`,
];

function draw({ operations, checkers }: Data, { width, height, progress }: PictureView<Data>): Marks {
  const users = [...new Set(operations.map(({ user }) => user))];
  const bottom = height - checkers.length * 38 - 40;
  const pitch = bottom / users.length;
  const thickness = Math.min(pitch * 0.62, 96);
  const end = Math.max(...operations.map((operation) => operation.end));
  const at = linearScale(0, end, 26, width - 4);
  const size = clamp(width / 36, 13, 22);
  const bars = operations.map((operation) => {
    const { start, user, value, isWrite, isTraced, isAnomaly } = operation;
    const y = (users.indexOf(user) + 0.45) * pitch;
    const colour = value === 0 ? "blue" : "orange";
    const box = { x: at(start), y: y - thickness / 2, width: at(operation.end) - at(start), height: thickness };
    const centre = box.x + box.width / 2;
    const ink = !isTraced ? "muted" : isWrite ? "paper" : colour;
    const note = isAnomaly ? "anomaly" : isTraced ? "" : "untraced";
    return group(
      [
        rect(box, {
          fill: !isTraced ? "paper" : isWrite ? colour : pale(colour, 0.12),
          stroke: isAnomaly ? "red" : isTraced ? colour : "grey",
          weight: isAnomaly ? 4 : 1.5,
          dash: isTraced ? undefined : [5, 4],
          radius: 6,
        }),
        labelOf(operation).map((words, row) =>
          text({ x: centre, y: y + (row - 0.5) * (size + 4) }, words, {
            size,
            bold: row === 1,
            colour: ink,
            align: "middle",
          }),
        ),
        text({ x: centre, y: y + thickness / 2 + 13 }, note, {
          colour: isAnomaly ? "red" : "muted",
          bold: isAnomaly,
          align: "middle",
        }),
      ],
      { opacity: phase(progress, (0.8 * start) / end, (0.8 * start) / end + 0.15) },
    );
  });
  const verdicts = checkers.map(({ title, finds, isChosen }, row) => {
    const y = bottom + 56 + row * 38;
    const font = { size: clamp(width / 38, 13, 16), opacity: phase(progress, 0.85, 1) };
    return [
      rect(
        { x: 1, y: y - 16, width: width - 2, height: 31 },
        { fill: pale("ink", 0.06), stroke: pale("ink", isChosen ? 0.7 : 0.16), radius: 6 },
      ),
      text({ x: 12, y }, title, font),
      text({ x: width - 12, y }, finds ? "✓ finds it" : "✗ misses it", {
        ...font,
        bold: true,
        colour: finds ? "green" : "red",
        align: "end",
      }),
    ];
  });
  return [
    users.map((user, row) => [
      line({ x: 26, y: (row + 0.45) * pitch }, { x: width, y: (row + 0.45) * pitch }, { stroke: pale("ink", 0.16) }),
      text({ x: 0, y: (row + 0.45) * pitch }, user, { size: 18, bold: true, colour: "bright" }),
    ]),
    bars,
    path(`M26 ${bottom + 4}H${width - 2}m-8 -4l8 4l-8 4`, { stroke: "grey" }),
    text({ x: width - 2, y: bottom + 20 }, "time", { colour: "muted", align: "end" }),
    verdicts,
  ];
}

export const historyPicture = definePicture<Settings, Data>({
  motion: { opening: 1800 },
  compute,
  headline,
  draw,
  describe: ({ operations, checkers }) =>
    [
      ...operations.map((one) => `${one.user} ${labelOf(one).join(" the ")} from time ${one.start} to ${one.end}.`),
      ...checkers.map(({ title, finds }) => `${title} ${finds ? "finds" : "misses"} the anomaly.`),
    ].join(" "),
  table: ({ operations }) => ({
    columns: ["Client", "Operation", "From", "To", "Verdict"],
    rows: operations.map((one) => [
      one.user,
      labelOf(one).join(" "),
      one.start,
      one.end,
      one.isAnomaly ? "anomaly" : one.isTraced ? "" : "not traced",
    ]),
  }),
});
