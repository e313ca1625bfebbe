// A game of Othello as a language model reads it, a list of moves, above the board that those moves produce.
import { pale } from "#simulator/views/draw/colours";
import { circle, line, type Marks, path, rect, text } from "#simulator/views/draw/marks";
import { figureWidth, type StaticFigure } from "./figure";

type Side = "black" | "white";
/** The discs, by the name of their square. */
type Position = ReadonlyMap<string, Side>;

const files = "ABCDEFGH";
const moves = ["F5", "D6", "C3", "D3", "C4", "F4", "F6", "F3", "E6", "E7"];
const directions = [-1, 0, 1].flatMap((across) => [-1, 0, 1].map((down) => ({ across, down })));
const opening: Position = new Map([
  ["D4", "white"],
  ["E4", "black"],
  ["D5", "black"],
  ["E5", "white"],
]);

const columnOf = (square: string): number => files.indexOf(square.charAt(0));
const rowOf = (square: string): number => Number(square.charAt(1)) - 1;

/** Places a disc, and turns over each line of the opponent's discs that it encloses. Throws if there is none. */
function play(position: Position, move: string, side: Side): Position {
  const turned = directions.flatMap(({ across, down }) => {
    const ray = Array.from(
      files,
      (_, step) => `${files.charAt(columnOf(move) + across * (step + 1))}${rowOf(move) + 1 + down * (step + 1)}`,
    );
    const end = ray.findIndex((square) => (position.get(square) ?? side) === side);
    return position.has(ray[end] ?? "") ? ray.slice(0, end) : [];
  });
  if (turned.length === 0) throw new Error(`${move} is not a legal move.`);
  return new Map([...position, ...[move, ...turned].map((square) => [square, side] as const)]);
}

const squareSize = 27;
const board = { x: (figureWidth - 8 * squareSize) / 2, y: 158, width: 8 * squareSize, height: 8 * squareSize };
const heading = { size: 17, bold: true, colour: "bright", align: "middle" } as const;
const middle = figureWidth / 2;

function drawBoard(position: Position): Marks {
  const gridLine = { stroke: "#14522e" } as const;
  return [
    rect(board, { fill: "#2e8b57", stroke: "#14522e", weight: 3, radius: 3 }),
    Array.from(files, (file, at) => {
      const x = board.x + at * squareSize;
      const y = board.y + at * squareSize;
      const label = { size: 15, colour: "muted", align: "middle" } as const;
      return [
        line({ x, y: board.y }, { x, y: board.y + board.height }, gridLine),
        line({ x: board.x, y }, { x: board.x + board.width, y }, gridLine),
        text({ x: x + squareSize / 2, y: board.y + board.height + 12 }, file, label),
        text({ x: board.x - 12, y: y + squareSize / 2 }, String(at + 1), label),
      ];
    }),
    [...position].map(([square, owner]) =>
      circle(
        { x: board.x + (columnOf(square) + 0.5) * squareSize, y: board.y + (rowOf(square) + 0.5) * squareSize },
        squareSize * 0.4,
        {
          fill: owner === "black" ? "#15151a" : "#f7f5ee",
        },
      ),
    ),
  ];
}

export const othelloFigure: StaticFigure = {
  height: 398,
  altText: `A model is shown only lists of Othello moves, such as ${moves.join(", ")}. Researchers can read the board that results from them out of its internal state.`,
  draw: () => [
    text({ x: middle, y: 14 }, "The model only ever reads moves", heading),
    moves.map((move, at) => {
      const x = 12 + at * 46;
      return [
        rect({ x, y: 34, width: 42, height: 32 }, { fill: pale("blue", 0.18), stroke: "blue", radius: 5 }),
        text({ x: x + 21, y: 50 }, move, { size: 17, bold: true, align: "middle" }),
      ];
    }),
    path("M0 0v36m-8-9l8 9 8-9", { stroke: "ink", weight: 2.5, x: middle, y: 78 }),
    text({ x: middle, y: 136 }, "Yet the board can be read from inside it", heading),
    drawBoard(moves.reduce((now, move, at) => play(now, move, at % 2 === 0 ? "black" : "white"), opening)),
  ],
};
