// One failure-free ballot of Paxos's Synod protocol: its two rounds, and the moment at which the decree is chosen.
import type { Hue } from "#simulator/views/draw/colours";
import { arrow } from "#simulator/views/draw/curves";
import { straightCurve } from "#simulator/views/draw/geometry";
import { circle, line, type Marks } from "#simulator/views/draw/marks";
import { dashed, dotted, figureWidth, guideLine, label, pen, solid, type StaticFigure } from "./figure";

const priests = ["Oslo", "Lima", "Rome"];
const president = 0;
const quorum = [0, 1];

interface Step {
  readonly title: string;
  readonly from: number;
  /** The priests (acceptors) with whom the president (leader) exchanges messages. */
  readonly with: readonly number[];
  readonly answer?: true;
  readonly hue: Hue;
}

const others = priests.map((_, at) => at).filter((at) => at !== president);
const members = quorum.filter((at) => at !== president);
const ballotSteps: readonly Step[] = [
  { title: "question", from: 58, with: others, hue: "blue" },
  { title: "last votes", from: 138, with: others, answer: true, hue: "blue" },
  { title: "decree", from: 222, with: members, hue: "orange" },
  { title: "votes", from: 302, with: members, answer: true, hue: "orange" },
  { title: "result", from: 386, with: others, hue: "purple" },
];
const messageWidth = 62;
const chosenAt = (ballotSteps[3]?.from ?? 0) + 6;

const lane = (priest: number): number => 66 + priest * 36;

function messages({ from, with: partners, answer, hue }: Step): Marks {
  return partners.map((priest) => {
    const start = { x: from, y: lane(answer ? priest : president) };
    const end = { x: from + messageWidth, y: lane(answer ? president : priest) };
    return arrow(straightCurve(start, end), answer ? dashed(pen(hue)) : pen(hue));
  });
}

export const singleBallotFigure: StaticFigure = {
  height: lane(priests.length) + 6,
  altText:
    `The president, ${priests[president] ?? ""}, asks the other two priests how they last voted, and both answer. Then the president asks the other ` +
    `member of the quorum, ${members.map((at) => priests[at]).join(" and ")}, to vote for a decree. It is chosen when both have voted. ` +
    "Finally, the president tells everybody the result.",
  draw: () => [
    label({ x: 130, y: 12 }, "Round 1: promises", { bold: true, align: "middle" }),
    label({ x: 294, y: 12 }, "Round 2: votes", { bold: true, align: "middle" }),
    ballotSteps.map(({ title, from }) =>
      label({ x: from + messageWidth / 2, y: 34 }, title, { colour: "muted", align: "middle" }),
    ),
    priests.map((priest, at) => [
      label({ x: 8, y: lane(at) }, priest, { bold: true }),
      line({ x: 50, y: lane(at) }, { x: figureWidth - 6, y: lane(at) }, guideLine),
    ]),
    ballotSteps.map(messages),
    quorum.map((at) => circle({ x: chosenAt - 6, y: lane(at) }, 5, solid("orange"))),
    label({ x: chosenAt - 4, y: lane(priests.length) - 10 }, "chosen", { bold: true, align: "middle" }),
    line(
      { x: chosenAt - 6, y: lane(quorum.length - 1) + 8 },
      { x: chosenAt - 6, y: lane(priests.length) - 20 },
      dotted(pen()),
    ),
  ],
};
