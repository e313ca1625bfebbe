// Draws the Tokyo that the reader steers: a map whose cards are buttons, above the latest calls.
import * as kit from "../chart-kit";
import { peers, plainNameOf } from "./tokyo";
import { instantOf, score, type View } from "./tokyo-frame";
import { drawTokyoMap } from "./tokyo-map";
import { callMove, linkMove, memoryMove, type SteeredTokyo } from "./tokyo-steering";
import { callColumn } from "./tokyo-view";

export interface LessonPicture extends SteeredTokyo {
  /** The kinds of move for which the picture has buttons. */
  readonly offers: readonly ("call" | "link" | "memory")[];
}

const SNAIL_RADIUS = 12;
const LABEL = { size: 13 } as const;
/** The history has room for at least and at most this many calls. */
const SLOTS = { min: 10, max: 100 };

function drawSnail(centre: kit.Point, isSlow: boolean, isPointed: boolean): kit.Marks {
  const resting = isPointed ? "red" : "muted";
  const style = { ...centre, stroke: isSlow ? "paper" : resting, weight: 1.4 } as const;
  return [
    kit.circle(centre, SNAIL_RADIUS, { fill: isSlow ? "red" : "paper", stroke: isSlow ? "red" : resting }),
    kit.path(
      "M-8 5H3Q6 5 6 1V-2L4.5 -5.5M6 -2L8 -5M-2 5A4.8 4.8 0 1 1 2.6 0A3 3 0 0 1 -3.4 1A1.5 1.5 0 0 1 -1 -0.6",
      style,
    ),
  ];
}

function cardControls({ offers, slow }: LessonPicture, arm: number, card: kit.Box, view: View): kit.Marks {
  const isSlow = slow.includes(arm);
  const side = 2 * SNAIL_RADIUS;
  const snail = {
    x: Math.min(card.x + card.width - 12, view.width - side - 1),
    y: card.y + card.height - 13,
    width: side,
    height: side,
  };
  const name = plainNameOf(arm);
  return [
    offers.includes("call") && [
      view.pointed === callMove(arm) && kit.rect(card, { fill: peers[arm]?.hue, opacity: 0.2, radius: 6 }),
      kit.target(callMove(arm), card, `Call ${name}`, callMove(arm)),
    ],
    offers.includes("link") && [
      drawSnail({ x: snail.x + SNAIL_RADIUS, y: snail.y + SNAIL_RADIUS }, isSlow, view.pointed === linkMove(arm)),
      kit.target(linkMove(arm), snail, `${isSlow ? "Repair" : "Slow"} the link to ${name}`, linkMove(arm)),
    ],
  ];
}

function drawMemorySwitch(isOn: boolean, right: number, y: number): kit.Marks {
  const label = "Old rewards fade";
  const width = kit.measureText(label, LABEL) + 36;
  const x = right - width;
  return [
    kit.rect({ x, y: y - 8, width: 28, height: 16 }, { fill: isOn ? "blue" : kit.pale("ink", 0.35), radius: 8 }),
    kit.circle({ x: x + (isOn ? 20 : 8), y }, 6, { fill: "paper" }),
    kit.text({ x: x + 34, y }, label, LABEL),
    kit.target(memoryMove, { x, y: y - 12, width, height: 24 }, `${label}: switch ${isOn ? "off" : "on"}`, memoryMove),
  ];
}

function drawCalls(tokyo: LessonPicture, box: kit.Box, view: View): kit.Marks {
  const { done, call, at } = instantOf(tokyo, view);
  const calls = call && at > 0.4 ? [...done, call] : done;
  const slots = kit.clamp(calls.length, SLOTS.min, SLOTS.max);
  const first = Math.max(calls.length - slots, 0);
  const pitch = box.width / slots;
  const top = box.y + 28;
  const base = box.y + box.height - 24;
  const slotAt = (index: number): kit.Box => ({
    x: box.x + (index + 0.14) * pitch,
    y: top,
    width: 0.72 * pitch,
    height: base - top,
  });
  const shown = calls.slice(first).map((one, index) => {
    const plan = tokyo.plans[first + index];
    return { one, slot: slotAt(index), isOwn: plan?.arm !== undefined, isSlow: plan?.slow.includes(one.arm) };
  });
  const key = kit.rich`${shown.some(({ isOwn }) => isOwn) ? "● Your call.  " : ""}${shown.some(({ one }) => one.isRandom) ? "Hollow: random.  " : ""}${shown.some(({ isSlow }) => isSlow) ? kit.red("Red: slow link.") : ""}`;
  return [
    kit.text({ x: box.x, y: box.y + 12 }, "The reward of each call", { ...LABEL, bold: true }),
    tokyo.offers.includes("memory") && drawMemorySwitch(tokyo.step !== undefined, box.x + box.width, box.y + 12),
    Array.from({ length: slots }, (_, index) => kit.rect(slotAt(index), { fill: kit.pale("ink", 0.05) })),
    shown.map(({ one, slot, isOwn, isSlow }) => {
      const x = slot.x + slot.width / 2;
      return [
        isSlow && [kit.rect(slot, { fill: kit.pale("red", 0.16) }), kit.rect({ ...slot, height: 4 }, { fill: "red" })],
        callColumn(one, slot),
        isOwn && kit.circle({ x, y: base + 5 }, Math.min(3, pitch / 2.4), { fill: "ink" }),
        slot.width > 28 &&
          one.reward * slot.height > 18 &&
          kit.text({ x, y: base - 10 }, score(one.reward), {
            ...LABEL,
            bold: true,
            align: "middle",
            colour: one.isRandom ? "ink" : "paper",
          }),
      ];
    }),
    kit.text({ x: box.x, y: base + 16 }, key, { ...LABEL, colour: "muted" }),
  ];
}

export function drawSteeredTokyo(tokyo: LessonPicture, view: View): kit.Marks {
  const { width, height } = view;
  const map = { x: 0, y: 0, width, height: Math.min(height * 0.68, Math.max(width * 0.6, 218)) };
  const history = { x: 0, y: map.height + 6, width, height: Math.min(height - map.height - 6, 220) };
  return [
    drawTokyoMap(tokyo, map, view, (arm, card) => cardControls(tokyo, arm, card, view)),
    tokyo.offers.includes("link") &&
      kit.text({ x: 8, y: map.height - 28 }, "Snail: click to slow a link.", { ...LABEL, colour: "muted", halo: true }),
    drawCalls(tokyo, history, view),
  ];
}
