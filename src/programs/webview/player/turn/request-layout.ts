// Lays out the row of requests under a turn's picture. A button keeps its place for the whole turn: a new request takes
// the place of one that is no longer possible, or spare room to the right, or else goes in its owner's menu.
import { sum } from "#base/numbers";
import { areLevel } from "#simulator/views/draw/rects";
import { measureText } from "#simulator/views/draw/text-metrics";
import type { Offer, Owner } from "./live-buttons";

interface Slot extends Offer {
  readonly width: number;
}

/** Lengths are in pixels, at a font size of `ROW_FONT_SIZE`. */
export interface RequestGroup {
  readonly key: string;
  readonly name: string;
  /** Zero if the name is not shown, because the group stands under its owner. */
  readonly nameWidth: number;
  readonly left: number;
  /** The width that the slots and the menu's button may use. */
  readonly room: number;
  readonly slots: readonly Slot[];
  readonly menu: readonly Offer[];
}

export const ROW_FONT_SIZE = 13;
export const MENU_WIDTH = 24;
const GAP = 6;
const PADDING = 8;
/** Where there is room, a button is this much wider than it needs to be. */
const SLACK_MAX = 20;

/** The font that is measured is wider than the page's, so a label fits the width of the next smaller size. */
const widthOf = (text: string): number =>
  Math.ceil(measureText(text, { size: ROW_FONT_SIZE - 1, bold: true })) + PADDING;

/** Returns the least width at which a label takes at most two lines. */
function wrappedWidthOf(text: string): number {
  const words = text.split(" ");
  const widthAt = (at: number) => Math.max(widthOf(words.slice(0, at).join(" ")), widthOf(words.slice(at).join(" ")));
  return Math.min(...words.map((_, at) => widthAt(at)));
}

const nameWidthOf = ({ name }: Owner): number => (name === "" ? 0 : widthOf(name) + 4);
const totalOf = (slots: readonly Slot[]): number => sum(slots.map(({ width }) => width));
const naturalSlots = (offers: readonly Offer[]): readonly Slot[] =>
  offers.map((offer) => ({ ...offer, width: widthOf(offer.text) }));

/** Gives a slot to as many offers as fit. If there are few, they may be narrowed alike, and wrap. */
function firstSlots(offers: readonly Offer[], room: number): readonly Slot[] {
  for (let count = offers.length; count > 0; count--) {
    const slots = naturalSlots(offers.slice(0, count));
    const isAll = count === offers.length;
    const spare = room - totalOf(slots) - (isAll ? 0 : MENU_WIDTH);
    if (spare >= 0) return slots.map((slot) => ({ ...slot, width: slot.width + Math.min(spare / count, SLACK_MAX) }));
    const squeezed = slots.map((slot) => ({ ...slot, width: slot.width * (1 + spare / totalOf(slots)) }));
    if (count <= 2 && squeezed.every(({ text, width }) => wrappedWidthOf(text) <= width)) return squeezed;
  }
  return [];
}

/** Divides a width by max-min fairness: small demands are met in full, and the others share the rest equally. */
function fairShares(wanted: readonly number[], width: number): readonly number[] {
  const spare = width - sum(wanted);
  if (spare >= 0) return wanted.map((one) => one + spare / wanted.length);
  const sorted = wanted.toSorted((a, b) => a - b);
  const limit = Math.max(...sorted.map((_, at) => (width - sum(sorted.slice(0, at))) / (sorted.length - at)));
  return wanted.map((one) => Math.min(one, limit));
}

function centredGroup({ key, name, offers }: Owner, start: number, width: number, nameWidth: number): RequestGroup {
  const slots = firstSlots(offers, width - nameWidth);
  const menu = offers.slice(slots.length);
  const margin = (width - nameWidth - totalOf(slots) - (menu.length > 0 ? MENU_WIDTH : 0)) / 2;
  return { key, name, nameWidth, left: start + margin, room: width - nameWidth - margin, slots, menu };
}

/** Owners stand under their columns if they can. Those that the picture has side by side keep that order. */
function firstGroups(listed: readonly Owner[], width: number, scale: number): readonly RequestGroup[] {
  const anchors = listed.flatMap(({ anchor }) => anchor ?? []);
  const isRow = anchors.every((one) => anchors.every((other) => areLevel(one, other)));
  const owners = isRow ? listed.toSorted((a, b) => (a.anchor?.x ?? 0) - (b.anchor?.x ?? 0)) : listed;
  const underColumns = owners.flatMap(({ column, ...owner }) =>
    column ? centredGroup(owner, (column.x - column.width / 2) * scale, column.width * scale, 0) : [],
  );
  if (isRow && underColumns.filter(({ slots }) => slots.length > 0).length === owners.length) return underColumns;
  const wanted = owners.map((owner) => nameWidthOf(owner) + totalOf(naturalSlots(owner.offers)));
  const total = width - GAP * (owners.length - 1);
  // Peers tend to get each other's requests later, so they have equal shares if those are enough.
  const equal = total / owners.length;
  const shares = Math.max(...wanted) + MENU_WIDTH <= equal ? wanted.map(() => equal) : fairShares(wanted, total);
  return owners.map((owner, at) =>
    centredGroup(owner, sum(shares.slice(0, at)) + at * GAP, shares[at] ?? 0, nameWidthOf(owner)),
  );
}

export const verbOf = ({ text }: Pick<Offer, "text">): string | undefined => text.split(" ", 1)[0];

function withOffers(group: RequestGroup, { name, offers }: Pick<Owner, "name" | "offers">): RequestGroup {
  const slots = group.slots.map((slot): Slot => ({ ...slot, move: undefined }));
  const replace = (offer: Offer, suits: (slot: Slot) => boolean): boolean => {
    const at = slots.findIndex((slot) => !slot.move && suits(slot) && wrappedWidthOf(offer.text) <= slot.width);
    const slot = slots[at];
    if (slot) slots[at] = { ...offer, width: slot.width };
    return slot !== undefined;
  };
  const append = (offer: Offer): boolean => {
    const width = Math.min(widthOf(offer.text) + SLACK_MAX, group.room - totalOf(slots));
    const fits = group.menu.length === 0 && widthOf(offer.text) <= width;
    if (fits) slots.push({ ...offer, width });
    return fits;
  };
  // A request that was in the menu stays there, or a second click on a button would make it.
  const isNew = ({ text }: Offer): boolean => !group.menu.some((one) => one.text === text);
  // Every offer gets its turn at a better place before any offer takes a worse one.
  const placements = [
    (offer: Offer) => replace(offer, ({ text }) => text === offer.text),
    (offer: Offer) => isNew(offer) && replace(offer, (slot) => verbOf(slot) === verbOf(offer)),
    (offer: Offer) => isNew(offer) && (append(offer) || replace(offer, () => true)),
  ];
  const unplaced = new Set(offers.filter(({ move }) => move));
  for (const place of placements) for (const offer of unplaced) if (place(offer)) unplaced.delete(offer);
  const menu = [...unplaced];
  // A new menu's button may take its room from the last slot.
  const last = slots.at(-1);
  const shortfall = menu.length > 0 ? totalOf(slots) + MENU_WIDTH - group.room : 0;
  if (last && wrappedWidthOf(last.text) > last.width - shortfall + PADDING / 2) menu.unshift(...slots.splice(-1));
  // The menu's button stays too.
  return {
    ...group,
    name,
    slots,
    menu: menu.length > 0 ? menu : group.menu.map((one) => ({ ...one, move: undefined })),
  };
}

/** `scale` converts the picture's lengths to the row's. Only an owner that is new to the row makes the others move. */
export function layOutRequests(
  owners: readonly Owner[],
  width: number,
  scale: number,
  previous: readonly RequestGroup[] = [],
): readonly RequestGroup[] {
  const hasNewcomer = owners.some(
    ({ key, offers }) => offers.some(({ move }) => move) && !previous.some((group) => group.key === key),
  );
  return hasNewcomer || previous.length === 0
    ? firstGroups(owners, width, scale)
    : previous.map((group) =>
        withOffers(group, owners.find(({ key }) => key === group.key) ?? { ...group, offers: [] }),
      );
}
