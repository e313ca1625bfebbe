// Figure 3's five properties, each with the rule that it needs and arrows from the properties that it rests on.
import * as kit from "../chart-kit";
import { drawTip, labelSize } from "./log-marks";
import type { Settings } from "./settings";

type Id = Settings["guarantee"];

interface Guarantee {
  readonly id: Id;
  readonly name: string;
  readonly rule: string;
  readonly restsOn: readonly Id[];
  /** Guarantees of the same level stand side by side. */
  readonly level: number;
  readonly summary: string;
}

export const guarantees: readonly Guarantee[] = [
  {
    id: "election",
    name: "Election Safety",
    rule: "one vote per term",
    restsOn: [],
    level: 0,
    summary: "A term has at most one leader.",
  },
  {
    id: "append",
    name: "Leader Append-Only",
    rule: "a leader only adds entries",
    restsOn: [],
    level: 0,
    summary: "A leader never rewrites its own log.",
  },
  {
    id: "matching",
    name: "Log Matching",
    rule: "followers check the preceding entry",
    restsOn: ["election", "append"],
    level: 1,
    summary: "Logs that share an entry share everything before it.",
  },
  {
    id: "completeness",
    name: "Leader Completeness",
    rule: "voters refuse a log that is behind; leaders count copies only of their own term’s entries",
    restsOn: ["matching"],
    level: 2,
    summary: "Every new leader has all the committed entries.",
  },
  {
    id: "safety",
    name: "State Machine Safety",
    rule: "servers apply only committed entries",
    restsOn: ["completeness"],
    level: 3,
    summary: "The goal: no two servers apply different commands at an index.",
  },
];

type Data = Pick<Settings, "guarantee">;

const levels = Math.max(...guarantees.map(({ level }) => level)) + 1;
const gap = 18;

function boxOf(guarantee: Guarantee, view: kit.Size): kit.Box {
  const width = Math.min(view.width - 4, 460);
  const pitch = Math.min((view.height + gap - 4) / levels, 96);
  const peers = guarantees.filter(({ level }) => level === guarantee.level);
  const step = (width + 8) / peers.length;
  return {
    x: (view.width - width) / 2 + peers.indexOf(guarantee) * step,
    y: (view.height + gap - pitch * levels) / 2 + guarantee.level * pitch,
    width: step - 8,
    height: pitch - gap,
  };
}

function drawGuarantee(guarantee: Guarantee, isChosen: boolean, view: kit.Size): kit.Marks {
  const { id, name, rule, restsOn } = guarantee;
  const size = labelSize(view);
  const box = boxOf(guarantee, view);
  const centre = kit.centreOf(box);
  const lines = rule.split(/(?<=;) /);
  const top = centre.y - (lines.length * (size + 3)) / 2;
  const look = { fill: kit.pale("orange", isChosen ? 0.12 : 0), stroke: isChosen ? "orange" : "grey" } as const;
  return [
    kit.rect(box, { ...look, weight: isChosen ? 2 : 1, radius: 8 }),
    kit.text({ ...centre, y: top }, name, { size: size + 2, bold: true, align: "middle" }),
    lines.map((words, nth) =>
      kit.text({ ...centre, y: top + (nth + 1) * (size + 3) + 1 }, words, { size, align: "middle" }),
    ),
    guarantees
      .filter((other) => restsOn.includes(other.id))
      .map((other) => {
        const tip = { x: kit.centreOf(boxOf(other, view)).x, y: box.y - 1 };
        return [
          kit.line({ ...tip, y: box.y - gap }, { ...tip, y: tip.y - 4 }, { stroke: "ink", weight: 1.5 }),
          drawTip(tip, "ink"),
        ];
      }),
    kit.settingTarget(id, box, name, { guarantee: id }),
  ];
}

const summaryOf = ({ guarantee }: Data): string => guarantees.find(({ id }) => id === guarantee)?.summary ?? "";

export const guaranteesPicture = kit.definePicture<Settings, Data>({
  isFluid: true,
  compute: ({ guarantee }) => ({ guarantee }),
  headline: (data) => kit.rich`${summaryOf(data)}`,
  draw: ({ guarantee }, view) => guarantees.map((each) => drawGuarantee(each, each.id === guarantee, view)),
  describe: () =>
    "Election Safety and Leader Append-Only lead to Log Matching, then to Leader Completeness, and finally to State Machine Safety.",
  table: () => ({
    columns: ["Property", "Rule that it needs"],
    rows: guarantees.map(({ name, rule }) => [name, rule]),
  }),
});
