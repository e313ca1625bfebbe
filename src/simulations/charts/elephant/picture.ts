// Two years of one file's versions, thinned out by a retention policy.
import * as kit from "../chart-kit";
import { isRetained } from "../../protocols/cleaner/protocol";
import type { VersionLifetime } from "../../protocols/cleaner/state";
import { historyOf, now, type Settings } from "./history";

interface FileHistory {
  readonly settings: Settings;
  /** Oldest first. The last version is the mistake. */
  readonly versions: readonly VersionLifetime[];
}

export const policyNames = {
  one: "Keep One",
  safe: "Keep Safe",
  landmarks: "Keep Landmarks",
  all: "Keep All",
} as const;
const policies = ["one", "safe", "landmarks", "all"] as const;

/** Returns whether each version is still retained. */
const survivors = ({ versions, settings }: FileHistory, policy = settings.policy): readonly boolean[] =>
  versions.map((_, index) => isRetained(versions, index, { ...settings, policy }, now));

function outcome(history: FileHistory, policy = history.settings.policy) {
  const kept = survivors(history, policy);
  return { kept: kept.filter(Boolean).length, canUndo: kept.at(-2) === true };
}

function headline(history: FileHistory): kit.Headline {
  const { settings, versions } = history;
  const { kept, canUndo } = outcome(history);
  const keeps = kit.blue(kept === versions.length ? `all ${kept} versions` : `${kept} of ${versions.length} versions`);
  const when = `${settings.noticed === 0 ? "right" : kit.formatCount(settings.noticed, "day")} after a mistake`;
  const result = canUndo
    ? kit.rich`${kit.styled("the last good one", { colour: "green" })} is still there`
    : kit.red("the last good one is gone");
  const policy = settings.policy === "landmarks" ? "Keeping the last save of each burst" : policyNames[settings.policy];
  return kit.rich`${policy} retains ${keeps}, and ${when} ${result}.`;
}

/** Saves that are less than an hour apart belong to one burst. */
const burstGapDays = 1 / 24;

/** Groups the versions' indices into bursts. The mistake is a burst of its own. */
function burstsOf(versions: readonly VersionLifetime[]): readonly (readonly number[])[] {
  const bursts: number[][] = [];
  for (const [index, { made }] of versions.entries()) {
    const continues = index < versions.length - 1 && made - (versions[index - 1]?.made ?? -Infinity) < burstGapDays;
    if (continues) bursts.at(-1)?.push(index);
    else bursts.push([index]);
  }
  return bursts;
}

/** Labels the first, middle and last column of versions with their ages. `ages` is in days. */
function ageLabels(box: kit.Box, ages: readonly number[], pitch: number, size: number): kit.Marks {
  const label = (column: number, x: number, align: "start" | "middle" | "end") => {
    const age = Math.round(ages[column] ?? 0);
    const wording =
      age === 0 ? "today" : age < 90 ? `${kit.formatCount(age, "day")} ago` : `${Math.round(age / 30.4)} months ago`;
    return [
      kit.text({ x: box.x + x, y: box.y + box.height - size / 2 - 2 }, wording, { size, colour: "muted", align }),
    ];
  };
  const middle = Math.floor(ages.length / 2);
  return kit.labelsThatFit(
    [label(0, 0, "start"), label(ages.length - 1, box.width, "end"), label(middle, (middle + 0.42) * pitch, "middle")],
    box,
  );
}

function towers(box: kit.Box, history: FileHistory, view: kit.ChartView): kit.Marks {
  const { versions } = history;
  const { small } = kit.fontSizes(view);
  const bursts = burstsOf(versions);
  // The animation adds all versions in order, then sweeps over them again to delete those that are not retained.
  const saved = versions.length * kit.phase(view.progress, 0, 0.35);
  const swept = versions.length * kit.phase(view.progress, 0.45, 0.92);
  const kept = survivors(history).map((isKept, index) => isKept || index >= swept);
  const bottom = box.y + box.height - small - 9;
  const ceiling = box.y + 2 * small + 14;
  const pitchX = (box.width - 6) / bursts.length;
  const pitchY = Math.min(pitchX, (bottom - ceiling) / Math.max(...bursts.map(({ length }) => length)));
  const cells = bursts.flatMap((burst, column) =>
    burst.map((_, row): kit.Box => ({
      x: box.x + column * pitchX,
      y: bottom - (row + 1) * pitchY,
      width: 0.84 * pitchX,
      height: 0.84 * pitchY,
    })),
  );
  const good = versions.length - 2;
  const mistake = versions.length - 1;
  const marks = cells.map((cell, index) => {
    if (index > saved) return undefined;
    const isLost = index === good && !kept[index];
    const hue = index === mistake ? "red" : index === good ? "green" : "blue";
    return kit.rect(cell, {
      fill: kept[index] ? hue : kit.pale("ink", 0.2),
      stroke: isLost ? "green" : undefined,
      radius: 1.5,
    });
  });
  const opacity = kit.phase(view.progress, 0.92, 1);
  const callout = (index: number, y: number, wording: string, colour: "red" | "green"): kit.Marks => {
    const cell = cells[index];
    if (!cell) return undefined;
    const x = cell.x + cell.width / 2;
    return [
      kit.polyline(
        [
          { x: x - 5, y },
          { x, y },
          { x, y: cell.y - 2 },
        ],
        { stroke: colour, weight: 1.5, opacity },
      ),
      kit.text({ x: x - 9, y }, wording, { size: small, bold: true, colour, align: "end", opacity }),
    ];
  };
  return [
    marks,
    kit.line({ x: box.x, y: bottom + 1 }, { x: box.x + box.width, y: bottom + 1 }, { stroke: kit.pale("ink", 0.3) }),
    callout(mistake, box.y + small / 2, "the mistake", "red"),
    callout(good, box.y + 1.5 * small + 5, `the last good version: ${kept[good] ? "kept" : "deleted"}`, "green"),
    ageLabels(
      box,
      bursts.map(([first = 0]) => now - (versions[first]?.made ?? 0)),
      pitchX,
      small,
    ),
  ];
}

/** Compares all four policies on the same history. */
function comparison(box: kit.Box, history: FileHistory, view: kit.ChartView): kit.Marks {
  const { small } = kit.fontSizes(view);
  const rowHeight = box.height / (policies.length + 1);
  const yOf = (row: number): number => box.y + (row + 0.5) * rowHeight;
  const left = box.x + 9 * small;
  const right = box.x + box.width;
  const barWidth = right - left - 7.5 * small;
  const muted = { size: small, colour: "muted" } as const;
  const rows = policies.map((policy, row) => {
    const { kept, canUndo } = outcome(history, policy);
    const isChosen = policy === history.settings.policy;
    const y = yOf(row + 1);
    const width = Math.max(2, (barWidth * kept) / history.versions.length);
    const font = { size: small, bold: isChosen };
    return [
      kit.text({ x: box.x, y }, policyNames[policy], { ...font, colour: isChosen ? "bright" : "ink" }),
      kit.rect(
        { x: left, y: y - 0.32 * rowHeight, width, height: 0.64 * rowHeight },
        { fill: isChosen ? "blue" : "grey", radius: 2 },
      ),
      kit.text({ x: left + width + 6, y }, String(kept), font),
      kit.text({ x: right, y }, canUndo ? "kept" : "deleted", {
        ...font,
        colour: isChosen ? (canUndo ? "green" : "red") : "muted",
        align: "end",
      }),
    ];
  });
  return [
    kit.text({ x: left, y: yOf(0) }, "Versions kept", muted),
    kit.text({ x: right, y: yOf(0) }, "Last good version", { ...muted, align: "end" }),
    rows,
  ];
}

function draw(history: FileHistory, view: kit.ChartView): kit.Marks {
  const { width, height } = view;
  const { small } = kit.fontSizes(view);
  const muted = { size: small, colour: "muted" } as const;
  const legend = kit.rich`${kit.strong(kit.blue("kept"))} or ${kit.strong(kit.styled("deleted", { colour: "grey" }))}`;
  const keys = [
    kit.rich`Each block is a version, ${legend}. Each tower is one burst of saves.`,
    kit.rich`Each block is a version, ${legend}.`,
  ];
  const comparisonHeight = 5 * (small + 12);
  const top = small + 10;
  return [
    kit.text({ x: 0, y: small / 2 + 1 }, kit.firstFitting(keys, width, muted), muted),
    towers({ x: 0, y: top, width, height: height - top - comparisonHeight - small }, history, view),
    comparison({ x: 0, y: height - comparisonHeight, width, height: comparisonHeight }, history, view),
  ];
}

export const versionsPicture = kit.definePicture<Settings, FileHistory>({
  motion: { opening: 3500 },
  compute: (settings, seed) => ({ settings, versions: historyOf(settings, kit.seededChoose(seed)) }),
  headline,
  draw,
  describe: (history) =>
    [
      `${kit.formatCount(history.versions.length, "version")} of a file, saved in ${kit.formatCount(burstsOf(history.versions).length, "burst")} over two years. The newest is a mistake.`,
      ...policies.map((policy) => {
        const { kept, canUndo } = outcome(history, policy);
        return `${policyNames[policy]} retains ${kept}, and ${canUndo ? "keeps" : "deletes"} the last good version.`;
      }),
    ].join(" "),
  table: (history) => {
    const kept = survivors(history);
    return {
      columns: ["Burst saved (days ago)", "Versions saved", "Versions kept"],
      rows: burstsOf(history.versions).map((burst) => [
        Math.round(now - (history.versions[burst[0] ?? 0]?.made ?? 0)),
        burst.length,
        burst.filter((index) => kept[index]).length,
      ]),
    };
  },
});
