// A client's face, beside a screen with the cart and the answer to a request.
import { type IllustrationHue, joinList, type Mood, type Pin, roundedRect } from "../lab-kit";
import { cart } from "./cart-art";
import type { Quorum } from "./quorums";
import { panel, sheet, smallWords } from "./shapes";
import { clientAt, faceAt } from "./state";

export const CLIENT = { width: 294, height: 80, faceX: 28 };
export const quorumHues = { write: "blue", read: "orange" } as const;

function askedFor({ start: { request } }: Quorum): string {
  if (request && "item" in request) return `${request.type}s the ${request.item}`;
  return request?.type === "merge" ? "merges the carts" : "opens the cart";
}

function answerTo({ kind, answer, isOpen, items, missed }: Quorum): readonly [string, IllustrationHue, Mood] {
  if (!answer) return isOpen ? ["Waiting", "ink", "calm"] : ["No answer", "ink", "sad"];
  if (kind === "write") return ["Saved", "green", "glad"];
  if (missed.length > 0) return [`No ${missed[0]}!`, "red", "shocked"];
  return [items.length > 2 ? `${items.length} items` : items.join(", ") || "Empty", "ink", "glad"];
}

interface ClientPlace {
  readonly x: number;
  readonly y: number;
  /** Puts the face at the right of the screen. */
  readonly isMirrored: boolean;
  /** A last line for the screen, in the colour of the quorum's band. */
  readonly legend?: string;
}

export function clientSheet(quorum: Quorum, { x, y, isMirrored, legend }: ClientPlace): Pin {
  const { kind, coordinator, answer, items, missed } = quorum;
  const [text, hue, mood] = answerTo(quorum);
  const faceX = isMirrored ? CLIENT.width - CLIENT.faceX : CLIENT.faceX;
  const left = isMirrored ? 0 : 60;
  const words = { x: left + 104, align: "start" } as const;
  const look = { x: left + 52, y: 41, room: 88, missing: missed, gapHue: "red", opacity: answer ? 1 : 0.45 } as const;
  const name = clientAt(coordinator);
  const contents = answer ? ` The cart has ${joinList(items) || "no items"}.` : "";
  return sheet(
    kind === "write" ? "writer" : "reader",
    [x, y, CLIENT.width, CLIENT.height],
    [
      { key: "face", face: faceAt(coordinator), mood, x: faceX, y: 29, size: 50 },
      { key: "name", text: name, x: faceX, y: 68, size: 15, hue: quorumHues[kind] },
      ...panel("screen", roundedRect(left, 2, CLIENT.width - 60, 76, 10), "grey", 0.05),
      ...cart("cart", items, look),
      { key: "request", text: askedFor(quorum), short: "", ...words, y: legend ? 18 : 27, ...smallWords },
      { key: "answer", text, ...words, y: legend ? 41 : 52, size: 19, hue },
      { key: "legend", text: legend ?? "", short: "", ...words, y: 64, size: 14, hue: quorumHues[kind] },
    ],
    `${name} ${askedFor(quorum)} at ${coordinator}: ${text}.${contents}`,
  );
}
