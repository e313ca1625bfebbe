// A message's fields as they are written, the bytes that carry them, and the fields that another program reads.
import { ada } from "../../protocols/grpc/payment";
import {
  board,
  propMarks,
  type Box,
  circle,
  clamp,
  definePicture,
  group,
  type Hue,
  isNarrow,
  type Marks,
  measureText,
  pale,
  path,
  phase,
  type PictureView,
  rect,
  red,
  ribbon,
  rich,
  spellNumber,
  type StudyPicture,
  sum,
  target,
  text,
  truncateText,
} from "../chart-kit";
import { asJson, exchange, type ExchangedField, type Settings, sizeOf } from "./old-message";
import { personExchange, personJson } from "./person";
import { adaHues } from "./hues";
import { explainBytes, type ChangeSummary, summariseChange } from "./wire-story";

interface Transfer extends ChangeSummary {
  readonly fields: readonly ExchangedField[];
  readonly jsonBytes: number;
  /** Whether today's program has read the message yet. */
  readonly isRead: boolean;
}

const hex = (byte: number): string => byte.toString(16).padStart(2, "0");
const bytesOf = ({ wire }: ExchangedField): readonly number[] => [...wire.tag, ...wire.bytes];
const wireSize = ({ fields }: Transfer): number => sizeOf(fields.map(({ wire }) => wire));

type Entry = ExchangedField["written"];

/**
 * Returns a field as the reader decodes it. "?" marks a value that depends on the library, such as one that `next` may
 * overwrite.
 */
function readEntry({ read, expected, wire }: ExchangedField, next: ExchangedField | undefined, isRead: boolean): Entry {
  if (!read) return { name: expected?.name ?? "unknown", value: expected ? "?" : "skipped" };
  return !isRead || next?.wire.number === wire.number ? { ...innermost(read), value: "?" } : read;
}

/** Shows a submessage's only field in place of the submessage. */
function innermost(entry: Entry): Entry {
  const [, name, value] = /^\{ (\w+) = (.*) \}$/.exec(entry.value) ?? [];
  return name && value ? { name, value } : entry;
}

function drawCard(number: number, entry: Entry, box: Box, hue: Hue, isLit: boolean, isSmall: boolean): Marks {
  const { name, value } = innermost(entry);
  const radius = isSmall ? 8 : 12;
  const nameEnd = 2 * radius + 19 + measureText(name, { size: isSmall ? 12 : 16, face: "mono" });
  const isTight = box.width < Math.max(125, nameEnd);
  const isPlain = hue === "grey";
  const nameFont = { size: isSmall ? 12 : isTight ? 13 : 16, face: isTight ? "sans" : "mono", bold: !isPlain } as const;
  const valueSize = clamp((box.width - 8) / (0.61 * value.length), isSmall ? 12 : 13, isSmall ? 16 : 24);
  const valueFont = { size: valueSize, face: box.width < 76 ? "sans" : "mono", bold: !isPlain } as const;
  const nameY = box.y + box.height * (isTight ? 0.38 : 0.3);
  // A narrow card has no space beside its name, so put the field number on its upper edge.
  const badge = isTight ? { x: box.x + box.width / 2, y: box.y } : { x: box.x + radius + 11, y: nameY };
  const nameAt = { x: isTight ? badge.x : badge.x + radius + 8, y: nameY };
  return [
    rect(box, {
      fill: pale(hue, isPlain ? 0.2 : 0.24),
      stroke: isLit ? "bright" : isPlain ? pale(hue, 0.6) : hue,
      weight: isPlain && !isLit ? 1 : 2,
      radius: 6,
    }),
    circle(badge, radius, { fill: isPlain ? "ink" : hue }),
    text(badge, String(number), { size: isSmall ? 12 : 15, bold: true, colour: "paper", align: "middle" }),
    text(nameAt, name, { ...nameFont, colour: isPlain ? "ink" : hue, align: isTight ? "middle" : "start" }),
    text({ x: box.x + box.width / 2, y: box.y + box.height * 0.73 }, value, {
      ...valueFont,
      colour: "bright",
      align: "middle",
    }),
  ];
}

/** Wraps each field's bytes into the fewest rows that keep them legible. */
function layOutBytes(fields: readonly ExchangedField[], width: number, isSmall: boolean) {
  const gap = isSmall ? 6 : 18;
  const columnsFor = (rows: number) => fields.map((field) => Math.ceil(bytesOf(field).length / rows));
  const pitchFor = (rows: number) => (width - gap * (fields.length - 1)) / sum(columnsFor(rows));
  const rows = [1, 2].find((count) => pitchFor(count) >= (isSmall ? 19 : 27)) ?? 3;
  return { rows, gap, columns: columnsFor(rows), pitch: pitchFor(rows) };
}

function drawBytes(field: ExchangedField, box: Box, columns: number, rows: number, hue: Hue, isSmall: boolean): Marks {
  const pitch = box.width / columns;
  const rowPitch = box.height / rows;
  const size = clamp(Math.min(pitch * 0.45, rowPitch * 0.55), isSmall ? 12 : 13, 26);
  const font = { size: isSmall ? 12 : 14, colour: hue === "grey" ? "ink" : hue, align: "middle" } as const;
  const y = box.y + box.height + font.size;
  const runs = explainBytes(field);
  const isRoomy = ({ bytes, caption }: (typeof runs)[number]): boolean =>
    measureText(caption, { ...font, bold: true }) <= bytes.length * pitch - 2;
  let offset = 0;
  const captions =
    rows === 1 && runs.every(isRoomy)
      ? runs.map(({ bytes, caption }, at) => {
          offset += bytes.length;
          return text({ x: box.x + (offset - bytes.length / 2) * pitch, y }, caption, { ...font, bold: at === 0 });
        })
      : text(
          { x: box.x + box.width / 2, y },
          `${measureText("field 0", { ...font, bold: true }) > box.width + 2 ? "" : "field "}${field.wire.number}`,
          { ...font, bold: true },
        );
  const cells = bytesOf(field).map((byte, at) => {
    const isTag = at < field.wire.tag.length;
    const x = box.x + (at % columns) * pitch;
    const top = box.y + Math.floor(at / columns) * rowPitch;
    const fill = isTag ? (hue === "grey" ? "ink" : hue) : pale(hue, 0.42);
    return [
      rect({ x: x + 1, y: top, width: pitch - 2, height: rowPitch - 2 }, { fill, radius: 3 }),
      text({ x: x + pitch / 2, y: top + rowPitch / 2 - 1 }, hex(byte), {
        size,
        face: "mono",
        bold: isTag,
        colour: isTag ? "paper" : "bright",
        align: "middle",
      }),
    ];
  });
  return [cells, captions];
}

function draw(data: Transfer, view: PictureView<Transfer>): Marks {
  const { fields } = data;
  const { width, height, progress, previous } = view;
  const isSmall = isNarrow(view);
  const { rows, gap, columns, pitch } = layOutBytes(fields, width, isSmall);
  const cardWidth = (width - 2 - gap * (fields.length - 1)) / fields.length;
  const titleSize = isSmall ? 12 : 15;
  const verdictHeight = isSmall ? 28 : 42;
  // Leave extra space, because a narrow card's badge extends into the title's line.
  const titleHeight = titleSize + (cardWidth < 125 ? (isSmall ? 13 : 19) : 10);
  const cardHeight = clamp(height * 0.14, 54, 88);
  const bytesHeight = Math.max(clamp(height * 0.1, 26, 60), rows * (isSmall ? 18 : 28));
  const fixed = titleHeight + 2 * cardHeight + bytesHeight + titleSize + 8 + verdictHeight;
  const flow = clamp((height - fixed) / 2, titleHeight, 130);
  const bytesTop = titleHeight + cardHeight + flow;
  const bytesBottom = bytesTop + bytesHeight + titleSize + 8;
  const readTop = bytesBottom + flow;
  // After a change of settings, the message stays in place and only its decoded form fades in.
  const sent = previous ? 1 : phase(progress, 0.1, 0.5);
  const received = previous ? phase(progress, 0, 1) : phase(progress, 0.5, 0.9);
  const parts = fields.map((field, at) => {
    const { number } = field.wire;
    const isLit = [view.pointed, view.selected].find((id) => id !== undefined) === String(at);
    const writtenHue = number === data.subject ? "orange" : "grey";
    const isChanged = field.written.name !== field.read?.name;
    const readHue = number !== data.subject ? "grey" : data.isHarmful ? "red" : isChanged ? "blue" : "orange";
    const card = { x: 1 + at * (cardWidth + gap), y: titleHeight, width: cardWidth, height: cardHeight };
    const readCard = { ...card, y: readTop };
    const count = columns[at] ?? 1;
    const x = sum(columns.slice(0, at)) * pitch + at * gap;
    const band = { x, y: bytesTop, width: count * pitch, height: bytesBottom - bytesTop };
    const wash = (hue: Hue) => ({ fill: pale(hue, (hue === "grey" ? 0.13 : 0.2) + (isLit ? 0.18 : 0)) });
    const label = `Field ${number}: ${field.written.name}, bytes ${bytesOf(field).map(hex).join(" ")}`;
    return [
      group(
        [
          path(ribbon({ ...card, height: card.height - 4 }, band), wash(writtenHue)),
          rect({ ...band, y: band.y - 0.5, height: band.height + 1 }, wash(writtenHue)),
          drawBytes(field, { ...band, height: bytesHeight }, count, rows, writtenHue, isSmall),
        ],
        { opacity: sent },
      ),
      drawCard(number, field.written, card, writtenHue, isLit, isSmall),
      group(
        [
          path(ribbon(band, { ...readCard, y: readTop + 4 }), wash(readHue)),
          drawCard(number, readEntry(field, fields[at + 1], data.isRead), readCard, readHue, isLit, isSmall),
        ],
        { opacity: received },
      ),
      target(String(at), band, label),
    ];
  });
  const title = (y: number, words: string, opacity: number): Marks =>
    text({ x: isSmall ? 3 : 8, y }, words, { size: titleSize, bold: true, colour: "bright", opacity });
  const verdictFont = { size: titleSize, bold: true };
  const lift = titleHeight - titleSize / 2 - 1;
  return [
    parts,
    title(titleHeight - lift, "Last year’s program writes", 1),
    title(bytesTop - titleSize + 1, `The ${spellNumber(wireSize(data))} bytes that are sent`, sent),
    title(readTop - lift, "Today’s program reads", received),
    text({ x: width, y: readTop + cardHeight + titleSize + 1 }, truncateText(data.verdict, width, verdictFont), {
      ...verdictFont,
      colour: data.isHarmful ? "red" : "muted",
      align: "end",
      opacity: phase(progress, 0.8, 1),
    }),
  ];
}

const formatEntry = ({ name, value }: Entry): string => `${name} = ${value}`;

function transfer(settings: Settings, isRead: boolean): Transfer {
  const fields = exchange(settings);
  const headline = rich`An order from last year reaches today’s program.`;
  const summary = summariseChange(settings, fields);
  const unread = {
    headline,
    verdict: "Not read yet",
    ...(summary.subject !== undefined && { subject: summary.subject }),
  };
  return { fields, jsonBytes: asJson(settings).length, isRead, ...(isRead ? summary : unread) };
}

const picture: StudyPicture<Settings, Transfer> = {
  motion: { opening: 2000, change: 300 },
  compute: (settings) => transfer(settings, true),
  headline: ({ headline }) => headline,
  draw,
  describe: (data) =>
    `Last year’s program writes ${data.fields.map(({ written }) => formatEntry(written)).join(", ")}, in ` +
    `${wireSize(data)} bytes (${data.jsonBytes} as JSON). Today’s program reads ` +
    `${data.fields.flatMap(({ read }) => (read ? [data.isRead ? formatEntry(read) : read.name] : [])).join(", ")}. ${data.verdict}.`,
  table: ({ fields }) => ({
    columns: ["Number", "Written as", "Bytes", "Read as"],
    rows: fields.map((field) => [
      field.wire.number,
      formatEntry(field.written),
      bytesOf(field).map(hex).join(" "),
      field.read ? formatEntry(field.read) : field.expected ? "depends on the library" : "unknown field, skipped",
    ]),
  }),
};

export const wirePicture = definePicture(picture);

export const personPicture = definePicture<Settings, Transfer>({
  ...picture,
  ignoresSettings: true,
  compute: () => ({
    fields: personExchange,
    jsonBytes: personJson.length,
    isRead: true,
    headline: rich`Only numbers and values are sent, so a field that reuses a number ${red("inherits its old values")}.`,
    subject: personExchange.find(({ outcome }) => outcome === "misread")?.wire.number ?? 0,
    verdict: "Wrong, and no error is raised",
    isHarmful: true,
  }),
});

/** Draws what the shop's records say to Ada, below her order's bytes, if there is room. */
function drawWithAda(data: Transfer, view: PictureView<Transfer>): Marks {
  const field = data.fields.find(({ wire }) => wire.number === data.subject);
  const entry = data.isRead ? field?.read : field?.written;
  if (!entry || view.height < 356) return draw(data, view);
  const height = 44;
  const wrong = data.isHarmful === true;
  const text = `${data.isRead ? "Today" : "Last year"}, her order says “${formatEntry(entry)}”`;
  const detail = wrong ? "That is not what she ordered." : undefined;
  const record = board.message("Ada", { ...ada, mood: wrong ? "shocked" : "calm", text, detail, wrong });
  return [
    draw(data, { ...view, height: view.height - height }),
    propMarks(record, { x: 2, y: view.height - height - 1, width: view.width - 4, height }, adaHues),
  ];
}

/** Stops before the message is read, so that the reader can predict the result. */
export const oldOrderPicture = definePicture<Settings, Transfer>({
  ...picture,
  draw: drawWithAda,
  compute: (settings, _, { text: moves }) => transfer(settings, moves !== ""),
  next: ({ isRead }) => (isRead ? undefined : { label: "Read the order", move: "r" }),
});
