// VMware FT: Ann's phone, and two hosts joined by the logging channel and the shared disk. Each host has a guest, with
// its tape of instructions and its shopping list, and a hypervisor that decides what becomes of the guest's reply.
import {
  type Board,
  type BoardArrow,
  type BoardMessage,
  draw,
  joinList,
  type NodeId,
  type Pin,
  roundedRect,
  type Stroke,
  upperFirst,
  type View,
} from "../lab-kit";
import {
  ITEM,
  itemParts,
  OUTLET,
  outletParts,
  type Parts,
  replyCaption,
  smallWords,
  TAPE,
  tapeParts,
} from "./host-art";
import { hostOf, lostOnChannel, tapeLength } from "./hosts";
import { lostAt } from "./properties";
import { type BackupTypes, items, leads, type Message, servers } from "./state";

type Facts = View<BackupTypes>;
type Size = { readonly width: number; readonly height: number };

const WIDTH = 600;
const HEIGHT = 476;
const HOST = { x: 162, width: 432, height: 174 };
const CHANNEL = { x: 290, width: 88, top: HOST.height + 6, bottom: HEIGHT - HOST.height };
/** Entries go down one side of the channel and acknowledgements up the other, so that a last frame can keep both. */
const CHANNEL_PORTS = { now: 0, down: -34, up: 34 };

const sheet = (id: string, x: number, y: number, { width, height }: Size, parts: Parts, description = ""): Pin =>
  draw.box(x, y, width, height, draw.illustration(id, { across: width, down: height, parts, description }));

function hostPins(server: NodeId, view: Facts): readonly (Pin | Stroke)[] {
  const host = hostOf(server, view);
  const { role, tape, list, lost } = host;
  const state = view.stateOf(server);
  const isUp = !view.down.includes(server);
  const isLeading = isUp && leads(state);
  const y = server === "A" ? CHANNEL.top - HOST.height : CHANNEL.bottom;
  const opacity = isUp && state.role !== "halted" ? 1 : 0.5;
  const faded = (parts: Parts): Parts => parts.map((part) => part && { ...part, opacity });
  const casing = roundedRect(0, 0, HOST.width, HOST.height, 12);
  const body: Parts = [
    { key: "casing", d: casing, hue: "grey", share: 0.16 },
    { key: "guest", d: roundedRect(120, 6, HOST.width - 126, HOST.height - 12, 8), hue: "paper" },
    { key: "rim", d: casing, ...(isLeading ? { hue: "ink", weight: 2.6 } : { hue: "grey", weight: 1.2 }) },
    { key: "hypervisor", text: "hypervisor", x: 60, y: 17, ...smallWords },
    { key: "name", text: server, x: 136, y: 21, size: 21 },
    { key: "role", text: role, x: 152, y: 22, size: 15, light: !isLeading, align: "start" },
    { key: "layer", text: "guest", short: "", x: HOST.width - 14, y: 20, ...smallWords, align: "end" },
  ];
  const shown = [...list, ...lost];
  const slots = items.map((_, slot) => {
    const item = shown[slot];
    const parts = item === undefined ? [] : faded(itemParts(item, lost.includes(item)));
    return sheet(`${server} ${slot}`, HOST.x + 127 + slot * (ITEM.width + 2), y + 107, ITEM, parts);
  });
  const loss = lost.length > 0 ? `, and has lost the ${joinList(lost)}` : "";
  const executed = tape.length > 0 ? `${server} executed: ${tape.join(", ")}.` : "";
  const reply = replyCaption(host) && `At ${server}: ${replyCaption(host)}.`;
  const outlet = draw.illustration(`${server} reply`, {
    across: OUTLET.width,
    down: OUTLET.height,
    parts: faded(outletParts(host)),
    // The gate would give the Output Rule away.
    concealed: isUp && host.outlet === "gate" ? outletParts({ ...host, outlet: "open" }) : undefined,
    description: reply,
  });
  return [
    sheet(server, HOST.x, y, HOST, body, `${server} (${role}) has ${joinList(list)}${loss}.`),
    draw.box(HOST.x + 6, y + 40, OUTLET.width, OUTLET.height, outlet),
    sheet(`${server} tape`, HOST.x + 125, y + 40, TAPE, faded(tapeParts(tape, tapeLength(view))), executed),
    ...slots,
    draw.stroke(`${server} port`, [[HOST.x, y + 90]]),
    // Links and messages between the hosts and the disk end at the channel's mouth.
    ...Object.entries(CHANNEL_PORTS).map(([port, shift]) =>
      draw.stroke(`${server} ${port}`, [[CHANNEL.x + shift, server === "A" ? CHANNEL.top : CHANNEL.bottom]]),
    ),
  ];
}

function phone(view: Facts): Pin {
  const { adds, saved } = view.stateOf("Ann");
  const item = items[adds] ?? "";
  const isSaved = saved.includes(item);
  const wrong = servers.some((server) => lostAt(server, view).includes(item));
  const notice = isSaved
    ? ({ text: `${upperFirst(item)} saved`, detail: wrong ? "promise broken" : "", sign: "success", wrong } as const)
    : ({ text: `Saving ${item}`, sign: "waiting" } as const);
  const screen = adds === 0 ? ({ text: "My list", icon: "cart" } as const) : notice;
  const content = adds > 0 && isSaved ? "glad" : "calm";
  const mood = wrong ? "shocked" : content;
  return draw.box(0, 100, 120, 262, draw.phone("Ann", { name: "Ann", face: "long hair", mood, screen }));
}

function channelParts(view: Facts): Parts {
  const { x, width, top, bottom } = CHANNEL;
  const lost = lostOnChannel(view);
  const y = top + 18 + (lost?.share ?? 0) * (bottom - top - 36);
  const casualty: Parts = [
    { key: "lost", d: roundedRect(-88, -13, 108, 26, 13), x, y, hue: "paper" },
    { key: "lost rim", d: roundedRect(-88, -13, 108, 26, 13), x, y, hue: "muted", weight: 1.4 },
    { key: "lost cross", d: "M-79-5l10 10m0-10l-10 10", x, y, hue: "ink", weight: 2.6 },
    { key: "lost text", text: lost?.text ?? "", short: "lost", x: x - 25, y, size: 14, hue: "muted" },
  ];
  return [
    { key: "pipe", d: `M${x - width / 2} ${top}h${width}V${bottom}h${-width}z`, hue: "blue", opacity: 0.14 },
    ...(lost ? casualty : []),
  ];
}

/** The name is not part of the backdrop, which a callout may cover. */
function channelName(): Pin {
  const size = { width: 56, height: 36 };
  const look = { x: size.width, ...smallWords, align: "end" } as const;
  return sheet("channel name", CHANNEL.x - 104 - size.width, (CHANNEL.top + CHANNEL.bottom - size.height) / 2, size, [
    { key: "logging", text: "logging", short: "log", y: 9, ...look },
    { key: "channel", text: "channel", short: "", y: 27, ...look },
  ]);
}

/** Keeps the fate of each test-and-set on screen. */
function attempts({ steps, inFlight, stateOf }: Facts): readonly BoardArrow[] {
  const sent = steps.flatMap((step) => step.sent);
  return servers.flatMap((server): readonly BoardArrow[] => {
    const attempt = sent.find(({ from, message }) => from === server && message.type === "TestAndSet");
    if (!attempt) return [];
    const verdict = server === stateOf("Arbiter").winner ? undefined : "refused";
    const state = inFlight.some(({ id }) => id === attempt.id) ? "pending" : verdict;
    return [{ id: `${server} tries`, from: `${server} now`, to: "Arbiter", state, text: "test-and-set" }];
  });
}

function journeyOf(message: Message, from: NodeId, to: NodeId, { live }: Facts): BoardMessage {
  const along = (side: "down" | "up"): BoardMessage => (live ? {} : { from: `${from} ${side}`, to: `${to} ${side}` });
  if (message.type === "Copy") return { ...along("down"), text: `log: ${message.list.at(-1)}`, icon: "document" };
  if (from === "Ann") return { to: `${to} port` };
  if (to === "Ann") return { from: `${from} port` };
  if (to === "A" && from === "B" && message.type !== "Heartbeat") return along("up");
  return { quiet: message.type === "Heartbeat", hidden: !live && [from, to].includes("Arbiter") };
}

export function hostsPicture(view: Facts): Board<Message> {
  const { winner } = view.stateOf("Arbiter");
  const disk = draw.store("Arbiter", { name: "Shared disk", role: winner ? `flag set by ${winner}` : "flag clear" });
  const backdrop = { across: WIDTH, down: HEIGHT, parts: channelParts(view), backdrop: true, description: "" };
  const pins = [
    draw.box(0, 0, WIDTH, HEIGHT, draw.illustration("channel", backdrop)),
    channelName(),
    phone(view),
    ...servers.flatMap((server) => hostPins(server, view)),
    draw.box(458, CHANNEL.top + 18, 136, 86, disk),
  ];
  const frame = { x: [0, WIDTH], y: [0, HEIGHT], width: WIDTH, height: HEIGHT, keepsShape: true } as const;
  return draw.board<Message>(draw.plot("hosts", pins, frame), {
    description: "The logging channel joins A to B, and both reach a shared disk.",
    arrows: view.live ? [] : attempts(view),
    message: (message, from, to) => journeyOf(message, from, to, view),
  });
}
