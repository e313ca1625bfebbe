// The picture of the three parts of the story of Ann's album: the privacy setting and the photo, the move between two
// folders, and one replicated write. For any other run, `picture.ts` draws Ann and Ben beside their Paxos groups.
import { type Board, type BoardClick, draw, type Extent, type PhoneMark, type View } from "../lab-kit";
import { albumRoot, type AlbumWrite, ann, annsPhone, band, ben, type Clock, intervalPin, type Items } from "./album";
import {
  type AlbumRead,
  laneName,
  party,
  type PastStamp,
  pastStamps,
  stamps,
  tenths,
  ticksOn,
  trueTime,
} from "./album";
import { albumFound, albumPartOf, isAlbumRead, isJointWrite, requestName, STORY_START } from "./album-part";
import { describeClock } from "./narration";
import { clockError } from "./picture";
import { clientEventsIn, completedOperations, findVanishedWrite } from "./properties";
import { clientOf, type Entry, groupOf, maxTimestamp, type Message, recentTransactions } from "./state";
import type { SpannerTypes, Transaction } from "./state";

const { board, cell, column, folder, label, lanes, phone, photo, pin, plot, row, server, sign, space } = draw;

type SpannerView = View<SpannerTypes>;

export function albumPicture(view: SpannerView): Board<Message> | undefined {
  const part = albumPartOf(view, view.whole.steps);
  if (!part && (isAlbumRead(view, view.whole.steps) || isJointWrite(view, view.whole.steps)))
    return privacyPicture(view);
  return part && { privacy: privacyPicture, move: movePicture, replicas: replicasPicture }[part](view);
}

const startOf = ({ whole, now }: SpannerView): number => whole.steps.find(requestName)?.at ?? now;

/** A story opens at the time of its first request, so that the clocks show the numbers that it is about. */
function presentOf(view: SpannerView): number {
  if (view.steps.some(requestName)) return view.now;
  if (!view.live) return startOf(view);
  return albumPartOf(view) === "privacy" ? Math.max(view.now, STORY_START) : view.now;
}

function clockOf(id: string, view: SpannerView, now = presentOf(view)): Clock {
  const error = clockError(id, view);
  const { epsilon } = view.settings;
  const middle = now + error;
  return { interval: [middle - epsilon, middle + epsilon], error: describeClock(error) };
}

/** A timestamp is the end of a range, rounded up, so the range's label must not be rounded down. */
const tenthsUp = (time: number): number => maxTimestamp(time * 10) / 10;

function writeOf(one: Transaction | undefined, { settings: { epsilon } }: SpannerView): AlbumWrite | undefined {
  if (one?.timestamp === undefined) return undefined;
  const { id, timestamp, invokedAt, repliedAt, interruptedAt, clock } = one;
  return {
    id,
    at: timestamp,
    began: invokedAt,
    told: repliedAt,
    interrupted: interruptedAt,
    source: [tenthsUp(clock + epsilon) - 2 * epsilon, tenthsUp(clock + epsilon)],
  };
}

const writeClick = (prompt: string, node: string, groups = groupOf(node)): BoardClick => ({
  label: `${clientOf(node)}: ${prompt}`,
  prompt,
  node,
  requests: [{ type: "write", groups }],
});

/** Returns the timestamps that the violation is about, but whose places later transactions have taken. */
const citedStamps = (view: SpannerView, shown: readonly (string | undefined)[]): readonly PastStamp[] =>
  recentTransactions(view).flatMap(({ id, node, timestamp: at }) =>
    at !== undefined && view.violation?.on.includes(`stamp ${id}`) && !shown.includes(id)
      ? { id, at, tint: clientOf(node) }
      : [],
  );

function latestRead(node: string, view: SpannerView): AlbumRead | undefined {
  const read = recentTransactions(view).findLast((one) => one.isRead && one.node === node);
  if (read?.timestamp === undefined) return undefined;
  const events = clientEventsIn(view);
  const answers = read.repliedAt === undefined ? [] : completedOperations(events);
  const versions = answers.findLast((one) => one.found && one.client === read.id)?.found;
  const found = versions && albumFound(versions);
  return {
    id: read.id,
    at: read.timestamp,
    found,
    isWrong: found === "exposed" || findVanishedWrite(events)?.second.client === read.id,
  };
}

/** Returns Ann's change of the privacy setting and Ben's photo, as the picture shows them. */
export function picturedWrites(
  view: Pick<SpannerView, "steps" | "nodes">,
): Readonly<Record<"lock" | "post", Transaction | undefined>> {
  const all = recentTransactions(view).filter(({ isRead }) => !isRead);
  const locks = all.filter(({ node }) => node === "A1");
  const lock = locks.at(-1);
  // When Ann writes again, the story starts over with a new album.
  const post = all.slice(lock && locks.length > 1 ? all.indexOf(lock) : 0).findLast(({ node }) => node === "B1");
  return { lock, post };
}

function privacyPicture(view: SpannerView): Board<Message> {
  const { live, rules, settings, steps, whole } = view;
  const isJoint = isJointWrite(view, whole.steps);
  const hasReads = isJoint || whole.steps.some(({ request }) => request?.type === "read");
  const reads = hasReads ? { ann: latestRead("A1", view), ben: latestRead("B1", view) } : undefined;
  const now = presentOf(view);
  const { lock, post } = picturedWrites(view);
  const clocks = [clockOf("A1", view), clockOf("B1", view)] as const;
  const ifNow = (id: string, { interval }: Clock): AlbumWrite | undefined =>
    live || lock?.repliedAt !== undefined ? undefined : { id, at: maxTimestamp(interval[rules.start ? 1 : 0]) };

  const reach = settings.epsilon + Math.max(...["A1", "B1"].map((id) => Math.abs(clockError(id, view)))) + 1;
  const past = citedStamps(view, [lock?.id, post?.id, (isJoint ? reads?.ann : reads?.ben)?.id]);
  const moments = live
    ? [now, ...[lock, post].flatMap((one) => one?.invokedAt ?? []), ...past.map(({ at }) => Math.min(at, now))]
    : whole.steps.filter(({ recorded }) => recorded.length > 0).map(({ at }) => at);
  const first = Math.min(now, ...moments);
  const isBenNext = !live && whole.steps.slice(steps.length).some((step) => requestName(step) === "B1 write B");
  const root = albumRoot({
    now,
    time: [first - reach, Math.max(first + 3 * settings.epsilon, ...moments) + reach],
    clocks,
    past,
    isJoint,
    lock: isJoint ? undefined : (writeOf(lock, view) ?? ifNow("A1.1", clocks[0])),
    post: writeOf(post, view) ?? (reads ? undefined : ifNow("B1.1", clocks[1])),
    reads,
    hasCalled: lock?.repliedAt !== undefined && (post ? lock.repliedAt <= post.invokedAt : isBenNext),
    clicks: live ? [writeClick(lock ? "New album" : "Make private", "A1"), writeClick("Add photo", "B1")] : undefined,
  });
  const setting = isJoint ? "One transaction adds the photo and makes the album private." : "The album is public.";
  const description = [
    lock ? `Ann makes the album private at timestamp ${lock.timestamp}.` : setting,
    post?.timestamp ? `Ben adds the photo at timestamp ${post.timestamp}.` : "Ben has not added the photo yet.",
    ...Object.entries({ Ann: reads?.ann, Ben: reads?.ben }).flatMap(([name, read]) =>
      read?.found ? `${name} reads at ${read.at}, and finds the album ${read.found}.` : [],
    ),
  ];
  return board(root, { description: description.join(" "), message: ({ type }) => ({ text: type }) });
}

/** Draws what Ben's read has found. Version 0 of a folder is the one from before the move. */
function bensFolders(
  read: Transaction | undefined,
  found: Readonly<Record<string, number>> | undefined,
  live: boolean,
): PhoneMark {
  const click = live ? { label: "Ben: Look", prompt: "Look", node: "B1", requests: [{ type: "read" }] } : undefined;
  const own = { ...ben, title: "Folders", width: 120, click };
  const button = live ? undefined : "Look";
  if (!read) return phone("Ben", { ...own, screen: { sign: "unknown", text: "Where is the photo?" }, button });
  // In a turn, the button takes the place of the status.
  const status = live ? undefined : { text: `as of ${read.timestamp}` };
  if (!found) return phone("Ben", { ...own, screen: { sign: "waiting", text: "Opening…" }, status });
  const holds = [found["A"] === 0, found["B"] !== 0];
  const wrong = holds[0] === holds[1];
  const gap = wrong ? ({ ...party, state: "missing" } as const) : undefined;
  const folders = ["Uploads", "Party"].map((name, nth) => ({ name, photo: holds[nth] ? party : gap }));
  const verdict = { text: holds[0] ? "In both!" : "In neither!", wrong };
  return phone("Ben", {
    ...own,
    wrong,
    mood: wrong ? "shocked" : "glad",
    screen: { folders },
    status: wrong && !live ? verdict : status,
  });
}

/** Draws the versions of a folder by timestamp, as far as its server knows them. */
function versions(lane: 0 | 1, entry: Entry | undefined, [start, end]: Extent): Items {
  const version = (name: string, from: number, to: number, hasPhoto: boolean): Items => {
    const look = hasPhoto ? { tint: "Ann" } : { text: "empty" };
    const at = lane === 0 ? start + (end - start) * 0.28 : end - (end - start) * 0.15;
    return [
      pin([from, to], band(lane), cell(`${name} ${lane}`, { ...look, state: "context" })),
      hasPhoto && pin(at, band(lane, 0.35), photo(`photo ${lane}`, party)),
    ];
  };
  const doubt = cell(`after ${lane}`, {
    text: lane === 0 ? "hidden" : "row locked, outcome unknown",
    tint: "Ann",
    state: "pending",
  });
  return [
    ...version("before", start, entry?.at ?? end, lane === 0),
    ...(entry?.applied ? version("after", entry.at, end, lane === 1) : []),
    entry?.applied === false && pin([entry.at, end], band(lane), doubt),
  ];
}

const moveLabel = (message: Message): string =>
  message.type === "found" ? (message.at === 0 ? "photo" : "empty") : message.type;

function movePicture(view: SpannerView): Board<Message> {
  const { live, now, settings, stateOf, steps, whole } = view;
  const all = recentTransactions(view);
  const hasBegun = stateOf("A1").done.writes > 0;
  const read = all.findLast(({ isRead }) => isRead);
  const answers = read?.repliedAt === undefined ? [] : completedOperations(clientEventsIn(view));
  const found = answers.findLast((one) => one.found)?.found;
  const [here] = stateOf("A1").log.entries;
  const [there] = stateOf("B1").log.entries;
  const isMoved = here?.applied === true;
  // Once Ann has her reply, a read that is the very next step is drawn in outline.
  const next =
    isMoved && !live ? whole.steps[steps.length]?.recorded.find((event) => event.type === "call") : undefined;
  const readAt = read?.timestamp ?? (next?.type === "call" ? Number(next.input) : undefined);
  // B1 has told Ben that its folder was empty, as of a time when the photo was there.
  const isMissed = (found ?? stateOf("B1").reading?.found)?.["B"] === 0 && (here?.at ?? Infinity) <= (readAt ?? 0);

  const progress = isMoved
    ? ({ sign: "success", text: "Moved" } as const)
    : ({ sign: "waiting", text: "Moving…" } as const);
  const annsSide = phone("Ann", {
    ...ann,
    width: 120,
    mood: isMoved ? "glad" : "calm",
    title: isMoved ? "In Party" : "In Uploads",
    spin: now / 6,
    screen: { photos: [party] },
    status: hasBegun ? progress : undefined,
    button: hasBegun || live ? undefined : "Move to Party",
    click: live && !hasBegun ? writeClick("Move to Party", "A1", "A and B") : undefined,
  });
  const shard = (id: string, name: string, held: Parameters<typeof folder>[1]["photo"], waits: string) => {
    const [entry] = stateOf(id).log.entries;
    const role = isMissed && id === "B1" ? "said “empty”" : entry && (entry.applied ? "committed" : waits);
    const holds = folder(`${id} folder`, { name, photo: held, width: 90, height: 70 });
    return server(id, { role, nameAt: "above", holds });
  };
  const shards = [
    shard("A1", "Uploads", here?.applied ? undefined : party, "commit wait"),
    shard("B1", "Party", there && { ...party, state: there.applied ? undefined : "pending" }, "prepared"),
  ];

  const start = startOf(view) - 4;
  const stamped = recentTransactions({ nodes: view.nodes, steps: whole.steps }).flatMap((one) => one.timestamp ?? []);
  const latest = Math.max(start, ...stamped);
  // The later timestamp's tag hangs to its right, and needs room there.
  const time: Extent = [start, Math.max(startOf(view) + 4 * settings.epsilon, latest + (latest - start) / 2)];
  // A prepared transaction holds safe time just below its prepare timestamp (§4.1.3). Otherwise a leader is up to date.
  const isHeld = there?.applied === false;
  const safe = isHeld ? there.at - 1 : maxTimestamp(clockOf("B1", view).interval[1], there?.at ?? 0);
  const isBehind = isHeld || isMissed;
  const lag = isMissed ? "was held back when B1 answered" : "held back by the prepared move";
  const safeTime = cell("safe time", {
    text: isBehind ? lag : `has reached ${safe}`,
    icon: "clock",
    size: "small",
    state: "context",
  });
  const items = [
    ...versions(0, here, time),
    ...versions(1, there, time),
    ...pastStamps(citedStamps(view, [here?.id, read?.id]), 1),
    read && pin(isBehind ? time[0] : [time[0], safe], band(2, 0.4), safeTime, isBehind ? "start" : undefined),
    isMissed && readAt !== undefined && pin(readAt, 1, sign("missed", { icon: "cross", width: 26, height: 26 })),
    ...stamps(
      [
        here && { ...here, lane: 0, tint: "Ann", text: `Ann’s move: ${here.at}` },
        readAt !== undefined && {
          id: read?.id ?? "B1.r1",
          at: readAt,
          lane: 0,
          tint: "Ben",
          text: `Ben reads: ${readAt}`,
          isPending: !read,
        },
      ],
      3,
    ),
  ];
  const heads = [laneName("Uploads", "on A1"), laneName("Party", "on B1"), laneName(read ? "Safe time" : ""), space()];
  const axis = lanes("versions", items, {
    heads,
    sizes: [1, 1, 0.65, 0.65],
    time,
    ticks: ticksOn(time),
    bare: true,
    height: 215,
  });
  const props = row([annsSide, column(shards), bensFolders(read, found, live)], { gap: "tight" });
  return board(column([props, space(0.1), axis], { gap: "tight" }), {
    message: (message, _from, _to, id) => ({
      route: "straight",
      text: live ? undefined : moveLabel(message),
      tint: message.type === "read" || message.type === "found" ? "Ben" : "Ann",
      quiet: steps.some(({ envelope }) => envelope?.id === id),
    }),
    description: `Ann ${isMoved ? "has moved" : "wants to move"} the photo from Uploads, on A1, to Party, on B1. ${isHeld ? "B1 has locked its row, and does not know the outcome." : ""}`,
  });
}

function replicasPicture(view: SpannerView): Board<Message> {
  const { live, nodes, rules, settings, stateOf, whole } = view;
  const own = recentTransactions(view).at(-1);
  // In a turn, time runs on as the leader renews its lease, so the axis stays at the latest reply.
  const now = (live ? own?.repliedAt : undefined) ?? presentOf(view);
  const write = writeOf(own, view);
  const start = own?.invokedAt ?? startOf(view);
  const end = live
    ? Math.max(now, start + 2 * settings.epsilon)
    : (whole.steps.findLast(({ recorded }) => recorded.length > 0)?.at ?? now);
  const error = clockError("A1", view);
  const time: Extent = [start + Math.min(error - settings.epsilon, 0) - 1, end + error + settings.epsilon + 1];
  const bar = (lane: number, id: string, awaited: string, doneAt: number | undefined): Items => {
    const isDone = doneAt !== undefined;
    const to = doneAt ?? now;
    const text = isDone ? `${tenths(to - start)} ms` : `waiting for ${awaited}`;
    const words = label(`${id} text`, text, { align: "start", tone: isDone ? "good" : "strong", width: 2 });
    return [
      to > start && pin([start, to], band(lane, 0.3), cell(id, { tint: "Ann", state: isDone ? "final" : "pending" })),
      pin(to + 0.3, lane, words),
    ];
  };
  const passes = own && write && start + write.at + settings.epsilon - own.clock;
  const items = [
    intervalPin("interval A", 0, "Ann", clockOf("A1", view, now).interval, now),
    ...trueTime(now, 0),
    ...(passes !== undefined && rules.wait ? bar(1, "wait A", "the clock", now >= passes ? passes : undefined) : []),
    ...(own ? bar(2, "replication A", "a majority", own.replicated) : []),
    ...stamps([write && { ...write, lane: 0, tint: "Ann", text: `Ann gets ${write.at}` }], 3),
  ];
  const heads = [...["A1’s clock", "Commit wait", "Replication"].map((name) => laneName(name)), space()];
  const entryAt = (id: string): Entry | undefined => stateOf(id).log.entries.find((entry) => entry.id === own?.id);
  const replicas = nodes.map((id, nth) => {
    const entry = entryAt(id);
    const stored = entry?.applied
      ? { text: "committed" }
      : ({ text: nth === 0 ? "hidden" : "stored", state: "pending" } as const);
    const holds = cell(`${id} write`, {
      size: "small",
      width: 2.8,
      ...(entry ? { ...stored, tint: "Ann" } : { state: "empty" }),
    });
    const leader = nth === 0 && ({ role: "leader", icon: "crown", leads: true } as const);
    return pin(Math.min(nth, 1), [0.5, 0, 1][nth] ?? 0, server(id, { ...leader, nameAt: "above", holds }));
  });
  const click = live ? writeClick("Make private", "A1") : undefined;
  const props = row([annsPhone(write, now / 20, click), plot("replicas", replicas, { width: 380, height: 240 })]);
  const axis = lanes("waits", items, {
    heads,
    sizes: [1, 1, 1, 0.7],
    time,
    ticks: ticksOn(time),
    bare: true,
    height: 190,
  });
  const copies = nodes.filter((id) => entryAt(id) !== undefined).length;
  return board(column([props, space(0.1), axis], { gap: "tight" }), {
    arrows: nodes.slice(1).map((to) => ({ id: `copy to ${to}`, from: "A1", to, state: "context", weight: "thin" })),
    // The followers learn of the commit later, which delays nobody.
    message: ({ type }) => {
      const isLate = own?.repliedAt !== undefined;
      if (live) return isLate || type.startsWith("lease") ? { quiet: true } : { tint: "Ann" };
      const look = type === "accept" ? ({ text: "write", icon: "document" } as const) : { text: "stored" };
      return { ...look, tint: "Ann", hidden: isLate };
    },
    description: `${copies} of ${nodes.length} servers have Ann's write.`,
  });
}
