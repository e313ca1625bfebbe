// The marks of the album's story. Ann makes the album private, Ben adds the party photo, and the boss can see whatever
// the timestamps say. A run and the charts around it draw them from the same few facts.
import { type BoardClick, draw, type Extent, type Mark, type MarkList, type PhoneMark, type Pin } from "../lab-kit";
import type { Stroke, Tick } from "../lab-kit";

const { cell, column, label, lanes, phone, photo, pin, row, server, sign, space, stroke } = draw;

export type Items = MarkList<Pin | Stroke>;

/** All times are true times, except `at`, which is the timestamp. */
export interface AlbumWrite {
  readonly id: string;
  readonly at: number;
  /** Absent if the write has not begun, and `at` is only the timestamp that it would get now. */
  readonly began?: number | undefined;
  readonly told?: number | undefined;
  /** When its server crashed, if that was before the reply. */
  readonly interrupted?: number | undefined;
  /** The interval that the timestamp was taken from. */
  readonly source?: Extent | undefined;
}

export interface Writes {
  /** Ann's change of the privacy setting, and Ben's photo. */
  readonly lock: AlbumWrite | undefined;
  readonly post: AlbumWrite | undefined;
  /** Whether Ben's write also makes the album private, so that Ann has none. */
  readonly isJoint?: boolean;
}

export interface AlbumRead {
  readonly id: string;
  readonly at: number;
  /** Undefined until the read is answered. */
  readonly found: "public" | "private" | "exposed" | undefined;
  readonly isWrong: boolean;
}

export interface Clock {
  readonly interval: Extent;
  readonly error: string;
}

export const ann = { name: "Ann", tint: "Ann", face: "long hair" } as const;
export const ben = { name: "Ben", tint: "Ben", face: "short hair" } as const;
export const party = { of: "party" } as const;
const holiday = [{ of: "hills" }, { of: "sea" }, { of: "tree" }] as const;
/** A position above the first lane, among the ticks. */
const AMONG_TICKS = -9;

export const tenths = (time: number): number => Number(time.toFixed(1));

export function ticksOn([from, to]: Extent): readonly Tick[] {
  const step = [1, 2, 5, 10, 20, 50, 100, 200, 500].find((each) => each * 8 >= to - from) ?? 1000;
  const first = Math.ceil(Math.max(from, 0) / step);
  const times = Array.from({ length: 9 }, (_, nth) => (first + nth) * step).filter((at) => at < to);
  return times.map((at, nth) => ({ at, text: nth === 0 ? `${at} ms` : `${at}` }));
}

export const laneName = (name: string, detail = ""): Mark => label(`${name} lane`, name, { detail, width: 0.9 });
export const band = (lane: number, reach = 0.42): Extent => [lane - reach, lane + reach];

export function upright(id: string, at: number, [top, bottom]: Extent, look: Partial<Stroke>): Stroke {
  const ends = [top, bottom].map((lane) => [at, lane] as const);
  return stroke(id, ends, look);
}

export const trueTime = (now: number, lastLane: number): Items => [
  pin(now, AMONG_TICKS, cell("now", { text: `true time ${tenths(now)}`, state: "selected", size: "small" })),
  upright("now line", now, [-0.5, lastLane + 0.45], { style: "strong", over: true }),
];

interface Stamp {
  readonly id: string;
  readonly at: number;
  readonly text: string;
  readonly tint: string;
  readonly lane: number;
  readonly isPending?: boolean;
}

/** Draws each timestamp as a line from its lane down to a tag. Two tags lean apart, with the earlier on the left. */
export function stamps(list: MarkList<Stamp>, tagLane: number): Items {
  const sorted = list.flatMap((one) => one || []).toSorted((a, b) => a.at - b.at);
  return sorted.flatMap(({ id, at, text, tint, lane, isPending }, nth) => {
    const tag = cell(`stamp ${id}`, { text, tint, size: "small", state: isPending ? "pending" : "final" });
    const edge = sorted.length > 1 ? (["end", "start"] as const)[nth] : undefined;
    return [
      upright(`pole ${id}`, at, [lane - 0.42, tagLane], { tint, ...(isPending && { style: "thin" }), over: true }),
      pin(at, tagLane, tag, edge),
    ];
  });
}

export type PastStamp = Pick<Stamp, "id" | "at" | "tint">;

/** Marks earlier timestamps with a bare line across a lane, for a callout to point at. */
export const pastStamps = (list: readonly PastStamp[], lane: number): Items =>
  list.map(({ id, at, tint }) => upright(`stamp ${id}`, at, band(lane), { tint, style: "thin", over: true }));

/** Draws a server's TrueTime interval, which is red if it misses the true time. */
export function intervalPin(
  id: string,
  lane: number,
  tint: string,
  [from, to]: Extent,
  now: number,
  detail?: string,
): Pin {
  const state = from - 0.1 <= now && now <= to + 0.01 ? "context" : "wrong";
  // No time is earlier than the start of the run.
  const words =
    from < 0
      ? { text: `up to ${tenths(to)}`, short: `≤ ${tenths(to)}` }
      : { text: `${tenths(from)} to ${tenths(to)}`, short: `${tenths(from)}–${tenths(to)}` };
  return pin([from, to], band(lane, detail ? 0.45 : 0.32), cell(id, { ...words, detail, tint, state }));
}

export function annsPhone(lock: AlbumWrite | undefined, spin: number, click?: BoardClick): PhoneMark {
  const own = { ...ann, title: "Our album", spin, click };
  if (lock?.told !== undefined) {
    const screen = { icon: "padlock", text: "Private", detail: "Just you two" } as const;
    return phone("Ann", {
      ...own,
      mood: "glad",
      screen,
      status: click ? undefined : { sign: "success", text: "Saved" },
    });
  }
  if (lock?.interrupted !== undefined) return phone("Ann", { ...own, screen: { sign: "unknown", text: "No answer" } });
  if (lock?.began !== undefined)
    return phone("Ann", { ...own, screen: { sign: "waiting", text: "Making it private…" }, status: { text: "" } });
  const screen = { icon: "open padlock", text: "Public", detail: "Anyone can look" } as const;
  return phone("Ann", { ...own, screen, button: click ? undefined : "Make private" });
}

function bensPhone(post: AlbumWrite | undefined, spin: number, click?: BoardClick): PhoneMark {
  const own = { ...ben, title: "Last night", spin, click, screen: { photos: [party] } };
  if (click) return phone("Ben", own);
  if (post?.began === undefined) return phone("Ben", { ...own, button: "Add photo" });
  if (post.told === undefined) return phone("Ben", { ...own, status: { sign: "waiting", text: "Adding…" } });
  return phone("Ben", { ...own, mood: "glad", status: { sign: "success", text: "Added" } });
}

/** Returns whether the photo is dated before a lock that Ann had been told of when Ben began. */
export const isExposed = ({ lock, post }: Writes): boolean =>
  lock?.told !== undefined && post?.told !== undefined && lock.told <= (post.began ?? 0) && post.at < lock.at;

const albumScreens = {
  public: { photos: holiday },
  shared: { photos: [party, ...holiday] },
  exposed: { photos: [party, ...holiday] },
  private: { icon: "padlock", text: "This album is private" },
  undecided: { sign: "waiting", text: "Not known yet" },
  tied: { sign: "unknown", text: "Anybody’s guess" },
} as const;

/** Once the photo has been added, this is the album at the photo's timestamp. */
function albumAt(writes: Writes): keyof typeof albumScreens {
  const { lock, post } = writes;
  if (writes.isJoint) return post?.told === undefined ? "public" : "private";
  if (post?.told === undefined) return lock?.told === undefined ? "public" : "private";
  if (lock?.began === undefined || post.at < lock.at) return "shared";
  if (post.at === lock.at) return "tied";
  return lock.told === undefined ? "undecided" : "private";
}

/** Draws the album as the boss can see it. It is a page and not a phone, because it has not been sent to him. */
function bossView(writes: Writes & Call): PhoneMark {
  const { post } = writes;
  // What Ann has read, anybody could have.
  const leak = writes.reads?.ann?.found === "exposed" ? writes.reads.ann : undefined;
  const wrong = leak !== undefined || isExposed(writes);
  const boss = { name: "The boss", face: "glasses", mood: wrong ? "shocked" : "calm" } as const;
  const status = { text: post?.told === undefined ? "" : `album at ${(leak ?? post).at}`, wrong };
  return phone("boss", {
    ...boss,
    page: true,
    title: "His view",
    screen: albumScreens[wrong ? "exposed" : albumAt(writes)],
    status,
    wrong,
  });
}

function readersPhone(person: typeof ann | typeof ben, read: AlbumRead | undefined): PhoneMark {
  const own = { ...person, title: "Our album" };
  if (!read) return phone(person.name, { ...own, screen: { sign: "unknown", text: "Is it private?" }, button: "Look" });
  const { at, found, isWrong: wrong } = read;
  const screens = {
    public: { icon: "open padlock", text: wrong ? "Public again!" : "Public" },
    exposed: { icon: "open padlock", text: "Still public!" },
    private: { icon: "padlock", text: "Private" },
  } as const;
  return phone(person.name, {
    ...own,
    wrong,
    mood: wrong ? "shocked" : "calm",
    screen: found ? screens[found] : { sign: "waiting", text: "Opening…" },
    status: { text: `read at ${at}`, wrong },
  });
}

interface Call {
  /** Set in a run in which somebody reads the album. */
  readonly reads?: Readonly<Record<"ann" | "ben", AlbumRead | undefined>> | undefined;
  /** Whether Ann has rung Ben. */
  readonly hasCalled: boolean;
  readonly now?: number;
  readonly clicks?: readonly [ann: BoardClick, ben: BoardClick] | undefined;
}

export function albumProps(facts: Writes & Call): Mark {
  const { lock, post, hasCalled, now = 0, clicks, reads, isJoint } = facts;
  const marks = [
    reads?.ann || isJoint ? readersPhone(ann, reads?.ann) : annsPhone(lock, now / 20, clicks?.[0]),
    sign("call", { icon: hasCalled ? "telephone" : undefined, tint: "Ann" }),
    reads && !isJoint ? readersPhone(ben, reads.ben) : bensPhone(post, now / 20, isJoint ? undefined : clicks?.[1]),
    space(0.1),
    bossView(facts),
  ];
  return row(marks, { gap: "tight" });
}

/** Draws the album's history by timestamp: public, then private, with the photo where its timestamp puts it. */
export function albumHistory(writes: Writes, lane: number, [from, to]: Extent): Items {
  const { post, isJoint } = writes;
  const lock = isJoint ? post : writes.lock;
  const lockedAt = lock?.began === undefined ? to : lock.at;
  const exposedAt = post && isExposed(writes) ? post.at : lockedAt;
  // The word stays clear of the photo.
  const publicUntil = post?.began === undefined ? exposedAt : Math.min(post.at, exposedAt);
  const rows = band(lane, 0.45);
  const usual = post?.told === undefined ? "pending" : undefined;
  const print = photo("photo", { ...party, state: isExposed(writes) ? "wrong" : usual });
  const privately = { tint: "Ann", state: lock?.told === undefined ? "pending" : "context" } as const;
  const margin = (to - from) / 90;
  const privateUntil = post?.began !== undefined && post.at - lockedAt > to - post.at ? Math.min(post.at, to) : to;
  return [
    pin([from, publicUntil], rows, cell("public", { text: "public", icon: "open padlock", state: "context" })),
    publicUntil < exposedAt && pin([publicUntil, exposedAt], rows, cell("shared", { state: "context" })),
    exposedAt < lockedAt && pin([exposedAt, lockedAt], rows, cell("exposed", { state: "wrong" })),
    lockedAt < to && pin([lockedAt, to], rows, cell("private", privately)),
    post?.began !== undefined && pin(post.at + margin, band(lane, 0.35), print, "start"),
    lockedAt < to &&
      pin(
        privateUntil - margin,
        lane,
        label("private text", "private", { icon: "padlock", tint: "Ann", align: "end" }),
      ),
  ];
}

interface AlbumFacts extends Writes, Call {
  readonly now: number;
  readonly time: Extent;
  readonly clocks: readonly [a: Clock, b: Clock];
  /** Leaves the top lane free for a slider. */
  readonly isDragged?: boolean;
  readonly past?: readonly PastStamp[];
}

/** A wait of fewer milliseconds than this has no room for words, and is drawn as an instant. */
const BRIEF_WAIT = 2;
/** A bar that takes less than this share of the axis has room only for a name. */
const NARROW_BAR = 0.2;

/** Returns whether Ann and Ben wait at the same time. Their bars then share the lane, one above the other. */
const waitTogether = (one: AlbumWrite | undefined, other: AlbumWrite | undefined): boolean =>
  one?.began !== undefined &&
  other?.began !== undefined &&
  Math.max(one.began, other.began) < Math.min(one.told ?? Infinity, other.told ?? Infinity);

/** Draws how long somebody has waited for a reply. */
function waitItems(
  name: string,
  write: AlbumWrite | undefined,
  other: AlbumWrite | undefined,
  { now, time, clicks, isDragged }: AlbumFacts,
): Items {
  if (write?.began === undefined) return [];
  const { began, told, at } = write;
  const id = `wait ${name}`;
  const isFirst = began < (other?.began ?? Infinity) || (began === other?.began && name === "Ann");
  if (told === undefined || told - began >= BRIEF_WAIT) {
    const isLost = told === undefined && write.interrupted !== undefined;
    const isNarrow = told !== undefined && (told - began) / (time[1] - time[0]) < NARROW_BAR;
    const words = isLost
      ? { text: `${name} is never told`, short: "no reply" }
      : { text: `waits for ${at} to pass`, short: isNarrow ? name : `${name} waits` };
    const bar = cell(id, { ...words, tint: name });
    const rows = waitTogether(write, other) ? band(name === "Ann" ? -0.15 : 0.29, 0.21) : band(0.08, 0.42);
    const span = [began, Math.max(told ?? now, began + 0.5)] as const;
    if (!isNarrow || clicks || isDragged || waitTogether(write, other)) return [pin(span, rows, bar)];
    const beside = label(`${id} text`, `${name} waits`, { tint: name, align: isFirst ? "end" : "start" });
    return [
      pin(span, rows, cell(id, { text: `${Math.round(told - began)} ms`, tint: name })),
      pin(isFirst ? began - 1 : told + 1, 0.08, beside),
    ];
  }
  // The words stand beside the instant, because a box around them would read as a stretch of time.
  const words = label(`${id} text`, `${name} writes`, { tint: name, align: isFirst ? "end" : "start" });
  return [
    pin([began - 0.25, told + 0.25], band(0.08, 0.32), cell(id, { tint: name })),
    pin(began + (isFirst ? -1.3 : 1.3), 0.08, words),
  ];
}

/** In a story, a server's clock stops mattering once it has replied. A user who can still act needs to see it. */
const isOver = (write: AlbumWrite | undefined, { clicks, isDragged }: AlbumFacts): boolean =>
  write?.told !== undefined && !clicks && !isDragged;

/** In a turn, an empty lane between the servers gives their link room to be clicked. */
const bensLane = ({ clicks }: AlbumFacts): number => (clicks ? 3 : 2);

/** Draws a server's present interval, and the one that gave its timestamp once the two are apart. */
function clockItems(group: "A" | "B", interval: Extent, write: AlbumWrite | undefined, facts: AlbumFacts): Items {
  const lane = group === "A" ? 1 : bensLane(facts);
  const tint = group === "A" ? "Ann" : "Ben";
  const { source, began = facts.now, told = began } = write ?? {};
  const isPast = isOver(write, facts);
  // After Ann's wait, A1's interval goes on until Ben writes, so that both clocks are shown at the same moment.
  const until = group === "A" ? Math.max(told, facts.post?.began ?? told) : told;
  const passed = until - began;
  const hasWaited = group === "A" && told - began >= BRIEF_WAIT;
  const last = hasWaited && source && ([source[0] + passed, source[1] + passed] as const);
  const shown = isPast ? last : interval;
  return [
    shown &&
      intervalPin(`interval ${group}`, lane, tint, shown, isPast ? until : facts.now, facts.clicks && "clock now"),
    source &&
      (isPast || source[1] <= interval[0] + 0.1) &&
      intervalPin(`source ${group}`, lane, tint, source, began, facts.clicks && "clock then"),
  ];
}

/** A server never repeats a timestamp, so a second write in the same instant gets one beyond its interval. */
function excessOf({ at, source }: AlbumWrite): string {
  if (!source || at <= Math.ceil(source[1])) return "";
  return at === 1 ? ", the lowest allowed" : `, as ${at - 1} is taken`;
}

export function albumRoot(facts: AlbumFacts): Mark {
  const { now, time, clocks, lock, post, isDragged } = facts;
  const stamp = (name: string, write: AlbumWrite | undefined, lane: number): Stamp | undefined => {
    const isPending = write?.began === undefined;
    return (
      write && {
        ...write,
        text: `${name} ${isPending ? "would get" : "gets"} ${write.at}${excessOf(write)}`,
        tint: name,
        lane,
        isPending,
      }
    );
  };
  const lane = bensLane(facts);
  const readStamp = (name: string, read: AlbumRead | undefined, readLane: number): Stamp | undefined =>
    read && { ...read, text: `${name} reads at ${read.at}`, tint: name, lane: readLane };
  const annsStamp = facts.isJoint ? readStamp("Ann", facts.reads?.ann, 1) : stamp("Ann", lock, 1);
  const bensStamp = readStamp("Ben", facts.reads?.ben, lane) ?? stamp("Ben", post, lane);
  const items = [
    ...clockItems("A", clocks[0].interval, lock, facts),
    ...clockItems("B", clocks[1].interval, post, facts),
    ...albumHistory(facts, lane + 1, time),
    ...pastStamps(facts.past ?? [], lane + 1),
    ...(isOver(lock, facts) && isOver(post, facts) ? [] : trueTime(now, lane)),
    ...stamps([annsStamp, bensStamp], lane + 2),
    ...(isDragged ? [] : [...waitItems("Ann", lock, post, facts), ...waitItems("Ben", post, lock, facts)]),
  ];
  const servers = clocks.map(({ error }, nth): Mark => {
    const id = nth === 0 ? "A1" : "B1";
    return facts.clicks ? server(id, { role: error }) : label(id, `${id}’s clock`, { detail: error, width: 0.9 });
  });
  const heads = [space(), ...(facts.clicks ? servers.toSpliced(1, 0, space()) : servers), laneName("Album"), space()];
  const sizes = facts.clicks ? [0.9, 1.5, 0.4, 1.5, 1, 0.7] : [0.85, 1.25, 1.25, 1.3, 0.75];
  const axis = lanes("time", items, {
    heads,
    sizes: waitTogether(lock, post) && !isDragged ? sizes.with(0, 1.5) : sizes,
    time,
    ticks: ticksOn(time),
    bare: true,
    height: facts.clicks ? 330 : 265,
  });
  return column([albumProps(facts), space(0.1), axis], { gap: "tight" });
}
