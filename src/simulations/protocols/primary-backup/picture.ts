// Draws the three copies of Ann's list or, for failure detection, a timeline of heartbeats.
// VMware FT has its own picture.
import {
  type Board,
  type BoardArrow,
  draw,
  joinList,
  type Mark,
  type NodeId,
  type Pin,
  receives,
  sends,
  type Stroke,
  type View,
} from "../lab-kit";
import { hostsPicture } from "./hosts-picture";
import { lostAt } from "./properties";
import {
  type BackupTypes,
  type Design,
  lacking,
  leads,
  leaseMs,
  type List,
  type Message,
  seconds,
  servers,
  showsTimeline,
  type State,
} from "./state";

type Facts = View<BackupTypes>;

const { board, box, cell, label, person, pin, plot, row, server, stroke, timeBar } = draw;
const frame = { x: [0, 500], y: [0, 310], width: 520, height: 310 } as const;

/** Draws what really happens to a server and, nearer to the middle, all that the arbiter observes of it. */
function heartbeatLane(tint: NodeId, { steps, whole, now, live }: Facts): readonly (Pin | Stroke)[] {
  const margin = 1700;
  const span = 9700;
  const start = Math.max((live ? now : Math.min(now, whole.steps.at(-1)?.at ?? 0)) + margin - span, 0);
  const x = (time: number): number => 50 + (Math.max(time - start, 0) / span) * 450;
  const isUpper = tint === "A";
  const truthY = isUpper ? 6 : 262;
  const y = isUpper ? 112 : 198;
  const side = isUpper ? -1 : 1;
  const faults = steps.filter(({ node, kind }) => node === tint && /crash|restart|pause|resume/.test(kind));
  const phases = [{ at: 0, kind: "resume" }, ...faults].flatMap(({ at, kind }, n) => {
    const [text, state] = kind === "crash" ? ["crashed", "wrong"] : kind === "pause" ? ["paused", "pending"] : [];
    const width = x(faults[n]?.at ?? now + margin) - x(at) - 3;
    const look = { text: width < 70 ? "" : (text ?? "running"), state: state as "wrong" | "pending" | undefined, tint };
    return width > 0 ? [box(x(at), truthY, width, 42, cell(`${tint} ${n}`, look))] : [];
  });
  const heard = steps.filter((step) => receives("Heartbeat")(step) && step.envelope?.from === tint).map(({ at }) => at);
  const beats = heard.flatMap((at, n) => {
    const path = [60, 14].map((offset) => [x(at) + 8, y + side * offset] as const);
    const dot = box(x(at) - 2, y - 10, 20, 20, cell(`${tint} beat ${n}`, { shape: "disc", tint }));
    return at < start ? [] : [stroke(`${tint} path ${n}`, path, { tint, arrow: true }), dot];
  });
  const name = box(0, truthY, 42, 42, row([cell(tint, { text: tint, state: "context", tint })]));
  const verdict = steps.find(({ timer }) => timer === tint)?.at;
  if (verdict === undefined) return [name, ...phases, ...beats];
  const quietFrom = x(heard.findLast((at) => at <= verdict) ?? 0) + 22;
  const gap = x(verdict) - quietFrom - 4;
  const silence = box(quietFrom, y - 17, gap, 34, cell(`${tint} silence`, { text: "silence", state: "empty" }));
  const dead = box(x(verdict), y - 17, 72, 34, cell(`${tint} verdict`, { text: "“dead”", state: "selected" }));
  return [name, ...phases, ...beats, ...(gap > 75 ? [silence] : []), dead];
}

function heartbeatPicture(view: Facts): Board<Message> {
  const watcher = view.settings.design === "vmware" ? "the other server" : "the arbiter";
  const title = label("Arbiter", `What ${watcher} sees`, { icon: "eye", detail: "", align: "start" });
  const corners = [0, 1, 2, 3].map((n) => [n % 3 === 0 ? 0 : 500, n < 2 ? 84 : 226] as const);
  const lanes = servers.flatMap((node) => heartbeatLane(node, view));
  return board(
    plot("timeline", [stroke("view", corners, { style: "area" }), pin([14, 380], 155, title), ...lanes], frame),
    {
      description: `The arbiter has declared ${joinList(view.stateOf("Arbiter").dead) || "no server"} dead.`,
      omits: ["Ann"],
      message: () => ({ hidden: true }),
    },
  );
}

/** Draws each server's latest lease on a time axis that follows the run. */
function leaseBar({ steps, now }: Facts): Mark {
  const grants = steps.flatMap(({ at, sent }) =>
    sent.flatMap(({ to, message }) => ("until" in message ? [{ tint: to, from: at, to: message.until }] : [])),
  );
  const spans = servers.flatMap((node) => {
    const grant = grants.findLast(({ tint }) => tint === node);
    if (!grant) return [];
    const isValid = now < grant.to;
    const left = `${seconds(grant.to - now)} left`;
    const look = isValid ? ({ icon: "padlock" } as const) : ({ icon: "open padlock", state: "context" } as const);
    const short = isValid ? left : "expired";
    return [{ ...grant, ...look, id: `${node} lease`, text: `${node}'s lease: ${short}`, short }];
  });
  const to = Math.max(2 * leaseMs, now, ...spans.map((span) => span.to));
  return timeBar("leases", { from: Math.max(to - 2.1 * leaseMs, 0), to, now, lanes: [spans] });
}

const copyText = (list: List, epoch: number, { settings }: Facts): string =>
  settings.shows === "epochs" ? `epoch ${epoch}` : `${list.at(-1)}`;

/** Keeps the fate of the latest copy on screen. */
function lastingArrows(view: Facts): readonly BoardArrow[] {
  const { step: latest, steps, inFlight } = view;
  const copy = steps.flatMap((step) => step.sent).findLast(({ message }) => message.type === "Copy");
  const arrival = steps.find(({ kind, envelope }) => kind === "deliver" && envelope?.id === copy?.id);
  if (copy?.message.type !== "Copy" || (arrival && !sends("Refuse")(arrival))) return [];
  const unarrived = inFlight.some(({ id }) => id === copy.id) ? "pending" : "lost";
  const state = arrival ? "refused" : unarrived;
  const text = copyText(copy.message.list, copy.message.epoch, view);
  const tint = copy.message.list.at(-1);
  // A copy that has just been sent is labelled as a message.
  const isLabelled = state !== "lost" && latest?.sent.at(-1)?.id !== copy.id;
  return [{ id: "copy", from: "A", to: "B", state, tint, text: isLabelled ? text : undefined }];
}

const slotCount = (states: Readonly<Record<NodeId, State>>): number => Math.max(2, (states["Ann"]?.adds ?? 0) + 1);
const serverSlotCount = (states: Readonly<Record<NodeId, State>>): number =>
  Math.max(
    2,
    ...servers.map((node) => {
      const { list = [], role } = states[node] ?? {};
      return new Set([...list, ...(role === "alone" ? (states["Ann"]?.told ?? []) : [])]).size;
    }),
  );

/** Draws a node's list, followed in red by the items that it should have but lacks. */
function listOf(node: NodeId, missing: List, view: Facts): Mark {
  const { list, saved, role } = view.stateOf(node);
  const shown = [...list, ...lacking(list, missing)];
  const cells = Array.from({ length: view.peak(node === "Ann" ? slotCount : serverSlotCount) }, (_, slot) => {
    const id = `${node} ${slot}`;
    const text = shown[slot];
    if (!text) return cell(id, { text: slot === 0 ? "loading" : "", state: "empty" });
    if (text === "milk") return cell(id, { text, state: "context" });
    if (!list.includes(text)) return cell(id, { text, state: "wrong", detail: "missing" });
    const isSaved = saved.includes(text) || role === "backup";
    const detail = node !== "Ann" ? undefined : isSaved ? "saved" : "saving";
    return cell(id, {
      text,
      tint: text,
      detail,
      state: isSaved ? "final" : role === "halted" ? "discarded" : "pending",
    });
  });
  return row(cells, { gap: "tight" });
}

function serverCard(node: NodeId, view: Facts): Mark {
  const { down, paused, settings } = view;
  const state = view.stateOf(node);
  const isPrimary = leads(state) && !down.includes(node);
  const duty = isPrimary ? "primary" : settings.design === "replica" ? "follower" : state.role;
  const status = down.includes(node) ? "crashed" : paused.includes(node) ? "paused" : duty;
  return server(node, {
    role: settings.shows === "epochs" && status === "primary" ? `epoch ${state.epoch}` : `${status}`,
    leads: isPrimary,
    icon: isPrimary ? "crown" : undefined,
    faint: state.role === "halted",
    holds: listOf(node, lostAt(node, view), view),
    nameAt: "above",
  });
}

function listPicture(view: Facts, design: Exclude<Design, "vmware">): Board<Message> {
  const { stateOf, settings } = view;
  const { shows } = settings;
  const { dead } = stateOf("Arbiter");
  const top = { arbiter: 118, lease: 106, replica: 160 }[design];
  const watching = { icon: "eye", role: dead[0] ? `“${dead[0]} is dead”` : "listening" } as const;
  const arbiter = {
    arbiter: box(175, 254, 150, 56, server("Arbiter", watching)),
    lease: box(0, 226, 500, 84, server("Arbiter", { ...watching, holds: leaseBar(view), nameAt: "beside" })),
    replica: undefined,
  }[design];
  const slots = view.peak(slotCount);
  const ann = person("Ann", { holds: listOf("Ann", stateOf("Ann").missed, view) });
  const cards = servers.map((node, at) =>
    box(at * 290, top, 210, design === "lease" ? 80 : 88, serverCard(node, view)),
  );
  const marks = [box(180 - 48 * slots, 2, 70 + 96 * slots, 62, ann), ...cards, arbiter];
  return board<Message>(plot("lists", marks, frame), {
    description: ["Ann", ...servers]
      .map((node) => `${node} has ${joinList(stateOf(node).list) || "nothing"}.`)
      .join(" "),
    omits: arbiter ? [] : ["Arbiter"],
    arrows: view.live ? [] : lastingArrows(view),
    message: (message) => {
      const quiet = message.type === "Heartbeat";
      const text =
        message.type === "Copy" && shows === "epochs" ? copyText(message.list, message.epoch, view) : undefined;
      return { ...(text && { text }), quiet, hidden: quiet && shows === "epochs" };
    },
  });
}

export function picture(_: unknown, view: Facts): Board<Message> {
  const { design } = view.settings;
  if (showsTimeline(view.settings, view.whole)) return heartbeatPicture(view);
  return design === "vmware" ? hostsPicture(view) : listPicture(view, design);
}
