// A story about leases is drawn as timelines. In one about writes, the leases shrink to a bar in the master, and the
// writes race to the file server below.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  draw,
  type Mark,
  type Run,
  type Trace,
  type View,
} from "../lab-kit";
import { clientLane, isDisputed, leaseEnd, lock, masterLane, visibleTime } from "./leases";
import { type ChubbyTypes, clients, dayOf, formatSeconds, type State } from "./state";
import { timelines } from "./timelines";

const { board, box, callout, cell, column, illustration, person, plot, row, server, store, timeBar } = draw;

type Facts = View<ChubbyTypes>;

const write = (generation: number, client: string) => ({ ...lock(generation, client), text: `“${dayOf(generation)}”` });

/** The writes that have reached the file server, in order. */
const writesOf = ({ steps }: Facts) =>
  steps.flatMap(({ message, envelope, cited, stateOf }) =>
    envelope && message?.type === "Write"
      ? {
          ...message,
          client: envelope.from,
          refused: cited.includes("sequencer"),
          isLate: message.sequencer < stateOf("Master").generation,
        }
      : [],
  );

/** The slow reply from which a client has overestimated its lease. */
export function lateReply({ steps, stateOf, rules }: Run<ChubbyTypes> & Trace<ChubbyTypes>) {
  const to = clients.find((id) => stateOf(id).phase === "holding" && stateOf("Master").holder?.client !== id);
  const arrival = steps.findLast(({ node, message }) => node === to && message && "remaining" in message);
  const sending = steps.find(({ sent }) => sent.some(({ id }) => id === arrival?.envelope?.id));
  return !rules.conservative && to && arrival && sending
    ? { to, delay: formatSeconds(arrival.at - sending.at) }
    : undefined;
}

function focus(view: Facts): BoardFocus | undefined {
  const { stateOf } = view;
  const master = stateOf("Master");
  const files = stateOf("Files");
  const about = (id: string, title: string, text: string) => ({ on: [id], title, text });
  const last = writesOf(view).at(-1);
  if (last?.refused) {
    const text = `Its sequencer, ${last.sequencer}, is older than ${files.generation}.`;
    return about(
      view.settings.shows === "writes" ? `${last.client} write` : "Files",
      "The old holder's write is refused",
      text,
    );
  }
  const unsure = clients.find((client) => stateOf(client).phase === "jeopardy" && !view.down.includes(client));
  if (unsure) return { on: [unsure], title: `${unsure} may have lost the lock` };
  const holder = master.holder?.client;
  if (!holder || !view.down.includes(holder)) return undefined;
  return about(holder, `${holder} is down, but keeps the lock`, `Its lease runs until ${formatSeconds(master.until)}.`);
}

function clientOf(id: string, { phase, generation }: State, { down, steps, live }: Facts): Mark {
  const wrote = steps.some(({ node, sent }) => node === id && sent[0]?.message.type === "Write");
  const look = { figure: "server", tint: id } as const;
  // In free play a client is a card, at which its links and its power switch can attach.
  const node = live ? server : person;
  if (down.includes(id)) return node(id, { ...look, role: wrote ? "wrote, then crashed" : "crashed" });
  if (phase === "holding") return node(id, { ...look, ...lock(generation, id), role: "has the lock" });
  return node(id, { ...look, role: phase === "jeopardy" ? "unsure of its lock" : phase });
}

/** Whether the story is about a delayed write, from which the local leases would only distract. */
const isAboutWrite = ({ live, whole }: Facts): boolean =>
  !live && whole.steps.some(({ kind, envelope }) => kind === "delay" && envelope?.to === "Files");

function masterOf({ epoch, holder, until }: State, view: Facts): Mark {
  const lanes = [masterLane(view), ...(isAboutWrite(view) ? [] : clients.map((client) => clientLane(client, view)))];
  const [from, to] = visibleTime(view.peak(leaseEnd), view);
  const heading = `Time, from ${Math.round(from / 1000)} to ${Math.round(to / 1000)} s`;
  const status = holder ? `${holder.client} has the lock` : view.now < until ? "lock-delay" : "the lock is free";
  return server("Master", {
    role: view.down.includes("Master") ? "down" : epoch > 1 ? `epoch ${epoch}, ${status}` : status,
    holds: timeBar("leases", { from, to, heading, now: view.now, lanes }),
  });
}

const parcel = illustration("parcel", {
  across: 40,
  down: 40,
  width: 44,
  height: 44,
  description: "The file holds a parcel's delivery day.",
  parts: [
    { d: "M20 2l18 8-18 8-18-8z", colour: "#e3bd87" },
    { d: "M2 10l18 8v21l-18-8z", colour: "#cf9f5f" },
    { d: "M38 10l-18 8v21l18-8z", colour: "#b5834a" },
    { d: "M9 6.9l5-2.2 18 8v8l-5 2.2v-8z", colour: "#f6e7c8" },
  ],
});

function filesOf({ generation, overwritten }: State, view: Facts): Mark {
  const applied = writesOf(view).filter(({ refused }) => !refused);
  const [latest, previous] = applied
    .toReversed()
    .map((one) => ({ text: `“${dayOf(one.sequencer)}”`, short: dayOf(one.sequencer).slice(0, 3), tint: one.client }));
  // In the story of a delayed write, the note would give away who stops it.
  const isInSuspense = isAboutWrite(view) && view.inFlight.some(({ message }) => message.type === "Write");
  const seen = view.rules.sequencer && latest && !isInSuspense ? `has seen sequencer ${generation}` : "";
  const hasTwoDates = previous !== undefined && isDisputed(view);
  const note =
    overwritten || hasTwoDates || (previous && isAboutWrite(view))
      ? ({ ...previous, state: hasTwoDates ? "wrong" : "discarded" } as const)
      : ({ text: seen, short: seen && `seen ${generation}`, state: seen ? "empty" : "unused" } as const);
  const day = cell(
    "file",
    latest ? { ...latest, ...(hasTwoDates && { state: "wrong" }) } : { state: "empty", text: "empty" },
  );
  if (view.settings.shows === "leases") {
    const holds = column(
      [
        parcel,
        { ...day, size: "small", short: latest?.short ?? "–" },
        cell("note", {
          ...note,
          size: "small",
          short: overwritten || hasTwoDates ? note.short : seen && `#${generation}`,
        }),
      ],
      { gap: "tight" },
    );
    return store("Files", { holds, name: "Files" });
  }
  const cells = [view.live ? day : row([parcel, day], { gap: "tight" }), cell("note", { ...note, size: "small" })];
  return store("Files", { name: "File server", holds: column(cells) });
}

export function picture(_: unknown, view: Facts): Board<ChubbyTypes["message"]> {
  const { stateOf } = view;
  if (view.settings.shows === "leases") return timelines(filesOf(stateOf("Files"), view), focus(view), view);
  const writes = writesOf(view);
  const late = lateReply(view);
  const haveRaced = writes.at(-1)?.isLate === true || (writes.length > 1 && isAboutWrite(view));
  const a = clientOf("A", stateOf("A"), view);
  const b = clientOf("B", stateOf("B"), view);
  const files = filesOf(stateOf("Files"), view);
  // The file server stands between the clients, so that no two links cross. A turn narrows all three for its buttons.
  const parties = view.live
    ? [box(2, 55, 19, 18, a), box(79, 55, 19, 18, b), box(39, 63, 22, 37, files)]
    : [box(2, 50, 34, 13, a), box(66, 50, 34, 13, b), box(29, 66, 34, 34, files)];
  const master = box(1, 0, 98, 38, masterOf(stateOf("Master"), view));
  const system = plot("system", [master, ...parties], { x: [0, 100], y: [-5, 100], width: 520, height: 400 });
  const root = column([system, callout(focus(view))], { gap: "tight" });
  const route: BoardArrow["route"] = view.live ? undefined : "elbow";
  return board(root, {
    description: `The file server has seen sequencer ${stateOf("Files").generation}.`,
    // Once two writes have raced, both stay on screen. At other times they would seem to be still in flight.
    arrows: clients.map((id) => {
      if (late?.to === id)
        return { id: "late", from: "Master", to: id, tint: id, text: `“it is yours”, ${late.delay} late` };
      const last = haveRaced ? writes.findLast(({ client }) => client === id) : undefined;
      const arrow = last && { ...write(last.sequencer, id), id: `${id} write`, from: id, to: "Files", route };
      return arrow && (last.refused ? { ...arrow, text: `${arrow.text}, late`, state: "refused" } : arrow);
    }),
    message: (message, sender) =>
      message.type === "Write" ? { ...lock(message.sequencer, sender), route } : undefined,
  });
}
