// Draws Tokyo and its peers on a map centred on the Pacific. Each peer has a card with its average reward, and the
// link to it thickens as Tokyo calls it.
import * as kit from "../chart-kit";
import { alongArc, arc, labelSize } from "./region-map";
import { regionIndex } from "./settings";
import { slowed } from "./simulation";
import { favouriteOf, nextDoor, peers, usualRoundTrip } from "./tokyo";
import { instantOf, linkWeight, milliseconds, score, type Tokyo, type View } from "./tokyo-frame";

const pacific: kit.MapBounds = { west: -20, east: 306, south: -46, north: 66 };

const HUB_RADIUS = 9;

/** The replica next door is in Tokyo's own datacentre, so its link is a ring round Tokyo, as on the other maps. */
const ringRadius = (weight: number): number => HUB_RADIUS + 2 + weight / 2;

/** Returns the point that lies a share of the way round a ring, starting from its south-east. */
function alongRing({ x, y }: kit.Point, radius: number, share: number): kit.Point {
  const angle = 2 * Math.PI * (share + 1 / 8);
  return { x: x + radius * Math.cos(angle), y: y + radius * Math.sin(angle) };
}

/**
 * Where each peer's card lies: `across` in card widths from its peer, and its top as a share of the map's height. The
 * cards are in three rows, so that they stay apart on a narrow map.
 */
const cardPlaces: Readonly<Record<string, { readonly across: number; readonly top: number }>> = {
  Canada: { across: -0.8, top: 0.25 },
  Paris: { across: -0.2, top: 0.25 },
  Seoul: { across: -0.9, top: 0.5 },
  "Next door": { across: 0.27, top: 0.5 },
  Sydney: { across: 0.1, top: 0.8 },
};

function cardBox(name: string, peer: kit.Point, map: kit.Box, view: View): kit.Box {
  const width = kit.isNarrow(view) ? 116 : 140;
  const height = kit.clamp(map.height * 0.19, 36, 50);
  const { across = 0, top = 0 } = cardPlaces[name] ?? {};
  return {
    x: kit.clamp(peer.x + across * width, map.x + 2, map.x + map.width - width - 2),
    y: Math.min(Math.max(map.y + top * map.height, peer.y + 10), map.y + map.height - height - 2),
    width,
    height,
  };
}

/** Returns the point of a box that is nearest to a place outside it. */
const nearestIn = (box: kit.Box, { x, y }: kit.Point): kit.Point => ({
  x: kit.clamp(x, box.x + 4, box.x + box.width - 4),
  y: kit.clamp(y, box.y + 4, box.y + box.height - 4),
});

/** Points at the place on a bar's scale where the latest reward lies. */
function rewardPointer(bar: kit.Box, reward: number): kit.Mark {
  const x = bar.x + bar.width * reward;
  const tip = bar.y + bar.height - 5;
  return kit.polygon(
    [
      { x, y: tip },
      { x: x - 6, y: tip + 10 },
      { x: x + 6, y: tip + 10 },
    ],
    { fill: "bright", stroke: "paper" },
  );
}

/** `controls` draws over each peer's card. */
export function drawTokyoMap(
  tokyo: Tokyo,
  box: kit.Box,
  view: View,
  controls?: (arm: number, card: kit.Box) => kit.Marks,
): kit.Marks {
  const { marks, locate } = kit.worldMap(box, pacific);
  const placeOf = (region: string): kit.Point =>
    locate(kit.cloudRegions[regionIndex(region)] ?? { latitude: 0, longitude: 0 });
  const hub = placeOf("Tokyo");
  const { small, large } = kit.fontSizes(view);
  const { done, call, at } = instantOf(tokyo, view);
  const seen = call && at > 0.4 ? [...done, call] : done;
  const settled = call && at >= 1 ? call : done.at(-1);
  const favourite = settled && favouriteOf(settled);
  const parts = peers.map(({ name, region, hue }, arm) => {
    const isLocal = arm === nextDoor;
    const weight = linkWeight(seen, arm);
    const end = isLocal ? alongRing(hub, ringRadius(weight), 0) : placeOf(region);
    const message = isLocal
      ? alongRing(hub, ringRadius(weight), at / 0.4)
      : alongArc(hub, end, 1 - Math.abs(1 - at / 0.2));
    const current = call?.arm === arm ? call : undefined;
    const latest = seen.findLast((each) => each.arm === arm);
    const isSlow = tokyo.slow?.includes(arm) === true;
    const before = done.at(-1)?.estimates[arm] ?? 0;
    const value = kit.lerp(before, current?.estimates[arm] ?? before, kit.phase(at, 0.7, 1));
    const card = cardBox(name, placeOf(region), box, view);
    const bar = { x: card.x + 6, y: card.y + card.height / 2, width: card.width - 12, height: card.height / 2 - 5 };
    // Only the middle row has room below it.
    const isAbove = cardPlaces[name]?.top !== 0.5;
    const favouriteAt = { x: card.x + card.width / 2, y: isAbove ? card.y - 9 : card.y + card.height + 10 };
    const inBar = { x: bar.x + 5, y: bar.y + bar.height / 2 };
    const titleY = card.y + card.height / 4 + 1;
    const time = isSlow ? slowed(usualRoundTrip(arm)) : latest && usualRoundTrip(arm);
    const timeStyle = { size: labelSize(view), align: "end", bold: isSlow, colour: isSlow ? "red" : "muted" } as const;
    const usual = latest || current ? hue : kit.pale("ink", 0.3);
    const linkStyle = { stroke: isSlow ? "red" : usual, weight } as const;
    return {
      card,
      link: isLocal ? kit.circle(hub, ringRadius(weight), linkStyle) : kit.path(arc(hub, end), linkStyle),
      peer: [
        kit.line(end, nearestIn(card, end), { stroke: "muted", dash: [2, 2] }),
        !isLocal && kit.circle(end, 6, { fill: hue, stroke: "paper", weight: 1.5 }),
        current && at < 0.4 && kit.circle(message, 8, { fill: hue }),
        kit.rect(card, {
          fill: current ? kit.pale(hue, 0.14) : "paper",
          stroke: hue,
          weight: arm === favourite ? 3 : 1,
          radius: 6,
        }),
        kit.text({ x: bar.x, y: titleY }, name, { size: small, bold: true }),
        time !== undefined && kit.text({ x: bar.x + bar.width, y: titleY }, milliseconds(time), timeStyle),
        kit.rect(bar, { fill: kit.pale("ink", 0.08), radius: 3 }),
        value > 0 && kit.rect({ ...bar, width: bar.width * value }, { fill: hue, radius: 3 }),
        current && at > 0.4 && rewardPointer(bar, current.reward),
        value > 0.3 && kit.text(inBar, score(value), { size: labelSize(view), bold: true, colour: "paper" }),
        !latest && kit.text(inBar, "not tried yet", { size: labelSize(view), colour: "muted" }),
        arm === favourite &&
          kit.text(favouriteAt, "favourite", {
            size: small,
            bold: true,
            colour: hue,
            halo: true,
            align: "middle",
          }),
      ],
    };
  });
  const keyAt = { x: box.x + 8, y: box.y + box.height - 12 };
  return [
    marks,
    kit.group(
      parts.map(({ link }) => link),
      { clip: box },
    ),
    parts.map(({ peer }) => peer),
    parts.map(({ card }, arm) => controls?.(arm, card)),
    kit.circle(hub, HUB_RADIUS, { fill: "bright", stroke: "paper", weight: 1.5 }),
    kit.text({ x: hub.x + 2, y: hub.y - 30 }, "Tokyo", { size: large, bold: true, halo: true }),
    kit.text(keyAt, call ? "Bar: average. ▲ This call." : "Bar: average reward.", {
      size: labelSize(view),
      colour: "muted",
      halo: true,
    }),
  ];
}
