// Validates a *board*: the tree of drawing elements (*marks*) that a simulation's `picture` returns. A user's file runs
// without type-checking, so a mistake has to be caught here, where it can be reported as an error of that file.
import type { NodeId } from "#simulator/kernel/protocol";
import type {
  Board,
  BoardComparison,
  CellMark,
  LogsMark,
  Mark,
  MarkList,
  NodeMark,
} from "#simulator/views/diagram/board/contract";
import { present } from "#simulator/views/diagram/board/draw";
import { iconNames } from "#simulator/views/diagram/board/icons";
import { calloutOf } from "#simulator/views/diagram/board/masking";
import { allMarks } from "#simulator/views/diagram/board/tree";
import { type CallGuard, callWithFallback } from "./call-guard";
import { checkCellPixels, checkProp, faces, moods } from "./check-prop";
import { rejectRemovedFields } from "./removed-fields";

const textFields = ["id", "text", "short", "detail", "heading", "title", "name", "role", "tint", "badge"];
const choices: Readonly<Record<string, readonly unknown[]>> = {
  icon: iconNames,
  figure: iconNames,
  face: faces,
  mood: moods,
  size: ["tiny", "small", "narrow", "medium", "large"],
  state: ["final", "pending", "context", "empty", "discarded", "wrong", "selected", "unused"],
  route: ["around", "straight", "bow", "rim", "fan", "elbow", "flow", "arch", "side"],
  shape: ["box", "pill", "disc", "cylinder", "rack"],
  sign: ["success", "failure", "refusal"],
  tone: ["strong", "good", "bad"],
  align: ["start", "middle", "end"],
  style: ["faint", "thin", "thick", "strong", "dashed", "wrong", "area"],
};
const arrowChoices = { ...choices, state: ["pending", "context", "refused", "lost", "broken"] };
const comparisonSigns = ["agrees", "disagrees", "success", "failure", "outranked"];
/** The most votes that a quorum may need. Each is drawn as a dot, so this limits the work. */
const PIPS_MAX = 100;

function checkFields<T extends object>(item: T, allowed = choices): T {
  const where = (): string => ("id" in item && typeof item.id === "string" ? `In “${item.id}”` : "On a board");
  for (const [field, value] of Object.entries(item)) {
    if (value === undefined) continue;
    if (typeof value !== "string" && textFields.includes(field))
      throw new Error(`${where()}, “${field}” must be a string, but it is ${JSON.stringify(value)}.`);
    if (allowed[field]?.includes(value) === false)
      throw new Error(`${where()}, “${field}” must be one of ${allowed[field].join(", ")}, but it is “${value}”.`);
  }
  return item;
}

function checkNumbers(id: string, numbers: readonly unknown[]): void {
  if (numbers.every(Number.isFinite)) return;
  const wrong = numbers.flat(2).filter((value) => !Number.isFinite(value));
  if (wrong.length > 0)
    throw new Error(`In “${id}”, a position or size is ${String(wrong[0])} instead of a finite number.`);
}

function checkPips(id: string, needs: number): void {
  if (!Number.isInteger(needs) || needs < 0 || needs > PIPS_MAX)
    throw new Error(`“${id}” must need between 0 and ${PIPS_MAX} votes, but needs ${needs}.`);
}

/** Returns the tag that shows the value that a cell has replaced, if any. */
function replacedIn({ id, replaced }: CellMark): readonly object[] {
  if (replaced === undefined) return [];
  const tag = typeof replaced === "string" ? { text: replaced } : replaced;
  if (typeof tag?.text !== "string")
    throw new Error(`In “${id}”, “replaced” must be a string or { text, tint }, but it is ${JSON.stringify(tag)}.`);
  return [{ ...tag, id: `${id} replaced` }];
}

function checkComparison(comparison: BoardComparison): BoardComparison {
  const { id, between, sign = "" } = comparison;
  if (!Array.isArray(between) || between.length !== 2 || between[0] === between[1])
    throw new Error(`In “${id}”, “between” must list the ids of two different marks.`);
  checkFields({ ...comparison, sign }, { sign: comparisonSigns });
  return comparison;
}

function checkKind(where: string, kind: Mark["kind"], marks: MarkList<Mark>): void {
  const wrong = present(marks).find((mark) => mark.kind !== kind);
  if (wrong) throw new Error(`In draw.logs, ${where} must be a ${kind}, but it is a ${wrong.kind}.`);
}

/** Validates the parts of a set of logs that are not marks. Returns those that have ids. */
function checkLogs({ rows, heads = [], summary, client, cards, legend = [] }: LogsMark): readonly object[] {
  const letters = present(cards);
  checkKind(
    "the head of a row",
    "disc",
    rows.map(({ head }) => head),
  );
  checkKind("each cell", "cell", [
    ...[...rows, ...letters].flatMap(({ cells = [] }) => cells),
    ...letters.map(({ status }) => status),
  ]);
  const labels = [...heads, summary, ...rows.map(({ note }) => note), ...letters.map(({ verdict }) => verdict)];
  checkKind("each heading, note and verdict", "label", labels);
  const ends = new Set([client?.head.id, ...rows.map(({ head }) => head.id)]);
  for (const { id, from, to, state = "" } of letters) {
    checkFields({ id, state }, { state: ["sent", "blocked", "delivered", "superseded"] });
    if (!Array.isArray(to) || to.length === 0 || ![from, ...to].every((end) => ends.has(end)))
      throw new Error(`In “${id}”, “from” must be the head of a row, and “to” a list of such heads.`);
  }
  const timers = rows.flatMap(({ head }) => (head.timer === undefined ? [] : { id: `${head.id} timer` }));
  return [...letters.map((card) => ({ ...card, state: undefined })), ...timers, ...legend];
}

/** Validates a mark's numbers. Returns the mark and its parts, whose fields and ids the caller then checks. */
function itemsOf(mark: Mark): readonly object[] {
  switch (mark.kind) {
    case "space":
      checkNumbers("space", [mark.size ?? 1]);
      return [];
    case "callout":
      return mark.focus ? [mark.focus] : [];
    case "time bar":
      if (!(mark.to > mark.from)) throw new Error(`The time bar “${mark.id}” must end after it begins.`);
      return [mark, ...mark.lanes.flat()];
    case "quorum": {
      checkPips(mark.id, mark.needs);
      if (!Array.isArray(mark.votes as unknown)) throw new Error(`In “${mark.id}”, “votes” must be an array.`);
      const pips = Array.from({ length: Math.max(mark.needs, mark.votes.length) }, (_, at) => mark.votes[at] ?? "");
      return [
        mark,
        ...pips.map((vote, at) => ({ ...(typeof vote === "object" ? vote : { text: vote }), id: `${mark.id} ${at}` })),
      ];
    }
    case "plot":
    case "ring":
    case "lanes": {
      checkNumbers(
        mark.id,
        mark.items.flatMap((item): readonly unknown[] => (item.kind === "pin" ? [item.x, item.y] : item.points)),
      );
      const strokes = mark.items.filter(({ kind }) => kind === "stroke");
      if (mark.kind !== "lanes") return [mark, ...strokes];
      checkNumbers(mark.id, [mark.time, mark.now ?? 0, mark.sizes ?? []]);
      const ports =
        mark.now === undefined ? [] : mark.heads.flatMap((head) => ("id" in head ? { id: `${head.id} now` } : []));
      return [mark, ...strokes, ...ports];
    }
    case "disc":
      checkPips(mark.id, mark.votes?.needs ?? 0);
      checkNumbers(mark.id, [mark.size ?? 1]);
      return [{ ...mark, size: undefined }];
    case "phone":
    case "message":
    case "photo":
    case "folder":
    case "statement":
    case "illustration":
    case "sign":
      checkNumbers(mark.id, [mark.width ?? 1, mark.height ?? 1]);
      return checkProp(mark);
    case "cell":
      checkCellPixels(mark);
      return [mark, ...replacedIn(mark)];
    case "logs":
      return checkLogs(mark);
    case "grid":
      return [mark, ...mark.rows.filter((row) => !("kind" in row))];
    case "row":
    case "column":
    case "person":
    case "server":
    case "store":
    case "label":
      return [mark];
    default:
      if (Array.isArray(mark))
        throw new Error(
          "The board has an array where one mark is expected. Wrap the array in draw.row or draw.column.",
        );
      throw new Error(`A board has no mark of the kind “${String(Reflect.get(mark, "kind"))}”.`);
  }
}

/** Returns the ids that arrows and callouts may refer to. Throws if an item is invalid, or an id is used twice. */
export function idsOn(board: Board): ReadonlySet<unknown> {
  const marks = allMarks(board.root);
  const arrows = present(board.arrows);
  const overlays = [...present(board.capsules), ...present(board.dividers)];
  const items = [
    ...[...marks.flatMap(itemsOf), ...overlays, board.focus ?? {}].map((item) => checkFields(item)),
    ...arrows.map((arrow) => checkFields(arrow, arrowChoices)),
    ...present(board.comparisons).map(checkComparison),
  ];
  for (const { on, at = [] } of present(board.grips)) checkNumbers(on, at);
  for (const [id, watch] of Object.entries(board.watches ?? {})) if (watch) checkFields({ ...watch, id });
  const ids = new Set<unknown>();
  for (const id of items.map((item) => ("id" in item ? item.id : undefined))) {
    if (id === undefined || id === null) continue;
    if (ids.has(id)) throw new Error(`The board has two marks with the id “${String(id)}”.`);
    ids.add(id);
  }
  return ids;
}

/** Returns the ids that a board's arrows, overlays and callouts refer to, but that none of its marks has. */
function danglingIds(board: Board, ids: ReadonlySet<unknown>): readonly string[] {
  return [
    ...present(board.arrows).flatMap(({ from, to }) => [from, to].flat()),
    ...[...present(board.capsules), ...present(board.dividers)].flatMap(({ cells }) => cells),
    ...present(board.comparisons).flatMap(({ between }) => between),
    ...allMarks(board.root)
      .filter((mark) => mark.kind === "callout")
      .flatMap(({ focus }) => focus?.on ?? []),
    ...(board.focus?.on ?? []),
    ...present(board.grips).map(({ on }) => on),
  ].filter((id) => !ids.has(id));
}

// prettier-ignore
const nodeOptions: Readonly<Record<Exclude<keyof NodeMark, "kind" | "id">, 1>> = {
  name: 1, role: 1, holds: 1, tint: 1, icon: 1, badge: 1, node: 1, leads: 1, nameAt: 1, figure: 1, face: 1, mood: 1,
  timer: 1, size: 1, votes: 1, faint: 1, click: 1,
};

/** Returns a warning for each option of a node that nothing draws, such as a phone's `status` on a server. */
function ignoredOptions({ root }: Board): readonly string[] {
  return allMarks(root).flatMap((mark) => {
    if (!["person", "server", "store", "disc"].includes(mark.kind)) return [];
    const { kind, ...options } = mark;
    const known = Object.keys(nodeOptions);
    return Object.keys(options)
      .filter((name) => name !== "id" && !known.includes(name))
      .map((name) => `draw.${kind} ignores the option “${name}”. It has ${known.join(", ")}.`);
  });
}

/** Laying out a board cannot be interrupted, and routing takes longer with both its arrows and its marks. */
const boardLimits = { marks: 2000, arrows: 100, product: 10_000 };

function checkSize({ root, arrows, capsules, dividers, comparisons }: Board): void {
  const marks = allMarks(root).length;
  const lines =
    present(arrows).length + present(capsules).length + present(dividers).length + present(comparisons).length;
  if (marks > boardLimits.marks || lines > boardLimits.arrows || marks * lines > boardLimits.product)
    throw new Error(`The board is too large to draw: it has ${marks} marks, and ${lines} arrows and overlays.`);
}

/** A board without the arrows and overlays that referred to missing marks. Tests require `dangling` to be absent. */
export type AdaptedBoard = Board & { readonly dangling?: readonly string[] };

/**
 * Throws if the board is invalid. Otherwise returns it with its `message` function guarded. A reference to a missing
 * mark is an error in a user's file; a built-in picture is drawn without it, since its reader could not fix it.
 */
export function adaptBoard(board: Board, nodes: readonly NodeId[], calls: CallGuard): AdaptedBoard {
  const ids = idsOn(board);
  if (calls.isSandboxed) checkSize(board);
  rejectRemovedFields("callout", calloutOf(board));
  if (calls.warn) for (const warning of ignoredOptions(board)) calls.warn(warning);
  const missing = nodes.find((node) => !ids.has(node) && !board.omits?.includes(node));
  if (missing !== undefined)
    throw new Error(`The board needs a person, a server or a store for the node “${missing}”.`);
  const message: NonNullable<Board["message"]> = (...envelope) =>
    callWithFallback(calls, () => checkFields(board.message?.(...envelope) ?? {}), undefined);
  const dangling = danglingIds(board, ids);
  if (dangling.length === 0) return { ...board, message };
  if (calls.catchesErrors) throw new Error(`The board refers to “${dangling[0]}”, but no mark has that id.`);
  const exist = (references: readonly string[]): boolean => references.every((id) => ids.has(id));
  return {
    ...board,
    message,
    dangling,
    arrows: present(board.arrows).filter(({ from, to }) => exist([from, to].flat())),
    capsules: present(board.capsules).filter(({ cells }) => exist(cells)),
    dividers: present(board.dividers).filter(({ cells }) => exist(cells)),
    comparisons: present(board.comparisons).filter(({ between }) => exist(between)),
  };
}
