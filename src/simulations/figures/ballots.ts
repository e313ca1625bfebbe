// The ballots of Figure 1 in "The Part-Time Parliament", with condition B3: a ballot's decree must be that of the
// latest earlier vote by a member of its quorum.
import { circle, line, rect, text } from "#simulator/views/draw/marks";
import { guideLine, label, outline, solid, type StaticFigure } from "./figure";

interface Ballot {
  readonly number: number;
  readonly decree: string;
  readonly quorum: string;
  readonly voters: string;
}

const priests = [..."ABΓΔE"];
export const paperBallots: readonly Ballot[] = [
  { number: 2, decree: "α", quorum: "ABΓΔ", voters: "Δ" },
  { number: 5, decree: "β", quorum: "ABΓE", voters: "Γ" },
  { number: 14, decree: "α", quorum: "BΔE", voters: "BE" },
  { number: 27, decree: "β", quorum: "AΓΔ", voters: "AΓΔ" },
];

/**
 * Returns the latest earlier ballot in which a quorum member voted, with those voters. Undefined means a free choice.
 */
export function bindingBallot(
  ballots: readonly Ballot[],
  { number, quorum }: Ballot,
): (Ballot & { readonly by: string }) | undefined {
  const earlier = ballots.filter((ballot) => ballot.number < number).toReversed();
  const latest = earlier.find(({ voters }) => [...voters].some((priest) => quorum.includes(priest)));
  return latest && { ...latest, by: [...latest.voters].filter((priest) => quorum.includes(priest)).join(" and ") };
}

const reason = (ballot: Ballot): string => {
  const bound = bindingBallot(paperBallots, ballot);
  return bound === undefined ? "free" : `${bound.decree}, as ${bound.by} voted in ${bound.number}`;
};

const top = 44;
const rowHeight = 38;
const left = 120;
const columnWidth = 40;

export const ballotTableFigure: StaticFigure = {
  height: top + rowHeight * paperBallots.length,
  altText: paperBallots
    .map(
      (ballot) =>
        `Ballot ${ballot.number}, decree ${ballot.decree}: quorum ${[...ballot.quorum].join(", ")}; voted: ` +
        `${[...ballot.voters].join(", ")}; ${reason(ballot)}.`,
    )
    .join(" "),
  draw: () => [
    label({ x: 30, y: 12 }, "ballot", { colour: "muted", align: "middle" }),
    label({ x: 82, y: 12 }, "decree", { colour: "muted", align: "middle" }),
    priests.map((priest, index) =>
      label({ x: left + columnWidth * index, y: 12 }, priest, { bold: true, align: "middle" }),
    ),
    label({ x: left + columnWidth * 5, y: 12 }, "its decree is", { colour: "muted" }),
    line({ x: 10, y: 26 }, { x: 470, y: 26 }, guideLine),
    paperBallots.map((ballot, index) => {
      const y = top + rowHeight * index;
      const hue = ballot.decree === "α" ? "blue" : "orange";
      return [
        label({ x: 30, y }, ballot.number, { align: "middle" }),
        label({ x: 82, y }, ballot.decree, { bold: true, align: "middle" }),
        priests.map((priest, at) => {
          const x = left + columnWidth * at;
          return [
            ballot.quorum.includes(priest) && rect({ x: x - 14, y: y - 14, width: 28, height: 28 }, outline),
            ballot.voters.includes(priest) && [
              circle({ x, y }, 7, solid(hue)),
              text({ x, y: y - 1 }, ballot.decree, { colour: "paper", bold: true, size: 12, align: "middle" }),
            ],
          ];
        }),
        label({ x: left + columnWidth * 5, y }, reason(ballot)),
      ];
    }),
  ],
};
