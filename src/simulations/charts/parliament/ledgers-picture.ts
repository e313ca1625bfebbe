// The two versions of decree 37 (§1.2): one group passes a decree and leaves for a banquet, and another comes in.
import * as kit from "../chart-kit";
import { priests as legislators } from "./ballots";
import type { Settings } from "./settings";

type Story = Pick<Settings, "act" | "group" | "ledger">;

const decrees = {
  forbids: { words: "Painting on temple walls is forbidden", short: "Painting is forbidden", hue: "purple" },
  allows: { words: "Freedom of artistic expression is guaranteed", short: "Artistic freedom", hue: "teal" },
} as const;

type Decree = keyof typeof decrees;

interface Legislator {
  readonly name: string;
  /** His ledger's entry for decree 37. */
  readonly entry: Decree | undefined;
  readonly isPresent: boolean;
  readonly status: string;
}

const firstGroup = ({ group }: Story): readonly string[] => legislators.slice(0, group);
const secondGroup = ({ group }: Story): readonly string[] => legislators.slice(-group);
const hasSecondGroup = ({ act }: Story): boolean => act === "returned" || act === "again";
const witnessOf = (story: Story): string | undefined =>
  firstGroup(story).find((name) => secondGroup(story).includes(name));

function legislatorsIn(story: Story): readonly Legislator[] {
  const { act, ledger } = story;
  const isWarned = witnessOf(story) !== undefined && ledger === "kept";
  return legislators.map((name): Legislator => {
    const wasFirst = firstGroup(story).includes(name);
    const entry = wasFirst ? "forbids" : undefined;
    if (act === "passed" && wasFirst) return { name, entry, isPresent: true, status: "in the Chamber" };
    if (!hasSecondGroup(story) || !secondGroup(story).includes(name))
      return { name, entry, isPresent: false, status: wasFirst ? "at the banquet" : "away" };
    const remembered = ledger === "kept" ? entry : undefined;
    const kept = act === "returned" ? "back: slip lost, ledger kept" : "back from the banquet";
    const back = ledger === "kept" ? kept : "back, with a new ledger";
    const passed = isWarned ? "forbids" : "allows";
    return {
      name,
      entry: act === "again" ? passed : remembered,
      isPresent: true,
      status: wasFirst ? back : "in the Chamber",
    };
  });
}

/** Returns the versions of decree 37 that are in some ledger. */
export const decreesIn = (story: Story): readonly Decree[] => [
  ...new Set(legislatorsIn(story).flatMap(({ entry }) => entry ?? [])),
];

function headline(story: Story): kit.Headline {
  const witness = witnessOf(story);
  if (decreesIn(story).length > 1) return kit.red("The ledgers hold two different decrees 37.");
  if (story.act === "passed") return kit.rich`Some ledgers lack decree 37, but none contradicts it.`;
  if (story.act === "banquet") return kit.rich`Everyone who knows of decree 37 has left.`;
  if (story.act === "again") return kit.rich`${witness ?? ""}’s ledger makes the second group pass the same decree.`;
  return witness !== undefined && story.ledger === "kept"
    ? kit.rich`In the second group, only ${witness}’s ledger has decree 37.`
    : kit.rich`Nobody in the second group knows of decree 37.`;
}

/** The width that a group's bracket and name take on either side of the ledgers. */
const BRACKET_WIDTH = 50;

function drawLegislator({ name, entry, isPresent, status }: Legislator, row: kit.Box, clashes: boolean): kit.Marks {
  const card = { x: row.x + 34, y: row.y + 18, width: row.width - 34, height: Math.min(row.height - 23, 32) };
  const middle = card.y + card.height / 2;
  const decree = entry && decrees[entry];
  const font = { size: 13, bold: decree !== undefined };
  const words = decree
    ? kit.firstFitting([`37: ${decree.words}`, `37: ${decree.short}`], card.width - 14, font)
    : "37: (blank)";
  return [
    kit.circle(
      { x: row.x + 14, y: middle },
      13,
      isPresent ? { fill: kit.pale("slate", 0.25), stroke: "slate" } : { stroke: "grey", dash: [3, 3] },
    ),
    kit.text({ x: row.x + 14, y: middle }, name, {
      size: 15,
      bold: true,
      colour: isPresent ? "ink" : "muted",
      align: "middle",
    }),
    kit.text({ x: card.x + 2, y: row.y + 9 }, status, { colour: isPresent ? "ink" : "muted" }),
    kit.rect(
      card,
      decree
        ? { fill: kit.pale(decree.hue, 0.16), stroke: clashes ? "red" : decree.hue, weight: clashes ? 2 : 1, radius: 5 }
        : { stroke: "grey", dash: [4, 3], radius: 5 },
    ),
    kit.text({ x: card.x + 7, y: middle }, words, { ...font, colour: decree?.hue ?? "muted" }),
  ];
}

function draw(story: Story, view: kit.Size): kit.Marks {
  const width = Math.min(view.width, 500);
  const pitch = Math.min((view.height - 22) / legislators.length, 62);
  const left = (view.width - width) / 2;
  const top = (view.height - pitch * legislators.length + 22) / 2;
  const rowOf = (name: string): kit.Box => ({
    x: left + BRACKET_WIDTH,
    y: top + pitch * legislators.indexOf(name),
    width: width - 2 * BRACKET_WIDTH - 10,
    height: pitch,
  });
  const bracket = (title: string, members: readonly string[], side: -1 | 1): kit.Marks => {
    const { x, y, width: rowWidth } = rowOf(members[0] ?? "");
    const edge = side < 0 ? x - 2 : x + rowWidth + 3;
    const height = pitch * members.length - 12;
    const at = { x: edge + side * 9, y: y + 8 + height / 2 };
    const font = { bold: true, align: side < 0 ? "end" : "start" } as const;
    return [
      kit.path(`M${edge} ${y + 8}h${side * 5}v${height}h${-side * 5}`, { stroke: "grey", weight: 1.5 }),
      kit.text({ ...at, y: at.y - 8 }, title, font),
      kit.text({ ...at, y: at.y + 8 }, "group", font),
    ];
  };
  const clashes = decreesIn(story).length > 1;
  return [
    kit.text({ x: view.width / 2, y: top - 13 }, "Five legislators and their ledgers", {
      colour: "muted",
      align: "middle",
    }),
    legislatorsIn(story).map((each) => drawLegislator(each, rowOf(each.name), clashes)),
    bracket("first", firstGroup(story), -1),
    hasSecondGroup(story) && bracket("second", secondGroup(story), 1),
  ];
}

const entryText = ({ entry }: Legislator): string => (entry ? decrees[entry].words : "blank");

export const ledgersPicture = kit.definePicture<Settings, Story>({
  isFluid: true,
  compute: ({ act, group, ledger }) => ({ act, group, ledger }),
  headline,
  draw,
  describe: (story) =>
    legislatorsIn(story)
      .map((each) => `${each.name} (${each.status}) has, as decree 37: ${entryText(each)}.`)
      .join(" "),
  table: (story) => ({
    columns: ["Legislator", "Where", "Decree 37"],
    rows: legislatorsIn(story).map((each) => [each.name, each.status, entryText(each)]),
  }),
});
