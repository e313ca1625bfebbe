// Three pictures on a canvas of 600 × 376, of which the settings choose one.
import {
  type Board,
  type BoardArrow,
  type CellMark,
  draw,
  type LabelMark,
  type MarkList,
  type Pin,
  type Stroke,
  sum,
  type View,
} from "../lab-kit";
import { caption } from "./narration";
import { equivalentOrder } from "./properties";
import { awaitedRows, isDeadlocked, showsVersions } from "./protocol";
import {
  type Config,
  currentValues,
  database,
  isActive,
  isDone,
  newestVersions,
  people,
  runSerially,
  sceneOf,
  serialOrders,
  type State,
  type TransactionTypes,
  valuesOf,
  type Version,
  type Who,
  workloadOf,
} from "./state";

type Items = MarkList<Pin | Stroke>;
type Look = Partial<CellMark>;
interface Scene {
  readonly items: Items;
  readonly arrows?: readonly BoardArrow[];
}

const box = (id: string, x: number, y: number, width: number, height: number, look: Look): Pin =>
  draw.box(x, y, width, height, draw.cell(id, look));

const note = (id: string, x: number, y: number, text: string, look: Partial<LabelMark> = {}): Pin =>
  draw.pin(x, y, draw.label(id, text, { width: 2, ...look }));

const line = (id: string, from: number, to: number, y: number, look: Partial<Stroke> = { style: "faint" }) =>
  draw.stroke(
    id,
    [from, to].map((x) => [x, y] as const),
    look,
  );

/** Draws Ann and Ben in the top corners. */
const actors = (run: Config, width: number): Items =>
  people.map((who, side) => {
    const x = side * (600 - width);
    return draw.pin([x, x + width], [0, 54], draw.person(who, { tint: who, role: workloadOf(run)[who].role }));
  });

/** Draws a named time axis, which runs `drop` below its name. */
const lane = (who: Who, y: number, drop = 0): Items => [
  note(`${who} lane`, 0, y, who, { tint: who, align: "start" }),
  line(`${who} axis`, 52, 600, y + drop),
];

// The database between the two transactions' private copies of its rows, above a timeline of their statements.

type Here = View<TransactionTypes>;

/** The width of a private copy, and the position and height of the rows. Versions need a heading and a wider store. */
const layoutOf = (run: Config) =>
  showsVersions(run) ? { width: 138, top: 134, height: 52 } : { width: 172, top: 100, height: 66 };

const panel = (id: string, title: string, x: number, width: number): Pin =>
  draw.pin([x, x + width], [62, 292], draw.column([draw.space()], { id, title }));

const verdict = (id: string, x: number, text: string, isGood: boolean): Pin =>
  note(`${id} verdict`, x, 270, text, { tone: isGood ? "good" : "bad", detail: "" });

const onCall = (id: string, x: number, count: number): Pin => verdict(id, x, `${count || "nobody"} on call`, count > 0);

function rowBox(id: string, x: number, width: number, row: number, look: Look, run: Config): Pin {
  const { top, height } = layoutOf(run);
  return box(id, x, top + row * (height + 12), width, height, look);
}

function rowContent(row: number, value: number, version: string, run: Config): Look {
  const { names, format } = workloadOf(run);
  const name = names[row];
  const text = format(value);
  if (run.settings.workload === "rota") return { text: people[row], detail: text, icon: value ? "telephone" : "sleep" };
  return run.settings.workload === "seats"
    ? { text: `${name}: ${text}`, short: text, detail: version }
    : { text, detail: name };
}

function footer(state: State, who: Who, x: number, run: Config): Pin | false {
  const { read, draft, status } = state[who];
  const total = sum(valuesOf(read).map((value, row) => draft[row] ?? value));
  if (read.includes(null)) return false;
  if (run.settings.workload === "rota")
    return status === "aborted" ? verdict(who, x, status, false) : onCall(who, x, total);
  if (run.settings.workload === "report")
    return who === "Ann" && verdict(who, x, `total £${total}`, total === sum(workloadOf(run).start));
  return !isActive(state[who]) && verdict(who, x, status, status === "committed");
}

function privateCopy(state: State, who: Who, run: Config): Items {
  const { read, draft, status } = state[who];
  const { last } = state;
  const { width } = layoutOf(run);
  const x = who === "Ann" ? 0 : 600 - width;
  const rows = read.map((version, row) => {
    const id = `${who} ${row}`;
    const isDraft = draft[row] !== null;
    if (!version) return rowBox(id, x + 10, width - 20, row, { state: "empty" }, run);
    const hasChanged = last?.did === "abort" && last.who === who && last.rows.includes(row);
    const look: Look = {
      ...rowContent(row, draft[row] ?? version.value, `saw version ${version.nth}`, run),
      state: hasChanged ? "wrong" : isDraft && status !== "committed" ? "pending" : "context",
      tint: isDraft ? who : (version.by ?? "data"),
    };
    return rowBox(id, x + 10, width - 20, row, look, run);
  });
  const title = showsVersions(run) ? "Copy" : run.settings.control === "snapshot" ? "Snapshot" : "Private copy";
  return [panel(`${who} panel`, title, x, width), ...rows, footer(state, who, x + width / 2, run)];
}

const storedId = (row: number, version: Version | null | undefined, run: Config): string =>
  showsVersions(run) ? `row ${row} v${version?.nth}` : `row ${row}`;

function storedRow(x: number, width: number, row: number, version: Version, isKept: boolean, run: Config): Pin {
  const content = rowContent(row, version.value, `version ${version.nth}`, run);
  const look: Look = isKept ? { ...content, tint: version.by ?? "data" } : { ...content, state: "discarded" };
  return rowBox(storedId(row, version, run), x, width, row, look, run);
}

function latestRows(state: State, run: Here): Items {
  const isRota = run.settings.workload === "rota";
  return [
    panel("store", database, 214, 172),
    ...newestVersions(state).map((version, row) => storedRow(224, 152, row, version, true, run)),
    // The callout of a violation takes the place of the rule.
    isRota && !run.violation && note("rule", 300, 27, "One doctor must stay on call", { tone: "strong", width: 1.1 }),
    isRota && onCall("store", 300, sum(currentValues(state))),
  ];
}

/** Draws a column for each version, and outlines the one that Ann reads. */
function allVersions(state: State, view: Here): Items {
  const xOf = (nth: number): number => 62 + nth * 124;
  const columns = view.initial.stateOf(database).rows.flatMap((first, row) => {
    const kept = state.rows[row] ?? [];
    const isKept = (version: Version): boolean => kept.some(({ nth }) => nth === version.nth);
    return [...first, ...kept.filter(({ by }) => by)].map((one) =>
      storedRow(xOf(one.nth), 104, row, one, isKept(one), view),
    );
  });
  const x = xOf(state.Ann.start);
  const isReading = isActive(state.Ann);
  return [
    panel("store", database, 168, 264),
    isReading && box("snapshot", x - 9, 98, 122, 186, { state: "pending", tint: "Ann" }),
    isReading && note("snapshot name", x + 52, 268, "her snapshot", { tint: "Ann" }),
    ...[1, 2].map((nth) => nth <= state.clock && note(`head ${nth}`, xOf(nth) + 52, 117, `version ${nth}`)),
    ...columns,
  ];
}

function arrowsOf(state: State, run: Config): readonly BoardArrow[] {
  if (!state.last) return [];
  const { who, did, rows } = state.last;
  return newestVersions(state).flatMap((newest, row): readonly BoardArrow[] => {
    const ends = { id: `${who} ${did} ${row}`, from: `${who} ${row}`, to: storedId(row, newest, run) };
    if (did === "abort" && rows.includes(row)) return [{ ...ends, headless: true, text: "≠", state: "broken" }];
    if (did === "abort") return state[who].read[row]?.at === newest.at ? [{ ...ends, headless: true, text: "=" }] : [];
    if (did === "write" || !rows.includes(row)) return [];
    if (did === "commit") return [{ ...ends, tint: who, weight: "thick" }];
    return [{ ...ends, from: storedId(row, state[who].read[row], run), to: ends.from, weight: "thick" }];
  });
}

function timeline(view: Here): Items {
  const eventsIn = (steps: Here["steps"]) => steps.flatMap(({ stateOf }) => stateOf(database).last ?? []);
  const events = eventsIn(view.steps);
  const pitch = 548 / Math.max(eventsIn(view.whole.steps).length, 5);
  const boxes = events.map(({ who, did }, at) => {
    const isWasted = events.slice(at).some((later) => later.who === who && later.did === "abort");
    const state = did === "abort" ? "wrong" : isWasted ? "discarded" : did === "commit" ? "final" : "context";
    const short = did === "commit" ? "✓" : did === "abort" ? "×" : did.charAt(0);
    return box(`event ${at}`, 52 + at * pitch, who === "Ann" ? 308 : 344, pitch - 3, 28, {
      text: did,
      short,
      tint: who,
      state,
    });
  });
  return [...lane("Ann", 322), ...lane("Ben", 358), ...boxes];
}

const copiesScene = (state: State, view: Here): Scene => ({
  items: [
    ...actors(view, 172),
    ...(showsVersions(view) ? allVersions(state, view) : latestRows(state, view)),
    ...people.flatMap((who) => privateCopy(state, who, view)),
    ...timeline(view),
  ],
  arrows: arrowsOf(state, view),
});

// The wait-for graph as a ring, above a chart of how long each lock was held.

/** Retries can go on for ever, so the chart shows only this many steps. */
const CHARTED_STEPS = 12;

function lockedRow(state: State, row: number, value: number, run: Config): Pin {
  const { names, format } = workloadOf(run);
  const [holder, sharer] = people.filter((who) => state[who].locks[row]);
  const draft = holder ? (state[holder].draft[row] ?? null) : null;
  const words =
    draft === null ? { text: format(value) } : { text: `${format(value)} → ${format(draft)}`, short: format(draft) };
  const look: Look = holder
    ? { icon: "padlock", tint: sharer ? "data" : holder }
    : { icon: "open padlock", state: "context" };
  return box(`row ${row}`, 218, 2 + row * 172, 164, 58, { ...look, ...words, detail: names[row] });
}

/** Draws a client with an edge for each row that it holds or waits for. */
function client(state: State, who: Who, run: Config): Items {
  const mirror = (x: number): number => (who === "Ann" ? x : 600 - x);
  const edges = state.rows.flatMap((_, row) => {
    const y = 31 + row * 172;
    const waits = awaitedRows(state, who, run).includes(row);
    if (!waits && !state[who].locks[row]) return [];
    const points = [
      [mirror(212), y],
      [mirror(148), y],
      [mirror(148), row ? 154 : 80],
    ] as const;
    const style = !waits ? undefined : isDeadlocked(state, run) ? "wrong" : "dashed";
    const align = who === "Ann" ? "end" : "start";
    return [
      draw.stroke(`${who} edge ${row}`, waits ? points.toReversed() : points, {
        smooth: true,
        arrow: true,
        tint: who,
        style,
      }),
      note(`${who} says ${row}`, mirror(140), y, waits ? "waits for" : "held by", { tint: who, align }),
    ];
  });
  return [
    box(who, mirror(148) - 32, 85, 64, 64, { icon: "person", tint: who, shape: "disc", state: "context" }),
    note(`${who} name`, mirror(56), 117, who, { detail: workloadOf(run)[who].role }),
    ...edges,
  ];
}

/** Draws a bar for each lock, stacked in the order in which they were taken. */
function lockBars(who: Who, view: View<TransactionTypes>): Items {
  const history = view.steps.slice(-CHARTED_STEPS).map(({ stateOf }) => stateOf(database)[who]);
  const span = Math.min(Math.max(view.whole.steps.length, 7), CHARTED_STEPS);
  const base = who === "Ann" ? 320 : 374;
  const xOf = (step: number): number => 52 + (step * 470) / span;
  const bars = history.flatMap(({ locks }, from) =>
    workloadOf(view).names.flatMap((text, row) => {
      const earlier = history[from - 1]?.locks ?? [];
      if (!locks[row] || earlier[row]) return [];
      const end = history.findIndex((later, at) => at > from && !later.locks[row]);
      const level = locks.filter((lock, at) => lock && (earlier[at] || at <= row)).length;
      const x = xOf(end < 0 ? history.length : end);
      const isAborted = history[end]?.status === "aborted";
      const look: Look = { text, short: "", icon: "padlock", tint: who, state: isAborted ? "discarded" : "final" };
      const hasEnded = level === 1 && end >= 0 && history.slice(end).every((later) => !later.locks.some(Boolean));
      return [
        box(`${who} lock ${row} ${from}`, xOf(from), base - level * 27, x - xOf(from), 25, look),
        hasEnded && isAborted && note(`${who} end`, x + 8, base - 14, "aborted", { align: "start", tone: "bad" }),
        hasEnded && !isAborted && note(`${who} end`, x + 8, base - 14, "released", { align: "start", tone: "good" }),
      ];
    }),
  );
  return [...lane(who, base - 14, 14), ...bars];
}

const locksScene = (state: State, view: View<TransactionTypes>): Scene => ({
  items: [
    ...currentValues(state).map((value, row) => lockedRow(state, row, value, view)),
    ...people.flatMap((who) => [...client(state, who, view), ...lockBars(who, view)]),
    isDeadlocked(state, view) && box("deadlock", 232, 96, 136, 42, { text: "Deadlock", state: "wrong", shape: "pill" }),
    line("divider", 0, 600, 244),
    note("phase 1", 0, 256, "Phase 1: acquire locks", { align: "start", tone: "strong" }),
    people.some((who) => state[who].status === "committed") &&
      note("phase 2", 600, 256, "Phase 2: release them", { align: "end", tone: "strong" }),
  ],
});

// The two serial orders, above the order in which the statements really ran.

interface Access {
  readonly who: Who;
  readonly does: "reads" | "writes";
  readonly value: number | undefined;
}
interface Schedule {
  readonly name: string;
  readonly accesses: readonly Access[];
  /** Undefined until both transactions have committed. */
  readonly result: { readonly value: number | undefined; readonly isRight: boolean } | undefined;
}

function serialSchedule(order: readonly Who[], isShown: boolean, view: View<TransactionTypes>): Schedule {
  const turns = isShown ? runSerially(order, workloadOf(view)) : [];
  const accesses = turns.flatMap(({ who, before, after }): readonly Access[] => [
    { who, does: "reads", value: before[0] },
    { who, does: "writes", value: after[0] },
  ]);
  const result = isShown ? { value: accesses.at(-1)?.value, isRight: true } : undefined;
  return { name: `One at a time: ${order.join(", then ")}`, accesses, result };
}

/** Leaves out the attempts that were aborted. */
function realSchedule(state: State, view: View<TransactionTypes>): Schedule {
  const events = view.steps.flatMap(({ stateOf }) => {
    const then = stateOf(database);
    return then.last ? [{ ...then.last, ...then[then.last.who] }] : [];
  });
  const accesses = events.flatMap(({ who, did, read, draft }, at): readonly Access[] => {
    if (events.slice(at).some((later) => later.who === who && later.did === "abort")) return [];
    return [
      did === "read" ? { who, does: "reads", value: read[0]?.value } : { who, does: "writes", value: draft[0] ?? 0 },
    ];
  });
  const isRight = equivalentOrder(state, view) !== undefined;
  return {
    name: "What really happens",
    accesses,
    result: isDone(state) ? { value: currentValues(state)[0], isRight } : undefined,
  };
}

function track({ name, accesses, result }: Schedule, nth: number): Items {
  const y = [98, 190, 316][nth] ?? 0;
  const lookOf = ({ who, does, value }: Access): Look => ({
    text: `£${value}`,
    detail: `${who} ${does}`,
    tint: who,
    state: does === "reads" ? "context" : "final",
  });
  const cells = [0, 1, 2, 3].map((at) => {
    const access = accesses[at];
    return box(`step ${nth} ${at}`, at * 120, y, 116, 56, access ? lookOf(access) : { state: "empty" });
  });
  const outcome: Look = !result
    ? { state: "empty" }
    : {
        text: `£${result.value}`,
        ...(result.isRight ? { state: "selected", sign: "success" } : { state: "wrong", sign: "failure" }),
      };
  return [
    note(`track ${nth}`, 2, y - 15, name, { tone: "strong", align: "start" }),
    ...cells,
    line(`gives ${nth}`, 480, 508, y + 28, { arrow: true, style: result ? "strong" : "faint" }),
    box(`result ${nth}`, 512, y, 78, 56, outcome),
  ];
}

function ordersScene(state: State, view: View<TransactionTypes>): Scene {
  const serial = serialOrders.map((order, nth) => serialSchedule(order, nth < state.ordersShown, view));
  const start = note("start", 300, 27, `The balance starts at £${workloadOf(view).start[0]}`, { width: 1.1 });
  const tracks = [...serial, realSchedule(state, view)].flatMap(track);
  return { items: [...actors(view, 172), start, line("divider", 0, 600, 272), ...tracks] };
}

const scenes = { copies: copiesScene, locks: locksScene, orders: ordersScene };

export function picture(_: unknown, view: View<TransactionTypes>): Board<never> {
  const { items, arrows = [] } = scenes[sceneOf(view)](view.stateOf(database), view);
  const root = draw.plot("stage", items, { x: [0, 600], y: [0, 376], width: 450, height: 300 });
  const description = (view.step && caption(view.step, view)) ?? "Ann and Ben are about to start their transactions.";
  return draw.board<never>(root, { description, arrows, omits: [database] });
}
