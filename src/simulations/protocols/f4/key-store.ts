// A key store, with the moon's key hanging beside those of the strangers' photos.
import { draw, type IllustrationPart, type Mark, type NodeId } from "../lab-kit";
import type { F4View } from "./read-activity";
import { nameOf } from "./state";

/** A key that lies on its side, about 62 across, around the origin. */
const key =
  "M-31 0a13 13 0 0 1 25-4h37v8h-4v9h-6v-9h-4v6h-6v-6h-17a13 13 0 0 1-25-4zM-25 0a4 4 0 0 0 8 0a4 4 0 0 0-8 0z";
const place = { x: 36, y: 19 };
const moonKey: readonly IllustrationPart[] = [
  { d: key, ...place, colour: "#f2b705" },
  { d: key, ...place, colour: "#8a6500", weight: 1.2 },
];
const emptyHook: IllustrationPart = { d: key, ...place, weight: 1.4, dotted: true };
const otherKeys = [8, 19, 30].map((y): IllustrationPart => ({ d: key, x: 92, y, scale: 0.36 }));

export function holdsMoonKey(id: NodeId, { stateOf }: Pick<F4View, "stateOf">): boolean {
  const store = stateOf(id);
  return store.role === "keys" && "moon" in store.disk.keys;
}

function contentsOf(id: NodeId, view: F4View): readonly [IllustrationPart[], description: string] {
  const store = view.stateOf(id);
  const hasOthers = store.role === "keys" && Object.keys(store.disk.keys).some((blob) => blob !== "moon");
  if (holdsMoonKey(id, view)) return [[...moonKey, ...otherKeys], "holds the moon's key"];
  if (hasOthers) return [[emptyHook, ...otherKeys], "has destroyed the moon's key"];
  const isLost = store.role === "keys" && store.disk.lost;
  return [[{ text: isLost ? "all keys lost" : "no keys", x: 55, y: 19 }], "has no keys"];
}

export function keyStore(id: NodeId, view: F4View): Mark {
  const [parts, description] = contentsOf(id, view);
  const holds = draw.illustration(`${id} keys`, {
    across: 110,
    down: 38,
    parts,
    description: `${nameOf(id)} ${description}.`,
  });
  return draw.server(id, { name: nameOf(id), nameAt: "above", holds });
}
