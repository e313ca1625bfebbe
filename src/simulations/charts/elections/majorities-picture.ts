// Five islanders, and two loops that the reader slides along them: the voters who chose tea, and those whom a new
// leader asks. Two majorities always share somebody, and two smaller groups need not.
import { cup, islander } from "../../protocols/paxos/island";
import * as kit from "../chart-kit";
import type { Settings } from "./simulation";

const names = ["Oslo", "Lima", "Cairo", "Seoul", "Rome"];
/** Oslo, Lima and Rome keep the faces that they have in the story of three. */
const faces = [0, 1, 3, 4, 2];
export const majoritySize = 3;

/** The nth letter of a loop's `moves` puts its left end at the nth islander. */
const loops = {
  voters: { title: "Voted for tea", hue: "purple", moves: "abcd" },
  asked: { title: "Asked by a leader who wants coffee", hue: "teal", moves: "ABCD" },
} as const;
type Loop = keyof typeof loops;
const sizes = [majoritySize, majoritySize - 1];

interface Quorums {
  readonly size: number;
  readonly starts: Readonly<Record<Loop, number>>;
  /** The islanders who are in both loops. */
  readonly witnesses: readonly number[];
}

const isInside = (islanderIndex: number, start: number, size: number): boolean =>
  islanderIndex >= start && islanderIndex < start + size;

function quorumsAfter(moves: string): Quorums {
  const lastOf = (choices: string): number =>
    choices.indexOf(moves.split("").findLast((move) => choices.includes(move)) ?? "?");
  const size = sizes[lastOf(sizes.join(""))] ?? majoritySize;
  const startOf = (loop: Loop, initial: number): number => {
    const chosen = lastOf(loops[loop].moves);
    return Math.min(chosen < 0 ? initial : chosen, names.length - size);
  };
  const starts = { voters: startOf("voters", 0), asked: startOf("asked", 1) };
  const witnesses = [...names.keys()].filter(
    (at) => isInside(at, starts.voters, size) && isInside(at, starts.asked, size),
  );
  return { size, starts, witnesses };
}

/** Returns whether every placement of two loops of this size leaves somebody in both. */
export const alwaysOverlap = (size: number): boolean =>
  Array.from(loops.voters.moves).every((one) =>
    Array.from(loops.asked.moves).every((other) => quorumsAfter(`${size}${one}${other}`).witnesses.length > 0),
  );

/** Returns the drink that an islander is served once the new leader's ballot is over, if it is in either loop. */
function drinkOf(at: number, { size, starts, witnesses }: Quorums): string | undefined {
  if (isInside(at, starts.voters, size)) return "tea";
  if (!isInside(at, starts.asked, size)) return undefined;
  return witnesses.length > 0 ? "tea" : "coffee";
}

function drawIslander(at: number, quorums: Quorums, box: kit.Box): kit.Marks {
  const drink = drinkOf(at, quorums);
  const served = quorums.witnesses.length > 0 ? "glad" : "shocked";
  const moved = (parts: ReturnType<typeof cup>, y: number) =>
    parts.map((part) => ("text" in part ? { ...part, x: 32, y: part.y + y } : { ...part, x: 32, y }));
  // An islander who is only asked gets its cup from the new ballot, so it must not look like one of the first voters.
  const isConverted = drink === "tea" && !isInside(at, quorums.starts.voters, quorums.size);
  const ownCup = (drink === undefined ? [] : cup(drink)).map((part) => {
    if (!isConverted) return part;
    return "text" in part ? { ...part, text: "tea next" } : { ...part, opacity: 0.35 };
  });
  const parts = [
    ...moved(islander(faces[at] ?? at, drink ? served : "calm"), 38),
    { text: names[at] ?? "", x: 32, y: 6 },
    ...moved(ownCup, 130),
  ];
  const mark = kit.board.illustration(`islander ${at}`, { across: 64, down: 166, parts, description: "" });
  return kit.propMarks(mark, box, { tea: loops.voters.hue, coffee: loops.asked.hue });
}

function draw(quorums: Quorums, view: kit.PictureView<Quorums>): kit.Marks {
  const { size, starts, witnesses } = quorums;
  const { small } = kit.fontSizes(view);
  const margin = 6;
  const pitch = Math.min((view.width - 2 * margin) / names.length, 130);
  const left = (view.width - pitch * names.length) / 2;
  const tab = 30;
  const buttonsHeight = 46;
  const height = Math.min(view.height - buttonsHeight - 2 * tab - 44, pitch * 2.4);
  const top = (view.height - buttonsHeight - height) / 2;
  const before = view.previous ?? quorums;
  const glide = (from: number, to: number): number => kit.lerp(from, to, kit.phase(view.progress, 0, 1));
  const drawLoop = (loop: Loop, side: -1 | 1): kit.Marks => {
    const { title, hue, moves } = loops[loop];
    const width = glide(before.size, size) * pitch;
    const x = left + glide(before.starts[loop], starts[loop]) * pitch;
    const ring = { x, y: top - 12 + 6 * side, width, height: height + 24 };
    const middle = side < 0 ? ring.y - tab / 2 + 1 : ring.y + ring.height + tab / 2 - 1;
    const font = { size: small + 1, bold: true } as const;
    const words = kit.firstFitting([`‹  ${title}  ›`, "‹  Asked by a new leader  ›", "‹  Asked  ›"], width - 24, font);
    const handle = kit.measureText(words, font) + 18;
    const stops = Array.from({ length: names.length - size + 1 }, (_, start) => ({
      value: start,
      x: left + (start + size / 2) * pitch,
      text: kit.joinList(names.slice(start, start + size)),
      move: moves.charAt(start),
    }));
    const half = {
      x: 0,
      y: side < 0 ? middle - tab / 2 : top + height / 2,
      width: view.width,
      height: height / 2 + tab + 17,
    };
    return [
      kit.rect(ring, { fill: hue, radius: 22, opacity: 0.11 }),
      kit.rect(ring, { stroke: hue, weight: 3, radius: 22 }),
      kit.rect(
        { x: x + (width - handle) / 2, y: middle - tab / 2, width: handle, height: tab },
        { fill: hue, radius: 9 },
      ),
      kit.text({ x: x + width / 2, y: middle }, words, { ...font, colour: "paper", align: "middle" }),
      kit.slider(half, { label: title, stops, value: starts[loop] }),
    ];
  };
  const buttons = sizes.map((one) => ({
    label: `${one} of ${names.length}`,
    move: String(one),
    isChosen: one === size,
  }));
  const row = { x: view.width / 2 - 12, y: view.height - 38, width: view.width / 2, height: 30 };
  return [
    witnesses.map((at) =>
      kit.rect(
        { x: left + at * pitch + 4, y: top - 2, width: pitch - 8, height: height + 4 },
        { fill: "paper", stroke: "bright", weight: 2, radius: 16 },
      ),
    ),
    drawLoop("voters", -1),
    drawLoop("asked", 1),
    names.map((_, at) =>
      drawIslander(at, quorums, { x: left + at * pitch + 8, y: top + 4, width: pitch - 16, height: height - 8 }),
    ),
    kit.text({ x: row.x - 10, y: row.y + row.height / 2 }, "Each loop holds", { size: small, align: "end" }),
    kit.moveButtons(buttons, row, { size: small + 1, bold: true }, "Each loop holds"),
  ];
}

function headline({ witnesses }: Quorums): kit.Headline {
  if (witnesses.length === 0)
    return kit.rich`Nobody tells the new leader about tea, so ${kit.red("coffee is chosen too")}.`;
  const who = kit.strong(kit.joinList(witnesses.map((at) => names[at] ?? "")));
  return kit.rich`${who} ${witnesses.length === 1 ? "is" : "are"} in both loops, so the new leader hears of tea, and proposes it.`;
}

const membersOf = (loop: Loop, { starts, size }: Quorums): string =>
  kit.joinList(names.filter((_, at) => isInside(at, starts[loop], size)));

export const majoritiesPicture = kit.definePicture<Settings, Quorums>({
  ignoresSettings: true,
  motion: { change: 180 },
  compute: (_, __, { text: moves }) => quorumsAfter(moves),
  // Every move is optional, so the picture is finished from the start.
  next: () => undefined,
  isUnscripted: true,
  headline,
  draw,
  describe: (quorums) =>
    `${membersOf("voters", quorums)} voted for tea. A new leader asks ${membersOf("asked", quorums)}. ${kit.plainText(headline(quorums))}`,
  table: (quorums) => ({
    columns: ["Server", "Drink"],
    rows: names.map((name, at) => [name, drinkOf(at, quorums) ?? "none"]),
  }),
});
