// Two decrees that set the olive tax, in the order in which a legislator applies them. The last one decides the law, so
// the newer must neither take an older number (§3.1) nor be applied early (§3.3.2).
import * as kit from "../chart-kit";
import type { Settings } from "./settings";

type Story = Pick<Settings, "taxes">;

interface Entry {
  readonly number: number;
  /** The tax that it sets, in drachmas, or else its words. Undefined if the legislator does not have it. */
  readonly decree: number | string | undefined;
  /** When it was proposed, or when the legislator learnt of it. */
  readonly when: string;
}

const friday: Entry = { number: 126, decree: 6, when: "passed on Friday" };
const newTax = { decree: 3, when: "proposed on Monday" } as const;
const inForce: Entry = { number: 1299, decree: 6, when: "learnt first" };
const early: Entry = { number: 1302, decree: 9, when: "learnt second" };
const delayed: readonly Entry[] = [
  { number: 1300, decree: "A law about lamps", when: "learnt third" },
  { number: 1301, decree: 4, when: "learnt last" },
];
const missing = (number: number): Entry => ({ number, decree: undefined, when: "not known" });

const ledgers: Readonly<Record<Story["taxes"], readonly Entry[]>> = {
  gap: [{ ...missing(125), when: "the gap" }, friday],
  filled: [{ number: 125, decree: "National olive day", when: "fills the gap" }, friday, { number: 127, ...newTax }],
  jumped: [{ number: 125, ...newTax }, friday],
  waiting: [inForce, missing(1300), missing(1301), early],
  ordered: [inForce, ...delayed, early],
  unordered: [inForce, early, ...delayed],
};

const ROWS = Math.max(...Object.values(ledgers).map(({ length }) => length));

/** Returns the entries above the first missing one. */
function appliedIn({ taxes }: Story): readonly Entry[] {
  const gap = ledgers[taxes].findIndex(({ decree }) => decree === undefined);
  return ledgers[taxes].slice(0, gap < 0 ? undefined : gap);
}

const isTax = ({ decree }: Entry): boolean => typeof decree === "number";

/** Returns the tax in force, or 0 if no decree has set one. */
export const taxUnder = (story: Story): number => Number(appliedIn(story).findLast(isTax)?.decree ?? 0);

/** Whether the newer tax has been applied, and then overridden by the older one. */
const isOverridden = (story: Story): boolean =>
  appliedIn(story).some(
    ({ decree }) => (decree === newTax.decree || decree === early.decree) && decree !== taxUnder(story),
  );

const decreeText = ({ decree }: Entry): string =>
  typeof decree === "number" ? `The olive tax is ${decree} drachmas` : (decree ?? "(blank)");

function headline(story: Story): kit.Headline {
  const last = appliedIn(story).findLast(isTax);
  if (isOverridden(story)) return kit.red(`The older tax, in decree ${last?.number}, overrides the newer one.`);
  const gap = ledgers[story.taxes].find(({ decree }) => decree === undefined);
  return gap
    ? kit.rich`Decree ${`${ledgers[story.taxes].at(-1)?.number}`} has passed, but ${`${gap.number}`} is still blank.`
    : kit.rich`The newer tax, in decree ${`${last?.number}`}, comes last, so it is the law.`;
}

function draw(story: Story, view: kit.Size): kit.Marks {
  const width = Math.min(view.width - 4, 420);
  const pitch = Math.min((view.height - 84) / ROWS, 58);
  const left = (view.width - width) / 2;
  const top = (view.height - pitch * ROWS - 84) / 2 + 24;
  const applied = appliedIn(story);
  const deciding = applied.findLast(isTax);
  const lawHue = isOverridden(story) ? "red" : "teal";
  const entries = ledgers[story.taxes];
  const law = { x: left, y: top + pitch * entries.length + 16, width, height: 40 };
  const rows = entries.map((entry, nth) => {
    const box = { x: left, y: top + pitch * nth, width, height: pitch - 6 };
    const middle = box.y + box.height / 2;
    const isApplied = applied.includes(entry);
    const hue = entry === deciding ? lawHue : "slate";
    const isWaiting = !isApplied && entry.decree !== undefined && applied.length > 0;
    return [
      kit.rect(
        box,
        isApplied ? { fill: kit.pale(hue, 0.14), stroke: hue, radius: 6 } : { stroke: "grey", dash: [4, 3], radius: 6 },
      ),
      kit.text({ x: left + 30, y: middle }, `${entry.number}`, { size: 15, bold: true, align: "middle" }),
      kit.text({ x: left + 62, y: middle - 8 }, decreeText(entry), {
        size: 14,
        bold: isTax(entry),
        colour: entry.decree === undefined ? "muted" : "ink",
      }),
      kit.text({ x: left + 62, y: middle + 9 }, isWaiting ? `${entry.when}, and waits` : entry.when, {
        colour: "muted",
      }),
    ];
  });
  return [
    kit.text({ x: view.width / 2, y: top - 14 }, "Decrees take effect from the top down", {
      colour: "muted",
      align: "middle",
    }),
    rows,
    deciding && [
      kit.path(`M${view.width / 2 - 7} ${law.y - 15}h14l-7 9z`, { fill: "grey" }),
      kit.rect(law, { stroke: lawHue, weight: 2, radius: 6 }),
      kit.text({ x: view.width / 2, y: law.y + law.height / 2 }, `The law: a tax of ${taxUnder(story)} drachmas`, {
        size: 15,
        bold: true,
        colour: lawHue,
        align: "middle",
      }),
    ],
  ];
}

export const taxesPicture = kit.definePicture<Settings, Story>({
  isFluid: true,
  compute: ({ taxes }) => ({ taxes }),
  headline,
  draw,
  describe: ({ taxes }) =>
    ledgers[taxes].map((entry) => `${entry.number}, ${entry.when}: ${decreeText(entry)}.`).join(" "),
  table: ({ taxes }) => ({
    columns: ["Number", "Decree", "When"],
    rows: ledgers[taxes].map((entry) => [`${entry.number}`, decreeText(entry), entry.when]),
  }),
  watches: (story) => ({
    tax: { text: `olive tax:\n${taxUnder(story)} drachmas`, tone: isOverridden(story) ? "bad" : undefined },
  }),
});
