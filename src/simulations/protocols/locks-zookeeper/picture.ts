// ZooKeeper holds the queue of znodes. Each is tied to its owner, and each waiter watches the znode before its own.
import { type Board, type BoardArrow, type BoardFocus, draw, type Mark, type Trace, type View } from "../lab-kit";
import { faceOf, type LockRecipeTypes, type State, znodeName } from "./state";

const { board, callout, cell, column, illustration, person, row, server, space } = draw;

type States = Readonly<Record<string, State>>;
type Facts = View<LockRecipeTypes>;

/** Orphans make the queue longer than the list of clients. Those that do not fit are left out. */
const maxSlots = 5;
const created = (states: States) => states["ZK"]?.n ?? 0;
const clientsOf = ({ nodes }: Facts) => nodes.filter((node) => node !== "ZK");
const slotCount = (view: Facts) => Math.min(Math.max(clientsOf(view).length, view.peak(created)), maxSlots);
/** The numbers of the znodes to draw. Deleted ones give way first, oldest first. */
function shownZnodes(view: Facts): readonly number[] {
  const { znodes, n: last } = view.stateOf("ZK");
  const count = slotCount(view);
  const latest = Array.from({ length: count }, (_, i) => Math.max(last, count) - i);
  return [...new Set([...znodes.map(({ n }) => n), ...latest])].slice(0, count).sort((a, b) => a - b);
}
const holdsLock = (id: string, view: Trace<LockRecipeTypes>) =>
  view.stateOf(id).phase === "holding" && !view.down.includes(id);

const roles: Readonly<Record<State["phase"], string>> = {
  service: "",
  idle: "",
  create: "joining",
  list: "checking",
  watch: "asleep",
  holding: "has the lock",
  done: "finished",
  expired: "timed out",
};

function slot(n: number, view: Facts): Mark {
  const { znodes, n: last } = view.stateOf("ZK");
  const id = znodeName(n);
  const znode = znodes.find((one) => one.n === n);
  if (n > last) return cell(id, { size: "large", state: "empty" });
  if (!znode) return cell(id, { size: "large", state: "discarded", text: id, detail: "deleted" });
  const ahead = znodes[znodes.indexOf(znode) - 1];
  const place = ahead ? `behind ${znodeName(ahead.n)}` : "first in line";
  const isOrphan = ![0, n].includes(view.stateOf(znode.owner).n);
  const detail = isOrphan ? `also ${znode.owner}'s` : place;
  const state = ahead ? "pending" : "final";
  return cell(id, { size: "large", text: id, detail, icon: "ticket", tint: znode.owner, state });
}

function client(id: string, view: Facts): Mark {
  const { phase, session } = view.stateOf(id);
  const { ended, sessions, znodes } = view.stateOf("ZK");
  const icon = holdsLock(id, view) ? "padlock" : phase === "watch" && !view.down.includes(id) ? "sleep" : undefined;
  const hasExpired = ended.includes(id) && session === sessions?.[id] && phase !== "done" && phase !== "holding";
  const isMistaken = phase === "holding" && !znodes.some(({ owner }) => owner === id);
  const activity = isMistaken ? "lost it, unaware" : roles[hasExpired ? "expired" : phase];
  const role = view.down.includes(id) ? "crashed" : activity;
  if (view.settings.shows === "parcel") {
    const work = { icon: "parcel", text: "sets the day", short: "works", tint: id } as const;
    const rest = { icon, tint: id, state: "empty" } as const;
    return server(id, { tint: id, role, holds: cell(`${id} work`, holdsLock(id, view) ? work : rest) });
  }
  const mood = holdsLock(id, view) ? "glad" : "calm";
  const look = { face: faceOf(id), mood, faint: phase === "done" || hasExpired } as const;
  return person(id, { nameAt: "below", tint: id, icon, role, ...look });
}

const spider = {
  legs: "M-5-4q-9-14-19-5M-6-1q-13-8-22 3M-6 3q-12-2-19 10M-4 6q-8 3-10 13M5-4q9-14 19-5M6-1q13-8 22 3M6 3q12-2 19 10M4 6q8 3 10 13",
  body: "M0-16a10 11 0 1 0 .01 0zM0 1a7 7 0 1 0 .01 0z",
  eyes: "M-2.8 7a1.8 1.8 0 1 0 .01 0zM2.8 7a1.8 1.8 0 1 0 .01 0z",
};

/** Draws what the lock protects: a client runs the crawler for as long as it believes that it holds the lock. */
function crawler(id: string, view: Facts): Mark {
  const at = { x: 30, y: 19 };
  const parts = [
    { ...at, d: spider.legs, weight: 2, tint: id },
    { ...at, d: spider.body, tint: id },
    { ...at, d: spider.eyes, hue: "paper" },
    { x: 64, y: 20, text: "crawler", align: "start", light: true },
  ] as const;
  const runs = holdsLock(id, view);
  const description = runs ? `${id} runs the crawler.` : "";
  return illustration(`${id} crawler`, {
    across: 116,
    down: 40,
    width: 130,
    height: 46,
    parts: runs ? parts : [],
    description,
  });
}

function ties(view: Facts): BoardArrow[] {
  const shown = view.stateOf("ZK").znodes.filter(({ n }) => shownZnodes(view).includes(n));
  return shown.flatMap(({ n, owner, watchers }): BoardArrow[] => {
    const to = znodeName(n);
    const route = "straight" as const;
    const watches = watchers.map(
      (from) => ({ id: `${from} watches ${to}`, from, to, route, tint: from, icon: "eye", text: "watches" }) as const,
    );
    const tie = { id: `${to} owner`, from: owner, to, route, tint: owner, headless: true, weight: "thin" } as const;
    return watchers.includes(owner) ? watches : [tie, ...watches];
  });
}

/** A client that took the lock out of turn, and the znode whose deletion woke it. */
export function queueJumper(view: Trace<LockRecipeTypes>) {
  const id = view
    .stateOf("ZK")
    .znodes.slice(1)
    .find(({ owner }) => holdsLock(owner, view))?.owner;
  const { message } = view.steps.findLast((step) => step.node === id && step.message?.type === "Gone") ?? {};
  return id && message?.type === "Gone" ? { id, gone: message.p } : undefined;
}

function focus(view: Facts): BoardFocus | undefined {
  const { znodes } = view.stateOf("ZK");
  const holders = clientsOf(view).filter((id) => holdsLock(id, view));
  const expired = holders.find((id) => !znodes.some(({ owner }) => owner === id));
  if (expired) {
    const text = "Its session has expired, but it has not been told.";
    return { on: [expired], title: `${expired} still believes that it has the lock`, text };
  }
  const { step } = view;
  const woken =
    step?.message?.type === "Gone" ? step.node : step?.sent.find(({ message }) => message.type === "Gone")?.to;
  const text = "Each client watches just the entry before its own.";
  if (woken) return { on: [woken], title: "Only the next in line is woken", text };
  if (step?.message?.type === "Exists" && step.envelope && step.sent.length === 0) {
    const title = "Each client sleeps until the one ahead leaves";
    return { on: [step.envelope.from], title, text: "So an unlock wakes one client, not all of them." };
  }
  const [first] = znodes;
  if (!first || view.stateOf(first.owner).phase !== "create") return undefined;
  return {
    on: [first.owner],
    title: `${first.owner} is first in line`,
    text: "The lock is its own, but it has not been told yet.",
  };
}

export function picture(_: States, view: Facts): Board<LockRecipeTypes["message"]> {
  const queue = shownZnodes(view).map((n) => slot(n, view));
  const holds = row(queue, { gap: "tight" });
  const root = column([
    server("ZK", { name: "ZooKeeper", role: "the lowest number has the lock", nameAt: "above", holds }),
    space(5),
    row(
      clientsOf(view).map((id) =>
        column([client(id, view), view.settings.shows === "crawler" && crawler(id, view)], { gap: "tight" }),
      ),
    ),
    callout(focus(view)),
  ]);
  const jumper = queueJumper(view);
  const latestZnodeOf = (id: string) => view.stateOf("ZK").znodes.findLast(({ owner }) => owner === id)?.n;
  const waiting = view.stateOf("ZK").znodes.map(({ n, owner }) => `${znodeName(n)} (${owner})`);
  return board(root, {
    description:
      waiting.length > 0 ? `The queue is ${waiting.join(", ")}.` : "The queue is empty, so the lock is free.",
    arrows: [
      ...ties(view),
      jumper &&
        shownZnodes(view).includes(jumper.gone) && {
          id: "woke",
          from: znodeName(jumper.gone),
          to: jumper.id,
          route: "straight",
          icon: "bell",
          text: `woke ${jumper.id}`,
        },
    ],
    message: (message, from, to) => {
      const route = "straight";
      if (message.type === "Gone") return { route, from: znodeName(message.p), icon: "bell" };
      if (message.type === "Children" && message.children.length === 1)
        return { route, text: `only ${message.children.map(znodeName).join()} exists` };
      if (message.type === "Exists")
        return { route, to: znodeName(message.p), quiet: view.stateOf(from).heartbeats > 0 };
      if (message.type === "Created")
        return { route, from: znodeName(message.n), tint: to, quiet: view.stateOf("ZK").ended.includes(to) };
      if (message.type === "Create" || message.type === "Delete")
        return { route, to: znodeName(latestZnodeOf(from) ?? created(view.states) + 1) };
      return { route, quiet: message.type === "Ping" };
    },
  });
}
