// Racks with real photos on their disks, above the photo that a user receives. A run that stays in one datacentre shows
// its decoder, and one that needs the others shows their XOR.
import {
  type Board,
  type BoardArrow,
  type BoardMessage,
  type CellMark,
  draw,
  formatCount,
  type Extent,
  joinList,
  type Mark,
  type MarkList,
  type MessageMark,
  type NodeId,
  type Photo,
  type Pin,
  type Stroke,
} from "../lab-kit";
import { holdsMoonKey, keyStore } from "./key-store";
import { nodeSummary } from "./narration";
import { asPixels, asThumbnail } from "./photos";
import { blocksOnRack, rackOf } from "./protocol";
import { currentReadActivity, type DecodeJob, type F4View, failureOf, isHopeless, losesKeys } from "./read-activity";
import { needsOtherCells, noiseIn, numberedFailures, type ReadActivity, survivorsOf } from "./read-activity";
import { type Leg, type ReadPath, readPathOf, watchesOf } from "./read-path";
import { type Cell, type Config, duplicatedBlock, type Message, nameOf, nodeIds, readableBlocks } from "./state";
import { canSupplyPhoto, excessiveCost, routerIn, sizeOf, type Volume, volumesOf } from "./state";
import { recoveredPhoto, type Source, storedBytes, viewedBytes } from "./stored-photos";
import { blocksInReach, cannotSupply, isPhotoLost } from "./supply";

const { board, box, cell, label, pin, plot, server, stroke } = draw;

type Items = MarkList<Pin | Stroke>;

const sites = [
  [nodeIds.a, nodeIds.backoffA],
  [nodeIds.x, nodeIds.backoffX],
  [nodeIds.b, nodeIds.backoffB],
] as const;

export const blockId = (node: NodeId, block: number): string => `${node} block ${block}`;
const blockTint = (volume: Volume, block: number, { settings, rules }: Config): string =>
  block < settings.data || !rules.anyTen ? `volume ${volume}` : "parity";
/** A plain copy bears the number of its original. */
const blockNumber = (block: number, { settings, rules }: Config): string =>
  `${(rules.anyTen ? block : duplicatedBlock(block, settings)) + 1}`;

/** What a click on a block may ask of its cell. */
const blockRequests = (block: number) => [
  ...(["disk", "host", "rack"] as const).map((what) => ({ type: "fail", what, block })),
  { type: "repair", block },
  { type: "return" },
];

const rackId = (node: NodeId, rack: number): string => `${node} rack ${rack}`;
const closeUpId = "stored photo";
const blank: Photo = { of: "sea", state: "empty" };
const gap: Photo = { of: "sea", state: "missing" };

/** Key stores are left out of a story unless one of them stops during it. */
const showsKeyStores = (view: F4View): boolean =>
  view.live ||
  view.whole.steps.some(({ down, paused }) => [...down, ...paused].some((id) => view.stateOf(id).role === "keys"));

/** A counterexample that loses a key is about keys too, although no scenario says so. */
const isAboutKeys = (view: F4View): boolean =>
  view.settings.shows === "keys" || (!view.live && view.peak(losesKeys) > 0);

/** A story about keys shows the ciphertext that the disks really hold. The others show each photo decrypted. */
const visibleBytes = (volume: Volume, block: number, view: F4View): Uint8Array =>
  (isAboutKeys(view) ? storedBytes : viewedBytes)(volume, block, view);

const thumbnail = (id: string, volume: Volume, block: number, view: F4View): CellMark =>
  cell(id, { pixels: asThumbnail(visibleBytes(volume, block, view)), tint: blockTint(volume, block, view) });

/** Lays out a datacentre's racks in rows of `columns` blocks, each one unit square. */
function racks(node: NodeId, state: Cell, columns: number, view: F4View): Items {
  const [volume] = volumesOf(state);
  const isDown = view.down.includes(node);
  const isTall = columns > 7 && columns === view.settings.data + view.settings.parity;
  const numbered = numberedFailures(view);
  return Array.from({ length: view.settings.data + view.settings.parity }, (_, block): Items => {
    const x = block % columns;
    const y = Math.floor(block / columns);
    const rack = rackOf(block, view);
    const held = blocksOnRack(rack, view);
    const failure = failureOf(state, block);
    const click = {
      label: `Rack ${rack} of ${nameOf(node)}${failure ? `, ${failure} failed` : ""}`,
      node,
      requests: blockRequests(block),
    };
    const cabinet = cell(rackId(node, rack), {
      shape: "rack",
      // The same racks have other numbers once each holds two blocks.
      text: isTall && view.switched !== "distinctRacks" ? String(rack) : undefined,
      state: failure === "rack" || isDown ? "wrong" : "final",
      ...(held.length === 1 && { click }),
    });
    const id = blockId(node, block);
    const disk = volume && !failure && !isDown ? thumbnail(id, volume, block, view) : undefined;
    const number = numbered.find((each) => each.node === node && each.block === block)?.number;
    const absent = volume ? ({ text: String(number ?? "×"), state: "empty" } as const) : ({ state: "unused" } as const);
    const bay = { ...(disk ?? cell(id, absent)), ...(held.length > 1 && { click }) };
    return [
      held[0] === block && box(x + 0.04, y + 0.02, Math.min(held.length, columns - x) - 0.08, 0.96, cabinet),
      box(x + 0.11, y + (isTall ? 0.26 : 0.2), 0.78, isTall ? 0.26 : 0.32, bay),
    ];
  }).flat();
}

/** Draws the photo's datacentre with all its racks in one row. */
function wideSite(state: Cell, view: F4View): Mark {
  const { data, parity } = view.settings;
  const bracket = (name: string, from: number, to: number, tint: string): Items => [
    stroke(
      `${name} bracket`,
      [
        [from + 0.1, -0.02],
        [from + 0.1, -0.07],
        [to - 0.1, -0.07],
        [to - 0.1, -0.02],
      ],
      { tint, style: "thin" },
    ),
    pin((from + to) / 2, -0.19, label(`${name} blocks`, `${to - from} ${name}`, { tint, width: 2 })),
  ];
  const size = data + parity;
  const items = [
    ...racks(nodeIds.a, state, size, view),
    ...bracket(isAboutKeys(view) ? "encrypted blocks" : "blocks of photos", 0, data, "volume A"),
    ...(view.rules.anyTen ? bracket("of parity", data, size, "parity") : bracket("copies", data, size, "volume A")),
  ];
  const dead = state.disk.away.filter(({ what }) => what === "rack");
  const lost = dead.flatMap(({ blocks }) => blocks);
  const toll = `${formatCount(dead.length, "dead rack")}, ${formatCount(lost.length, "block")} lost`;
  // Without this warning, the last four racks would seem to hold nothing but parity.
  const layout =
    view.rules.distinctRacks && view.switched !== "distinctRacks" && view.telling === "paper"
      ? "one stripe; others are laid out differently"
      : `${view.rules.distinctRacks ? "one block" : "two blocks"} to a rack`;
  return server(nodeIds.a, {
    name: nameOf(nodeIds.a),
    role: view.resting && view.switched === "distinctRacks" ? `${layout}: ${toll}` : layout,
    nameAt: "above",
    holds: plot("stripe", items, { x: [0, size], y: [-0.28, 1] }),
  });
}

const contents: Readonly<Record<string, string>> = {
  A: "your moon",
  B: "its buddy",
  "A⊕B": "their XOR",
  "A,A⊕B": "moon and XOR",
  "B,A⊕B": "buddy and XOR",
  "": "nothing",
};

/** Draws one of three datacentres side by side. */
function narrowSite(node: NodeId, state: Cell, view: F4View): Mark {
  const columns = Math.ceil((view.settings.data + view.settings.parity) / 2);
  const volumes = volumesOf(state);
  const caption = label(`${node} volumes`, contents[volumes.join()] ?? "", {
    tint: volumes[0] && `volume ${volumes[0]}`,
  });
  const failures = numberedFailures(view).filter((each) => each.node === node);
  const names = `${failures.length > 1 ? "failures" : "failure"} ${joinList(failures.map(({ number }) => `${number}`))}`;
  const heading = failures.length === 0 ? caption : label(`${node} failures`, names, { tone: "strong" });
  const items = [pin(columns / 2, -0.2, heading), ...racks(node, state, columns, view)];
  const holds = plot(`${node} stripe`, items, { x: [0, columns], y: [-0.32, 2] });
  return server(node, { name: nameOf(node), nameAt: "above", holds });
}

/** Returns the blocks from which a node has sent a volume's first block. */
function sourceOf(volume: Volume, { decodes, sources }: ReadActivity): Source | undefined {
  const sender = sources.get(volume);
  return sender === undefined ? undefined : { volume, blocks: decodes.get(sender)?.blocks ?? [0] };
}

interface Outcome {
  readonly notice: Omit<MessageMark, "kind" | "id">;
  readonly photo?: Photo;
}

/** Returns what the user's latest request has brought. */
function outcomeOf(activity: ReadActivity, view: F4View): Outcome {
  const router = routerIn(view);
  const last = router?.disk.last;
  const lost = { notice: { text: "No photo", sign: "failure", wrong: true, mood: "sad" }, photo: gap } as const;
  const isBeyondRecovery = !view.live && (isPhotoLost(view, blocksInReach) || noiseIn(view) === "every photo");
  const stuck = { notice: { text: "No reply", sign: "waiting", wrong: true, mood: "sad" }, photo: gap } as const;
  if (router?.memory)
    return isBeyondRecovery ? stuck : { notice: { text: "Loading…", short: "Wait", sign: "waiting" } };
  if (router?.disk.deleting) return { notice: { text: "Deleting…", short: "Wait", sign: "waiting" } };
  const isDeleted = router?.disk.deleted.includes("moon") === true;
  const operands = [sourceOf("A⊕B", activity), sourceOf("B", activity)].filter((one) => one !== undefined);
  const direct = sourceOf("A", activity);
  if (typeof last?.text === "string" && direct) {
    const of = recoveredPhoto("A", activity.sources.get("A") === nodeIds.geo ? operands : [direct], view);
    const cost = excessiveCost(last);
    if (cost !== undefined && !isDeleted)
      return { notice: { text: `Took ${cost}`, wrong: true, mood: "sad" }, photo: { of } };
    return isDeleted
      ? { notice: { text: "Deleted, yet here", wrong: true, mood: "shocked" }, photo: { of, state: "wrong" } }
      : { notice: { text: "Here it is", sign: "success", mood: "glad" }, photo: { of } };
  }
  if (isDeleted) return { notice: { text: "Deleted", sign: "success", mood: "glad" } };
  if (!last) return { notice: { text: "Has not asked yet" } };
  return last.text === null ? lost : { notice: { text: "Saw it earlier" } };
}

/** Draws the photo that the user has received, or the empty screen where it would appear. */
const screen = ({ photo }: Outcome): Mark => draw.photo("photo", photo ?? blank);

function user({ notice }: Outcome, view: F4View): Mark {
  const requests = [{ type: "read", blob: "moon" }];
  const click = { label: "User's screen", prompt: "Read", node: nodeIds.router, requests };
  // The paper's telling calls this node the router, which is no person.
  const face = view.telling === "paper" ? undefined : "long hair";
  return draw.message(nodeIds.router, { name: "User", face, ...notice, ...(view.live && { click }) });
}

/** Magnifies the photo on the first rack's disk. */
function closeUp(state: Cell, view: F4View): Items {
  const isGone = failureOf(state, 0) !== undefined;
  const photo = isGone ? gap : { of: asPixels(viewedBytes("A", 0, view), "the moon") };
  const loss = isPhotoLost(view, blocksInReach) ? "It cannot be rebuilt" : "Its disk is dead";
  const caption = label("photo place", isGone ? loss : "On disk, in rack 1", { tone: isGone ? "bad" : "strong" });
  return [pin(17, 62, caption), box(0, 66, 34, 34, draw.photo(closeUpId, photo))];
}

/** Draws the hot store, which serves the photo until its volume has moved to f4. */
function haystack(view: F4View): Mark {
  const holds = draw.photo(closeUpId, { of: asPixels(viewedBytes("A", 0, view), "the moon") });
  const role = nodeSummary(view.stateOf(nodeIds.haystack)).status;
  return server(nodeIds.haystack, { role, nameAt: "above", holds });
}

/** Draws a decoder with a slot for each block that it needs. With too few survivors, it shows those. */
function decoder(id: NodeId, job: DecodeJob | undefined, view: F4View, rows = 2): Mark {
  const needs = view.settings.data;
  const survivors = job && job.outcome !== "failed" && !isHopeless(view) ? undefined : survivorsOf(view, view);
  const blocks = survivors ?? job?.blocks ?? [];
  const columns = Math.ceil(needs / rows);
  const slots = Array.from({ length: needs }, (_, at) => {
    const block = blocks[at];
    const slot = `${id} blocks ${at}`;
    const absent = cell(slot, survivors ? { text: "?", state: "wrong" } : { state: "empty" });
    const mark =
      block === undefined ? absent : { ...thumbnail(slot, "A", block, view), badge: blockNumber(block, view) };
    return box((at % columns) + 0.06, Math.floor(at / columns) + 0.12, 0.88, 0.76, mark);
  });
  const count = `${survivors ? "only" : "has"} ${Math.min(blocks.length, needs)} of ${needs}`;
  const showsSize = job?.outcome === "decoded" && (view.telling === "paper" || !view.rules.onlyTheBytes);
  const holdings = showsSize ? `has ${blocks.length} × ${sizeOf(job.length)}` : count;
  return server(id, {
    name: id === nodeIds.rebuilder ? "Rebuilder" : "Decoder",
    role: view.rules.anyTen ? holdings : "no copy of block 1",
    nameAt: "above",
    holds: plot(`${id} blocks`, slots, { x: [0, columns], y: [0, rows] }),
  });
}

interface Layout {
  readonly items: Items;
  readonly arrows: MarkList<BoardArrow>;
  /** The nodes that the items stand for. */
  readonly shown: readonly NodeId[];
}

const resultArrow = (volume: Volume, from: string, to: string): BoardArrow => ({
  id: `result ${volume}`,
  from,
  to,
  tint: `volume ${volume}`,
  weight: "thick",
});

/** Shows the block that the rebuilder has computed, in the user's place. */
function rebuiltBlock(job: DecodeJob | undefined, view: F4View): Items {
  const caption = (text: string): Pin => pin(81, 58, label("rebuilt place", text, { tone: "strong", width: 2 }));
  if (job?.outcome !== "decoded") return [caption("Block 1 is lost"), box(64, 66, 36, 34, draw.photo("photo", gap))];
  // The other prints stand for the thousands of photos that share the moon's block.
  const others = (["tree", "sea", "hills"] as const).map((of, nth) =>
    box(73 - 3 * nth, 62 + 4 * nth, 27, 26, draw.photo(`neighbour ${nth}`, { of })),
  );
  const moon = draw.photo("photo", { of: recoveredPhoto("A", [job], view) });
  return [caption("All of block 1, rebuilt"), ...others, box(64, 74, 27, 26, moon)];
}

const fetchArrow = (worker: NodeId, block: number, view: F4View): BoardArrow => ({
  id: `${worker} reads ${block}`,
  from: rackId(nodeIds.a, rackOf(block, view)),
  to: worker,
  tint: blockTint("A", block, view),
  route: "flow",
  weight: "thin",
  headless: true,
});

/** Returns what the decoder or the rebuilder is doing about the photo's block, with arrows from the racks it reads. */
function decoding(state: Cell, activity: ReadActivity, view: F4View) {
  // A story about a rebuild shows its result in the user's place. In a turn, the user stays.
  const isRebuild = view.settings.repair && !view.live;
  const isOnlyRebuilding = activity.decodes.has(nodeIds.rebuilder) && !activity.decodes.has(nodeIds.backoffA);
  const worker = isRebuild || isOnlyRebuilding ? nodeIds.rebuilder : nodeIds.backoffA;
  const job = activity.decodes.get(worker);
  const isDecoding =
    isRebuild || job !== undefined || (failureOf(state, 0) !== undefined && survivorsOf(view, view) !== undefined);
  const blocks = job && job.outcome !== "failed" && !isHopeless(view) ? job.blocks : [];
  const reads = blocks.map((block) => fetchArrow(worker, block, view));
  return { isRebuild, isDecoding, worker, job, reads };
}

function oneSite(state: Cell, activity: ReadActivity, view: F4View): Layout {
  const { isRebuild, isDecoding, worker, job, reads } = decoding(state, activity, view);
  const hot = view.states[nodeIds.haystack];
  const isHot = hot?.role === "haystack" && hot.disk.awaited > 0 && !isDecoding;
  const stored = isHot ? [box(0, 56, 44, 43.5, haystack(view))] : closeUp(state, view);
  const outcome = outcomeOf(activity, view);
  const hasResult = isRebuild ? job?.outcome === "decoded" : outcome.photo !== undefined && outcome.photo !== gap;
  return {
    items: [
      box(0, 0.5, 100, 46, wideSite(state, view)),
      ...(isDecoding ? [box(0, 58, 57, 41.5, decoder(worker, job, view))] : stored),
      ...(isRebuild
        ? rebuiltBlock(job, view)
        : [box(63, 52, 37, 12, user(outcome, view)), box(64, 66, 36, 34, screen(outcome))]),
    ],
    arrows: [
      ...reads,
      !isDecoding &&
        !isHot && { id: "close-up", from: rackId(nodeIds.a, 1), to: "photo place", state: "pending", route: "flow" },
      hasResult && resultArrow("A", isDecoding ? worker : closeUpId, "photo"),
    ],
    shown: [
      nodeIds.a,
      ...(isHot ? [nodeIds.haystack] : []),
      ...(isDecoding ? [worker] : []),
      ...(isRebuild ? [] : [nodeIds.router]),
    ],
  };
}

/** Draws one step of a read as an arrow, with its name on it and its value at `valueAt`. */
function leg(name: keyof ReadPath, { state, text }: Leg, ends: readonly [Extent, Extent], valueAt: Extent): Items {
  const [[x0, y0], [x1, y1]] = ends;
  const style = ({ idle: "faint", asked: "dashed", answered: "thick", failed: "wrong" } as const)[state];
  const look = ({ idle: "empty", asked: "pending", answered: "final", failed: "wrong" } as const)[state];
  const tint = state === "idle" ? undefined : "volume A";
  const tag = cell(name, { text: name, size: "small", shape: "pill", state: look, tint });
  return [
    stroke(`${name} arrow`, ends, { style, tint, arrow: true }),
    box((x0 + x1) / 2 - 4.8, (y0 + y1) / 2 - 3, 9.6, 6, tag),
    pin(...valueAt, label(`${name} value`, text, { tone: state === "failed" ? "bad" : "strong" })),
  ];
}

/** Draws the paper's Figure 8 upside down, so that the racks stay where the other pictures have them. */
function readPathBoard(state: Cell, activity: ReadActivity, view: F4View): Board<Message> {
  const path = readPathOf(activity, view);
  const { job, reads } = decoding(state, activity, view);
  const asked = path.R5.state === "idle" ? [] : readableBlocks(state, "A");
  const requests = asked
    .filter((block) => !job?.blocks.includes(block))
    .map((block): BoardArrow => ({ ...fetchArrow(nodeIds.backoffA, block, view), state: "pending" }));
  const part = (id: string, text: string, detail: string): Mark => cell(id, { text, detail, state: "context" });
  const upTo = (x: number, y: number): readonly [Extent, Extent] => [
    [x, 86],
    [x, y],
  ];
  const toKeys = [
    [64, 94],
    [80, 94],
  ] as const;
  const items: Items = [
    box(0, 0.5, 100, 38, wideSite(state, view)),
    box(13, 55, 23, 14, part("index", "Index API", "in memory")),
    box(39, 49, 61, 20, decoder(nodeIds.backoffA, job, view, 1)),
    box(0, 86, 47, 14, part(nodeIds.router, "Router tier", "decrypts the photo")),
    box(48, 85, 16, 15, screen(outcomeOf(activity, view))),
    box(80, 86, 20, 14, part("key store", "Key store", "outside f4")),
    ...leg("R1", path.R1, upTo(19, 69), [31.5, 77.5]),
    ...leg("R2", path.R2, upTo(5.5, 38.5), [14.5, 49.5]),
    ...leg("R4", path.R4, upTo(45, 69), [58, 77.5]),
    ...leg("KF1", path.KF1, toKeys, [72, 87.5]),
    path.R2.state === "answered" && pin(23, 42.5, label("R3", "R3: one disk read", { tone: "strong", width: 2 })),
    path.R5.state !== "idle" && pin(82, 72.5, label("R5", `R5: ${path.R5.text}`, { tone: "strong", width: 2 })),
  ];
  const shown: readonly NodeId[] = [nodeIds.a, nodeIds.backoffA, nodeIds.router];
  const steps = Object.entries(path).flatMap(([name, { text }]) => (text === "" ? [] : `${name}: ${text}.`));
  return board(plot("story", items, { x: [0, 100], y: [0, 100], width: 560, height: 450 }), {
    arrows: [...reads, ...requests],
    omits: Object.keys(view.states).filter((id) => !shown.includes(id)),
    message: () => ({ hidden: true }),
    watches: watchesOf(path),
    description: steps.join(" ") || "No read has started.",
  });
}

/** Follows the photo from its disk, through the key stores, to what can still be made of its bytes. */
function keysAndPhoto(state: Cell, activity: ReadActivity, view: F4View): Layout {
  const hasKey = noiseIn(view) === undefined;
  const ciphertext = { of: asPixels(storedBytes("A", 0, view), "noise") };
  const plaintext = { of: asPixels(viewedBytes("A", 0, view), "the moon") };
  const pitch = 41 / view.nodes.length;
  const stores = view.nodes.map((id, at) => box(35.5, 46.5 + at * pitch, 29, pitch - 1.5, keyStore(id, view)));
  const keeper = view.nodes.find((id) => holdsMoonKey(id, view));
  const { notice, photo } = outcomeOf(activity, view);
  // A deleted photo is shown only after it has been read.
  const isDeleted = routerIn(view)?.disk.deleted.includes("moon") === true;
  const readable: Photo = isDeleted
    ? { ...plaintext, state: photo?.state === "wrong" ? "wrong" : "unknown" }
    : plaintext;
  const result = hasKey ? readable : ciphertext;
  const { worker, job, reads } = decoding(state, activity, view);
  const isGone = failureOf(state, 0) !== undefined;
  const hasBytes = job ? job.outcome === "decoded" : !isGone;
  const source = job
    ? [box(0, 50, 32, 36, decoder(worker, job, view))]
    : [
        pin(15, 50, label("photo place", "On disk, in rack 1", { tone: "strong" })),
        box(0, 53, 30, 31, draw.photo(closeUpId, isGone ? gap : ciphertext)),
      ];
  const decryption =
    keeper === undefined || !hasBytes
      ? []
      : [resultArrow("A", job ? worker : closeUpId, keeper), { ...resultArrow("A", keeper, "photo"), id: "decrypted" }];
  return {
    items: [
      box(0, 0.5, 100, 42, wideSite(state, view)),
      ...source,
      ...stores,
      pin(85, 50, label("result place", hasKey ? "With its key" : "Without its key", { tone: "strong" })),
      box(70, 53, 30, 31, draw.photo("photo", hasBytes ? result : blank)),
      box(52, 88, 48, 12, user({ notice }, view)),
    ],
    arrows: [...reads, ...decryption],
    shown: [nodeIds.a, ...(job ? [worker] : []), ...view.nodes, nodeIds.router],
  };
}

/** Lists the decoders that must rebuild an operand of the XOR, while a read waits and the photo's cell is down. */
const neededDecoders = (view: F4View) =>
  (
    [
      [nodeIds.x, nodeIds.backoffX, "A⊕B"],
      [nodeIds.b, nodeIds.backoffB, "B"],
    ] as const
  ).flatMap(([site, id, volume]) => {
    const state = view.stateOf(site);
    const isLost = state.role === "cell" && volume in state.disk.volumes && !readableBlocks(state, volume).includes(0);
    return isLost && !view.down.includes(site) && view.down.includes(nodeIds.a) && routerIn(view)?.memory
      ? [{ id, volume }]
      : [];
  });

const smallDecoder = (id: NodeId, job: DecodeJob | undefined, view: F4View): Mark =>
  cell(id, {
    size: "small",
    width: 2,
    text: job
      ? `has ${job.blocks.length} of ${view.settings.data}`
      : neededDecoders(view).some((one) => one.id === id)
        ? `needs ${view.settings.data} disks`
        : nameOf(id),
    tint: job && `volume ${job.volume}`,
    state: job ? ({ pending: "pending", decoded: "final", failed: "wrong" } as const)[job.outcome] : "empty",
  });

function operand(volume: Volume, activity: ReadActivity, view: F4View): Mark {
  const id = `operand ${volume}`;
  const source = sourceOf(volume, activity);
  if (source) return draw.photo(id, { of: recoveredPhoto(volume, [source], view) });
  if (cannotSupply(view, volume, blocksInReach)) return draw.photo(id, gap);
  // Once the read is hopeless, the operand that survives shows that it says nothing of the photo by itself.
  const isOrphaned = !view.live && isPhotoLost(view, blocksInReach);
  const blocks = blocksInReach(view, volume).slice(0, view.settings.data);
  return draw.photo(id, isOrphaned ? { of: recoveredPhoto(volume, [{ volume, blocks }], view) } : blank);
}

/** Draws a key store, the rebuilder or Haystack in little room. */
function chip(id: NodeId, { decodes }: ReadActivity, view: F4View): Mark {
  if (id === nodeIds.rebuilder) return smallDecoder(id, decodes.get(id), view);
  const look = { text: nameOf(id), short: id, size: "small" } as const;
  if (id === nodeIds.haystack) return cell(id, { ...look, state: "context" });
  return cell(id, { ...look, icon: "key", state: holdsMoonKey(id, view) ? "context" : "discarded" });
}

/** Lays out chips in a row, from a corner to the right edge. */
function chips(ids: readonly NodeId[], [left, top]: Extent, activity: ReadActivity, view: F4View): Items {
  const pitch = (100 - left) / Math.max(ids.length, 2);
  return ids.map((id, at) => box(left + at * pitch, top, pitch - 3, 7, chip(id, activity, view)));
}

function threeSites(activity: ReadActivity, view: F4View): Layout {
  const busy = sites.filter(([, backoff]) => activity.decodes.has(backoff));
  const columns = sites.flatMap(([id, backoff], at): Items => {
    const state = view.stateOf(id);
    const job = activity.decodes.get(backoff);
    return [
      state.role === "cell" && box(34 * at, 2, 32, 42, narrowSite(id, state, view)),
      job && box(34 * at + 4, 46, 24, 6.5, smallDecoder(backoff, job, view)),
    ];
  });
  const outcome = outcomeOf(activity, view);
  const stores = showsKeyStores(view) || isAboutKeys(view) ? view.nodes : [];
  const others = [...stores, ...[nodeIds.rebuilder, nodeIds.haystack].filter((id) => id in view.states)];
  const arrows = [...activity.sources].map(([volume, from]) => {
    const to = volume === "A" ? "photo" : `operand ${volume}`;
    return from !== nodeIds.geo && resultArrow(volume, from, to);
  });
  return {
    items: [
      ...columns,
      box(0, 59, 28, 28, screen(outcome)),
      activity.isCombined && pin(31.5, 73, draw.sign("result", { sign: "agrees", width: 22, height: 22 })),
      box(35, 59, 27, 28, operand("A⊕B", activity, view)),
      box(62.6, 69.5, 9.8, 7, cell(nodeIds.geo, { text: "XOR", state: "context", shape: "pill" })),
      box(73, 59, 27, 28, operand("B", activity, view)),
      box(0, 88, 38, 12, user(outcome, view)),
      ...chips(others, [41, 91], activity, view),
    ],
    arrows,
    shown: [...sites.map(([id]) => id), ...busy.map(([, backoff]) => backoff), nodeIds.geo, nodeIds.router, ...others],
  };
}

const isDecoder = (node: NodeId): boolean => node === nodeIds.rebuilder || sites.some(([, id]) => id === node);

/** Returns the mark from which a node sends a BLOB's bytes. */
const outletOf = (node: NodeId): string => (sites.some(([id]) => id === node) ? blockId(node, 0) : node);

function routeOf(
  message: Message,
  from: NodeId,
  to: NodeId,
  { decodes }: ReadActivity,
  isWide: boolean,
): BoardMessage | undefined {
  if (message.type === "Key" || message.type === "KeyIs") return { quiet: true };
  if (message.type === "Read" && isDecoder(from))
    return isWide
      ? { from: `${from} blocks`, to: blockId(to, message.range.block), route: "flow", quiet: true }
      : { quiet: true };
  if (message.type !== "Bytes" && message.type !== "Decoded") return undefined;
  if (to === nodeIds.router) return { from: outletOf(from), to: "photo", route: "around" };
  if (to === nodeIds.geo) return { from: outletOf(from), to: `operand ${message.volume}`, route: "around" };
  if (message.type === "Decoded") return { to: blockId(to, message.block), route: "around" };
  const place = decodes.get(to)?.blocks.filter((block) => block < message.block).length ?? 0;
  if (!isWide) return { quiet: true };
  return { from: blockId(from, message.block), to: `${to} blocks ${place}`, route: "flow", quiet: true };
}

/** A turn shows the other datacentres as soon as the photo's own could not serve a read. */
function staysLocal(view: F4View): boolean {
  const state = view.stateOf(nodeIds.a);
  if (!view.settings.fallback) return true;
  if (view.settings.shows === "datacentres" || view.peak(needsOtherCells) > 0) return false;
  if (!view.live || state.role !== "cell" || !("A" in state.disk.volumes)) return true;
  return canSupplyPhoto(readableBlocks(state, "A"), view);
}

/** The paper's telling follows Figure 8 in a story that is only about a read, and that the cell can serve. */
const showsReadPath = (view: F4View): boolean =>
  view.telling === "paper" &&
  !view.live &&
  view.settings.fallback &&
  !view.settings.repair &&
  view.settings.coming === 0 &&
  view.rules.anyTen &&
  view.rules.distinctRacks &&
  !isAboutKeys(view);

export function picture(states: F4View["states"], view: F4View): Board<Message> {
  const state = view.stateOf(nodeIds.a);
  const activity = currentReadActivity(view);
  const isLocal = staysLocal(view);
  if (isLocal && state.role === "cell" && showsReadPath(view)) return readPathBoard(state, activity, view);
  const localLayout = isAboutKeys(view) ? keysAndPhoto : oneSite;
  const { items, arrows, shown } =
    isLocal && state.role === "cell" ? localLayout(state, activity, view) : threeSites(activity, view);
  const stores = isLocal && showsKeyStores(view) && !isAboutKeys(view) && view.settings.fallback ? view.nodes : [];
  const all = [...items, ...chips(stores, [0, 104], activity, view)];
  return board(plot("story", all, { x: [0, 100], y: [0, stores.length > 0 ? 111 : 100], width: 560, height: 450 }), {
    arrows,
    omits: Object.keys(states).filter((id) => !shown.includes(id) && !stores.includes(id)),
    message: (message, from, to) => {
      // The key stores stand between the user and the disks, so a read would be drawn across them.
      const isRead = message.type === "Bytes" || (from === nodeIds.router && to === nodeIds.a);
      if (isLocal && !view.live && isAboutKeys(view) && isRead) return { hidden: true };
      // Beside the paper, a decoder's count stands for its reads, whose arrows and labels would cover it.
      const isFetch = (message.type === "Read" && isDecoder(from)) || (message.type === "Bytes" && isDecoder(to));
      if (isFetch && !view.live && view.telling === "paper") return { hidden: true };
      // The = sign stands for the XOR node's result.
      if (from === nodeIds.geo && to === nodeIds.router && activity.isCombined) return { hidden: true };
      const route = routeOf(message, from, to, activity, isLocal);
      return route?.to === "photo" && from === nodeIds.a && isLocal ? { from: closeUpId, to: "photo" } : route;
    },
    description: shown
      .filter((id) => id !== nodeIds.router)
      .map(
        (id) => `${nameOf(id)}: ${view.down.includes(id) ? "down" : nodeSummary(view.stateOf(id)).status || "idle"}.`,
      )
      .join(" "),
  });
}
