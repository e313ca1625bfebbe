// Two worlds side by side. They differ only behind the curtain that hides London from Sydney.
import { faces, scoreboard } from "../../protocols/one-copy/props";
import { score } from "../../protocols/one-copy/state";
import * as kit from "../chart-kit";
import { replies, type Reply, verdictOf, worlds, type WorldSettings } from "./worlds";

const { bands, columns } = kit.board;

const largest = { width: 620, height: 520 };
const hues = { [score(0)]: "blue", [score(1)]: "orange" } as const;
const pleatCount = 10;

const titleOf = (world: number): string => (world > 0 ? `Ann has written ${score(world)}` : "Nobody has scored");

function answerOf(reply: Reply): string {
  const { goals } = replies[reply];
  return goals === null ? "No answer" : `It's ${score(goals)}`;
}

function drawCurtain(area: kit.Box, size: number): kit.Marks {
  const pleat = area.width / pleatCount;
  return [
    Array.from({ length: pleatCount }, (_, nth) =>
      kit.path(`M0 0v${area.height - 6}q${pleat / 2} 10 ${pleat} 0V0z`, {
        x: area.x + nth * pleat,
        y: area.y,
        fill: kit.pale("purple", nth % 2 === 0 ? 0.2 : 0.32),
      }),
    ),
    kit.line(area, { x: area.x + area.width, y: area.y }, { stroke: "purple", weight: 4 }),
    kit.text(kit.centreOf(area), "Nothing gets through", { size, bold: true, align: "middle" }),
  ];
}

function drawWorld(area: kit.Box, world: number, reply: Reply, size: number): kit.Marks {
  const inside = { x: area.x + 6, y: area.y + 4, width: area.width - 12, height: area.height - 8 };
  const rows = bands(inside, { title: 1, london: 3.2, curtain: 1.8, sydney: 3.2, ben: 2.6, verdict: 1 }, 6);
  const verdict = verdictOf(world, reply);
  const isRight = verdict === "correct";
  const heading = { size: size + 2, bold: true, align: "middle" } as const;
  const ben = { name: "Ben", face: faces.Ben, mood: isRight ? "glad" : "sad", wrong: !isRight } as const;
  return [
    kit.rect(area, { stroke: "faint", weight: 1.5, radius: 8 }),
    kit.text(kit.centreOf(rows.title), titleOf(world), heading),
    kit.propMarks(scoreboard("London", world), rows.london, hues),
    drawCurtain(rows.curtain, size),
    kit.propMarks(scoreboard("Sydney", 0), rows.sydney, hues),
    kit.propMarks(kit.board.message("Ben", { ...ben, text: answerOf(reply) }), rows.ben),
    kit.text(kit.centreOf(rows.verdict), `${isRight ? "✓" : "×"} ${verdict}`, {
      ...heading,
      colour: isRight ? "green" : "red",
    }),
  ];
}

function drawButtons(area: kit.Box, chosen: Reply, size: number): kit.Marks {
  const { label, ...places } = columns(area, { label: 1, old: 1, guess: 1, wait: 1 }, 8);
  return [
    kit.text(kit.centreOf(label), "Sydney:", { size, bold: true, align: "middle" }),
    (Object.keys(replies) as Reply[]).map((reply) => {
      const box = places[reply];
      const { title } = replies[reply];
      const [fill, colour] = reply === chosen ? (["ink", "paper"] as const) : (["paper", "ink"] as const);
      return [
        kit.rect(box, { fill, stroke: "ink", weight: 1.5, radius: box.height / 2 }),
        kit.text(kit.centreOf(box), title, { size, bold: true, colour, align: "middle" }),
        kit.settingTarget(reply, box, title, { reply }),
      ];
    }),
  ];
}

export const worldsPicture = kit.definePicture<WorldSettings, WorldSettings>({
  isFluid: true,
  compute: ({ reply }) => ({ reply }),
  headline: ({ reply }) =>
    kit.rich`Sydney is ${verdictOf(0, reply)} in the first world, and ${verdictOf(1, reply)} in the second.`,
  draw({ reply }, view) {
    const size = kit.fontSizes(view).small;
    const width = Math.min(view.width, largest.width) - 2;
    const page = { x: (view.width - width) / 2, y: 1, width, height: Math.min(view.height, largest.height) - 2 };
    const { both, buttons } = bands(page, { both: 12, buttons: 1 }, 10);
    const { first, second } = columns(both, { first: 1, second: 1 }, 10);
    return [drawWorld(first, 0, reply, size), drawWorld(second, 1, reply, size), drawButtons(buttons, reply, size)];
  },
  describe: ({ reply }) =>
    `In both worlds, Sydney has ${score(0)} and hears nothing from London. Ben's screen says “${answerOf(reply)}”. ` +
    worlds.map((world) => `${titleOf(world)}: ${verdictOf(world, reply)}.`).join(" "),
  table: ({ reply }) => ({
    columns: ["World", "Ben is told", "Verdict"],
    rows: worlds.map((world) => [titleOf(world), answerOf(reply), verdictOf(world, reply)]),
  }),
});
