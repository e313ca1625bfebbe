// The membership rule of §3.3.6: each decree is passed by the legislators that the law named three decrees earlier.
import * as kit from "../chart-kit";
import { priests } from "./ballots";
import type { Settings } from "./settings";

type Choice = Pick<Settings, "decree">;

const lag = 3;
const appointment = 3252;
const newcomer = "Στρωνγ";
const numbers = Array.from({ length: 7 }, (_, nth) => appointment - 2 + nth);
const passable = numbers.slice(lag);

export const membersFor = (decree: number): readonly string[] =>
  decree - lag >= appointment ? [...priests, newcomer] : priests;

const majorityText = (decree: number): string =>
  `${Math.floor(membersFor(decree).length / 2) + 1} of ${membersFor(decree).length}`;

function drawMembers(decree: number, area: kit.Box): kit.Marks {
  const members = membersFor(decree);
  const pitch = area.width / (priests.length + 2);
  const title = `Votes on ${decree}: a majority is ${majorityText(decree)}`;
  return [
    kit.text({ x: area.x + area.width / 2, y: area.y + 8 }, title, { size: 14, bold: true, align: "middle" }),
    [...priests, newcomer].map((name, nth) => {
      const box = { x: area.x + nth * pitch + 4, y: area.y + 26, width: pitch * (name === newcomer ? 2 : 1) - 8 };
      const hue = name === newcomer ? "teal" : "slate";
      const isMember = members.includes(name);
      const look = isMember
        ? ({ fill: kit.pale(hue, 0.18), stroke: hue } as const)
        : ({ stroke: "grey", dash: [4, 3] } as const);
      return [
        kit.rect({ ...box, height: 32 }, { ...look, radius: 16 }),
        kit.text({ x: box.x + box.width / 2, y: box.y + 16 }, name, {
          size: 14,
          bold: isMember,
          colour: isMember ? hue : "muted",
          align: "middle",
        }),
      ];
    }),
  ];
}

function draw({ decree }: Choice, view: kit.Size): kit.Marks {
  const width = Math.min(view.width, 520);
  const left = (view.width - width) / 2;
  const top = (view.height - 230) / 2 + 58;
  const pitch = width / numbers.length;
  const xOf = (number: number): number => left + pitch * (numbers.indexOf(number) + 0.5);
  const [from, to] = [xOf(decree), xOf(decree - lag)];
  const entryOf = (number: number): readonly string[] => {
    if (number === appointment) return ["new", "member"];
    return number > appointment && number < appointment + lag ? ["olive", "day"] : [];
  };
  return [
    kit.text({ x: (from + to) / 2, y: top - 46 }, `${decree} − ${lag} = ${decree - lag}`, {
      bold: true,
      align: "middle",
    }),
    kit.path(`M${from} ${top}C${from} ${top - 42} ${to} ${top - 46} ${to} ${top - 8}`, { stroke: "orange", weight: 2 }),
    kit.path(`M${to} ${top}l-5 -9h10z`, { fill: "orange" }),
    numbers.map((number) => {
      const hue = number === appointment ? "teal" : "slate";
      const isLaw = number <= decree - lag;
      const box = { x: xOf(number) - pitch / 2 + 1.5, y: top, width: pitch - 3, height: 62 };
      const stroke = number === decree ? "orange" : isLaw ? hue : "faint";
      return [
        kit.rect(box, { fill: kit.pale(hue, isLaw ? 0.2 : 0), stroke, weight: number === decree ? 2 : 1, radius: 6 }),
        kit.text({ x: xOf(number), y: top + 14 }, `${number}`, { bold: true, align: "middle" }),
        entryOf(number).map((word, nth) =>
          kit.text({ x: xOf(number), y: top + 34 + 14 * nth }, word, { colour: hue, align: "middle" }),
        ),
      ];
    }),
    kit.slider(
      { x: left, y: top, width, height: 92 },
      {
        label: "Decree being passed",
        parameter: "decree",
        stops: passable.map((value) => ({ value, x: xOf(value), text: `decree ${value}` })),
        value: decree,
        track: top + 78,
      },
    ),
    drawMembers(decree, { x: left, y: top + 106, width, height: 60 }),
  ];
}

export const membersPicture = kit.definePicture<Settings, Choice>({
  isFluid: true,
  compute: ({ decree }) => ({ decree }),
  headline: ({ decree }) =>
    kit.rich`Decree ${`${decree}`} goes by the law as of ${`${decree - lag}`}, so ${newcomer} ${membersFor(decree).includes(newcomer) ? "votes on it" : "has no vote yet"}.`,
  draw,
  describe: ({ decree }) =>
    `Decree ${appointment} appoints ${newcomer}. Decree ${decree} needs the votes of ${majorityText(decree)} legislators.`,
  table: () => ({
    columns: ["Decree", "Law as of", "Majority"],
    rows: passable.map((decree) => [`${decree}`, `${decree - lag}`, majorityText(decree)]),
  }),
  watches: ({ decree }) => ({ lag: { text: `n = ${decree}:\nas of ${decree - lag}` } }),
});
