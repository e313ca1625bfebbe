// Validates the *props* on a board, such as phones and photos. A user's file runs without type-checking.
import type { CellMark, Face, Pixels, PropMark } from "#simulator/views/diagram/board/contract";
import { iconNames } from "#simulator/views/diagram/board/icons";

/** Throws unless `value` is valid. `path` names the field, as in "screen.text". */
type Check = (value: unknown, path: string) => void;

const expecting =
  (wanted: string, isValid: (value: unknown) => boolean): Check =>
  (value, path) => {
    if (isValid(value)) return;
    const found = typeof value === "number" ? String(value) : JSON.stringify(value);
    throw new Error(`“${path}” must be ${wanted}, but it is ${found}.`);
  };

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;
const text = expecting("a string", (value) => typeof value === "string");
const number = expecting("a finite number", Number.isFinite);
const oneOf = (...choices: readonly unknown[]): Check =>
  expecting(`one of ${choices.join(", ")}`, (value) => choices.includes(value));

const listOf =
  (item: Check): Check =>
  (value, path) => {
    expecting("an array", Array.isArray)(value, path);
    if (Array.isArray(value)) for (const [index, each] of value.entries()) item(each, `${path}[${index}]`);
  };

type Fields = Readonly<Record<string, Check>>;

function record(required: Fields, optional: Fields = {}): Check {
  const checks = Object.entries({ ...optional, ...required });
  return (value, path) => {
    expecting("an object", isObject)(value, path);
    if (!isObject(value)) return;
    for (const [name, check] of checks) {
      const field: unknown = Reflect.get(value, name);
      if (field !== undefined || name in required) check(field, path === "" ? name : `${path}.${name}`);
    }
  };
}

export const faces = ["long hair", "short hair", "bun", "curls", "glasses"] satisfies Face[] as readonly string[];
export const moods = ["calm", "glad", "sad", "shocked"];

const symbols = {
  sign: oneOf("success", "failure", "unknown", "waiting", "agrees", "disagrees"),
  icon: oneOf(...iconNames),
};
const owner = {
  name: text,
  face: oneOf(...faces),
  mood: oneOf(...moods),
};
const notice = record({ text }, { detail: text, ...symbols });
const pixelsMax = 512;
const coloursMax = 256;
const side = expecting(
  `a whole number from 1 to ${pixelsMax}`,
  (value) => Number.isInteger(value) && Number(value) >= 1 && Number(value) <= pixelsMax,
);
const pixels: Check = (value, path) => {
  record({ width: side, height: side, palette: listOf(number) }, { subject: text })(value, path);
  const { width, height, bytes, palette } = value as Pixels;
  // The array may come from another realm, where `instanceof` fails.
  if (Object.prototype.toString.call(bytes) !== "[object Uint8Array]" || bytes.length !== width * height)
    throw new Error(`“${path}.bytes” must be a Uint8Array with one byte for each pixel.`);
  const isCovered = palette.length === coloursMax || bytes.every((byte) => byte < palette.length);
  if (palette.length > coloursMax || !isCovered)
    throw new Error(`“${path}.palette” must have a colour for every byte, and at most ${coloursMax}.`);
};
const subject: Check = (value, path) =>
  (isObject(value) ? pixels : oneOf("party", "hills", "sea", "tree"))(value, path);
const photo = record({ of: subject }, { state: oneOf("pending", "wrong", "missing", "unknown", "empty") });
const length = expecting("a positive number", (value) => Number.isFinite(value) && Number(value) > 0);
const colour = expecting(
  "a colour such as #ff9900",
  (value) => typeof value === "string" && /^#(?:[\da-f]{3,4}|[\da-f]{6}|[\da-f]{8})$/i.test(value),
);
const hue = oneOf(
  "blue",
  "orange",
  "purple",
  "teal",
  "yellow",
  "red",
  "green",
  "grey",
  "faint",
  "muted",
  "ink",
  "paper",
);
const look = { key: text, hue, tint: text, opacity: number };
const words = record(
  { text, x: number, y: number },
  { ...look, tone: oneOf("bad"), size: length, align: oneOf("start", "middle", "end") },
);
const outline = record(
  { d: text },
  { ...look, x: number, y: number, scale: number, colour, weight: number, share: number },
);
const portrait = record({ face: owner.face, x: number, y: number, size: length }, { key: text, mood: owner.mood });
const part: Check = (value, path) => {
  if (value === false || value === undefined) return;
  if (isObject(value) && "face" in value) portrait(value, path);
  else if (isObject(value) && "text" in value) words(value, path);
  else outline(value, path);
};
const folder = record({ name: text }, { photo });
const entry = record({ id: text, text, amount: text }, { state: oneOf("old", "new", "right", "wrong", "unknown") });
const lists = { messages: listOf(notice), photos: listOf(photo), folders: listOf(folder) };

const screen: Check = (value, path) => {
  const [list, second] = Object.entries(lists).filter(([name]) => isObject(value) && name in value);
  if (second) throw new Error(`“${path}” may have only one of ${Object.keys(lists).join(", ")}.`);
  const check = list ? record(Object.fromEntries([list])) : notice;
  check(value, path);
};

const checks: Readonly<Record<PropMark["kind"], Check>> = {
  phone: record({ screen }, { ...owner, title: text, status: notice, button: text, spin: number }),
  message: record({ text }, { ...owner, ...symbols, detail: text }),
  photo,
  folder,
  statement: record({ title: text, entries: listOf(entry), balance: text }),
  illustration: record(
    { across: length, down: length, parts: listOf(part), description: text },
    { concealed: listOf(part) },
  ),
  sign: record({}, symbols),
};

function checkMark(mark: { readonly id: string }, check: Check): void {
  try {
    check(mark, "");
  } catch (error) {
    throw new Error(`In “${mark.id}”, ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  }
}

/** Throws if a cell has invalid pixels. */
export function checkCellPixels(cell: CellMark): void {
  if (cell.pixels !== undefined) checkMark(cell, record({ pixels }));
}

/** Throws if a prop is invalid. Otherwise returns the prop and those of its parts that have ids. */
export function checkProp(mark: PropMark): readonly { readonly id: string; readonly tint?: string | undefined }[] {
  checkMark(mark, checks[mark.kind]);
  const entries = mark.kind === "statement" ? mark.entries : [];
  return [{ id: mark.id, tint: mark.tint }, ...entries.map(({ id }) => ({ id }))];
}
