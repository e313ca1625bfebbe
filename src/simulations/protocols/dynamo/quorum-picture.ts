// The preference list in a row, with a cart at each node. The writer's band reaches down round the nodes that
// acknowledged, and the reader's band reaches up round those that answered.
import { type Board, type BoardGrip, clamp, draw, type NodeId, type Pin, roundedRect, type View } from "../lab-kit";
import { cart } from "./cart-art";
import { CLIENT, clientSheet, quorumHues } from "./client-art";
import { countText, describeHolding, type Holding, holdingOf, latestQuorum, type Quorum } from "./quorums";
import { canvas, type Corner, outline, panel, type Parts, sheet, smallWords, WIDTH } from "./shapes";
import { type DynamoTypes, type Message, preferenceList, replicasOf } from "./state";

const HEIGHT = 432;
const CARD = { top: 142, bottom: 290, height: 148 };
/** A band has a spine between `edge` and `neck`, from which a tooth reaches round each member as far as `tip`. */
const sides = {
  write: { setting: "writeNodes", margin: 5, edge: CARD.top - 48, neck: CARD.top - 14, tip: CARD.bottom + 5, out: -1 },
  read: {
    setting: "readNodes",
    margin: 10,
    edge: CARD.bottom + 48,
    neck: CARD.bottom + 14,
    tip: CARD.top - 10,
    out: 1,
  },
} as const;

interface Row {
  readonly nodes: readonly NodeId[];
  readonly cardWidth: number;
  xOf(node: NodeId): number;
}

/** A picture of only the replicas widens to the whole preference list if the run could need a stand-in. */
function rowOf(view: View<DynamoTypes>): Row {
  const replicas = replicasOf(view);
  const isWide =
    view.settings.shows === "row" ||
    view.whole.steps.some(({ kind, node }) => kind === "crash" || (node && !replicas.includes(node)));
  const nodes = isWide ? preferenceList(view) : replicas;
  const pitch = (WIDTH - 4) / nodes.length;
  return { nodes, cardWidth: pitch - (isWide ? 22 : 40), xOf: (node) => 2 + (nodes.indexOf(node) + 0.5) * pitch };
}

function card(node: NodeId, holding: Holding, isShared: boolean, { xOf, cardWidth: width }: Row): Pin {
  const { role, carts, lacks, note } = holding;
  const [items] = carts;
  const look = { x: width / 2, y: 80, room: width - 8, scaleMax: 1.1, missing: lacks, opacity: items ? 1 : 0.4 };
  const text = isShared ? "in both" : note;
  const short = text.replace(/^hint: |here | write$/, "");
  const noteLook = isShared ? ({ size: 15, hue: "green" } as const) : smallWords;
  return sheet(
    node,
    [xOf(node) - width / 2, CARD.top, width, CARD.height],
    [
      ...panel("card", roundedRect(0, 0, width, CARD.height, 10), "grey", role ? 0 : 0.06),
      { key: "name", text: node, x: 17, y: 24, size: 19, hue: role ? "ink" : "muted" },
      { key: "role", text: width > 90 ? (role ?? "") : "", short: "", x: 29, y: 25, ...smallWords, align: "start" },
      ...(role ? cart("cart", items ?? [], look) : []),
      { key: "note", text, short, x: width / 2, y: 134, ...noteLook },
    ],
    describeHolding(node, holding),
  );
}

function bandPath(kind: Quorum["kind"], members: readonly NodeId[], { nodes, xOf, cardWidth }: Row): string {
  const { margin, edge, neck, tip } = sides[kind];
  const reach = cardWidth / 2 + margin;
  const has = (at: number): boolean => members.includes(nodes[at] ?? "");
  const teeth = nodes.flatMap((node, at) => [
    ...(has(at) && !has(at - 1) ? [neck, tip].map((y): Corner => [xOf(node) - reach, y]) : []),
    ...(has(at) && !has(at + 1) ? [tip, neck].map((y): Corner => [xOf(node) + reach, y]) : []),
  ]);
  return outline(
    teeth.map(([x, y], at) => [x, at === 0 || at === teeth.length - 1 ? edge : y]),
    17,
  );
}

function band({ kind, members, answer, coordinator }: Quorum, row: Row): Parts {
  const { edge, out } = sides[kind];
  const hue = quorumHues[kind];
  const d = bandPath(kind, members, row);
  const x = row.xOf(coordinator);
  return [
    { key: kind, d, hue, opacity: 0.15 },
    { key: `${kind} rim`, d, hue, weight: 2.4, dotted: !answer },
    { key: `${kind} stem`, d: `M${x} ${edge}v${out * 13}`, hue, weight: 2.4 },
  ];
}

function bandLabel({ kind, coordinator }: Quorum, text: string, { xOf }: Row): Pin {
  const { edge, neck } = sides[kind];
  const words = { text, short: kind, x: 46, y: 10, size: 15, hue: quorumHues[kind] };
  return sheet(`${kind} count`, [xOf(coordinator) - 46, (edge + neck) / 2 - 10, 92, 20], [words]);
}

/** The client's face is in line with the coordinator. */
function client(quorum: Quorum, { xOf }: Row): Pin {
  const x = xOf(quorum.coordinator);
  const isMirrored = x > WIDTH / 2 + 20;
  const left = x - (isMirrored ? CLIENT.width - CLIENT.faceX : CLIENT.faceX);
  return clientSheet(quorum, { x: left, y: quorum.kind === "write" ? 0 : HEIGHT - CLIENT.height, isMirrored });
}

/** A band's grip is at its far end, beyond the last node that it would take in. */
function gripsOf({ kind, asked, coordinator }: Quorum, row: Row): readonly (BoardGrip & { readonly point: Corner })[] {
  const { setting, edge, neck, out } = sides[kind];
  const distance = (node: NodeId): number => Math.abs(row.xOf(node) - row.xOf(coordinator));
  return asked
    .toSorted((a, b) => distance(a) - distance(b))
    .map((node, at) => {
      const x = clamp(row.xOf(node) - out * Math.max(row.cardWidth / 2 + 14, 92), 44, WIDTH - 44);
      return { setting, value: at + 1, on: `${setting} ${at}`, point: [x, (edge + neck) / 2] };
    });
}

export function quorumPicture(view: View<DynamoTypes>): Board<Message> {
  const row = rowOf(view);
  const write = latestQuorum(view, "write");
  const read = latestQuorum(view, "read");
  const quorums = [write, read].filter((quorum) => quorum !== undefined);
  const isShared = (node: NodeId): boolean =>
    quorums.filter(({ answer, members }) => answer && members.includes(node)).length === 2;
  const grips = view.live ? [] : quorums.flatMap((quorum) => gripsOf(quorum, row));
  const ring = `M${row.xOf(row.nodes[0] ?? "")} ${CARD.top + CARD.height / 2}H${row.xOf(row.nodes.at(-1) ?? "")}`;
  const backdrop: Parts = [
    { key: "ring", d: ring, hue: "grey", share: 0.4, weight: 3 },
    ...quorums.flatMap((quorum) => band(quorum, row)),
  ];
  const pins = [
    ...row.nodes.map((node) => card(node, holdingOf(node, view, write, read), isShared(node), row)),
    ...quorums.flatMap((quorum) => [client(quorum, row), bandLabel(quorum, countText(quorum, view), row)]),
    ...grips.map(({ on, point }) => draw.stroke(on, [point])),
  ];
  return draw.board(canvas(HEIGHT, backdrop, pins), {
    grips,
    omits: view.nodes.filter((node) => !row.nodes.includes(node)),
    message: () => ({ route: "arch" }),
    description: quorums.map(({ kind, members }) => `The ${kind} counts ${members.join(", ")}.`).join(" "),
  });
}
