// The button that fails a disk or a datacentre in a picture that the reader plays, and restores it.
import * as kit from "../chart-kit";

interface BlockButton {
  readonly name: string;
  readonly hue: kit.Hue;
  readonly isLost: boolean;
  readonly move: string;
}

export function drawBlockButton({ name, hue, isLost, move }: BlockButton, box: kit.Box): kit.Marks {
  const at = (offset: number): kit.Point => ({ x: box.x + box.width / 2, y: box.y + box.height / 2 + offset });
  const colour = isLost ? "red" : hue;
  return [
    kit.rect(box, { fill: kit.pale(colour, 0.12), stroke: colour, weight: 2, radius: 8 }),
    kit.text(at(-9), name, { size: 13, bold: true, colour, align: "middle" }),
    kit.text(at(9), isLost ? "× lost" : "click to fail", {
      size: 13,
      colour: isLost ? "red" : "muted",
      align: "middle",
    }),
    kit.target(`fail ${move}`, box, `${isLost ? "Restore" : "Fail"} ${name}`, move),
  ];
}

/** Returns whether a move that toggles something has left it switched on. */
export const isToggled = (moves: string, move: string): boolean => moves.split(move).length % 2 === 0;
