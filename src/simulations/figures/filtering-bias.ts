// Two groups start with as many writers, but lose different shares of them at each gate before a model is trained.
import { pale } from "#simulator/views/draw/colours";
import { rect } from "#simulator/views/draw/marks";
import { figureWidth, inclusiveRange, label, solid, type StaticFigure } from "./figure";

const stages = ["Who could write", "Who takes part", "Who stays", "Whom the crawler finds", "Who passes the filter"];
/** The fraction of each group's writers that survives a stage. */
const retention = { a: 0.8, b: 0.6 };

export const groupBShareAfter = (stage: number): number =>
  retention.b ** stage / (retention.b ** stage + retention.a ** stage);
const percent = (share: number): string => `${Math.round(share * 100)}%`;

const writers = 100;
const perColumn = 4;
const pitch = 9;
const top = 44;
const rowPitch = 74;
const crowdWidth = (writers / perColumn) * pitch;
const groups = [
  { name: "Harbour clerks", hue: "blue", kept: retention.a, left: 4 },
  { name: "People writing home", hue: "purple", kept: retention.b, left: figureWidth - 4 - crowdWidth },
] as const;

export const filteringBiasFigure: StaticFigure = {
  height: top + rowPitch * stages.length + 12,
  altText: `The share of the writers who write home. ${stages.map((stage, at) => `${stage}: ${percent(groupBShareAfter(at))}.`).join(" ")}`,
  draw: () => [
    groups.map(({ name, hue, left }) =>
      label({ x: left + crowdWidth / 2, y: 14 }, name, { bold: true, align: "middle", colour: hue, size: 17 }),
    ),
    stages.map((stage, at) => {
      const y = top + rowPitch * at;
      return [
        label({ x: 4, y }, stage, { bold: true, size: 15 }),
        label({ x: figureWidth - 6, y }, `${percent(groupBShareAfter(at))} of the voices`, { align: "end", size: 15 }),
        groups.map(({ hue, kept, left }) =>
          inclusiveRange(0, writers - 1, 1).map((nth) =>
            rect(
              {
                x: left + pitch * Math.floor(nth / perColumn),
                y: y + 13 + pitch * (nth % perColumn),
                width: 7,
                height: 7,
              },
              { ...(nth < Math.round(writers * kept ** at) ? solid(hue) : { fill: pale("ink", 0.1) }), radius: 3.5 },
            ),
          ),
        ),
      ];
    }),
    label({ x: 4, y: top + rowPitch * stages.length }, "Each dot is a writer. The numbers are invented.", {
      size: 15,
      colour: "muted",
    }),
  ],
};
