// Reads the authors' names below a paper's title.
import { attachAccents } from "../text/accents";
import { isNextLine, type PaperLine } from "../text/lines";
import { normalizeGlyphs, type TextPiece } from "../text/text-piece";

/** How many lines below the title may hold authors. */
const bylineMax = 60;

const affiliationPattern =
  /universi|institut|laborator|\blabs?\b|college|school|department|\bdept\b|research|corporation|\bcorp\b|\bllc\b|gmbh|\binc\b|\bltd\b|cent(er|re)\b|compan|comput|science|technolog|systems|engineering|@|\b(group|project|paper|abstract|report|draft|member|fellow|the|google|microsoft|facebook|amazon|yahoo|vmware|intel|international|ibm|mit|csail|inria|epfl|eth|uc|usa|street|avenue|road|tech)\b/i;
const personNamePattern =
  /^\p{Lu}[\p{L}.'’-]*(?: (?:van|von|v\.|der|den|del|de|da|di|dos|du|la|le|\p{Lu}[\p{L}.'’-]*)){1,4}$/u;

export const isProse = ({ text }: PaperLine): boolean => (text.match(/(?:^| )\p{Ll}{2,}/gu) ?? []).length >= 5;

interface BylineRow {
  readonly line: PaperLine;
  /** With a comma wherever the layout separates two names. */
  readonly text: string;
}

/** `below` are the lines that follow the title, and `pieces` those of its page. */
export function authorsIn(below: readonly PaperLine[], pieces: readonly TextPiece[]): readonly string[] {
  const end = below.findIndex(
    (line, index) =>
      /^(a ?b ?s ?t ?r ?a ?c ?t|summary|(\w\.? )?introduction)/i.test(line.text) ||
      (isProse(line) && isNextLine(line, below[index + 1] ?? line)),
  );
  const rows = joinWrappedNames(
    below.slice(0, end < 0 ? bylineMax : Math.min(end, bylineMax)).map((line) => ({
      line,
      text: separatedText(pieces.slice(line.pieces[0], line.pieces[1] + 1)),
    })),
  );
  const style = rows.find(({ text }) => namesIn(text).length > 0)?.line;
  // Authors share the style of the first name. Affiliations use another font, or a word such as "University".
  const styled = rows.filter(
    ({ line, text }) =>
      style !== undefined &&
      Math.abs(line.height - style.height) < 0.5 &&
      (line.font === style.font || namesIn(text).length > 2),
  );
  const isAddress = (row: BylineRow): boolean =>
    /\b\d{4,}/.test(row.text) ||
    (row.line !== style && styled.some(({ line, text }) => isNextLine(line, row.line) && isAffiliation(text)));
  return [...new Set(styled.filter((row) => !isAddress(row)).flatMap(({ text }) => namesIn(text)))];
}

const isAffiliation = (text: string): boolean => affiliationPattern.test(text) && namesIn(text).length === 0;

/** Replaces wide gaps and footnote marks with commas. */
function separatedText(pieces: readonly TextPiece[]): string {
  const visible = pieces.filter(({ text, rotated }) => text.trim() !== "" && rotated !== true);
  const [main] = visible.toSorted((one, other) => other.text.length - one.text.length);
  if (!main) return "";
  const parts = visible.map(({ text, x, y, height }, index) => {
    if (height < 0.85 * main.height && y > main.y + 0.15 * main.height) return ",";
    const before = visible[index - 1];
    const gap = before ? (x - before.x - before.width) / main.height : 0;
    return (gap > 0.75 ? "\t" : gap > 0.12 ? " " : "") + text;
  });
  // OCR leaves wide gaps inside a name too, so a gap counts only after a complete name.
  const joined = parts
    .join("")
    .split("\t")
    .reduce(
      (text, cell) => text + (/[^\s,]+ +[^\s,]*[^\s,.] *$/.test(text.replace(/.*\band\b/i, "")) ? "," : " ") + cell,
    );
  return attachAccents(normalizeGlyphs(joined).replaceAll(/\s+/g, " "));
}

/** Joins a list of names with its next line if it breaks off after a first name or an initial. */
function joinWrappedNames(rows: readonly BylineRow[]): readonly BylineRow[] {
  const joined: BylineRow[] = [];
  for (const row of rows) {
    const last = joined.at(-1);
    const breaksOff = last && /(?:,|\band) ?\p{Lu}\p{Ll}+(?: \p{Lu}\.)*$/u.test(last.text);
    if (breaksOff && namesIn(last.text).length > 1 && last.line.font === row.line.font)
      joined[joined.length - 1] = { line: last.line, text: `${last.text} ${row.text}` };
    else joined.push(row);
  }
  return joined;
}

/** Returns the names at the start of a line, up to the first part that is not one: "Marc Shapiro, INRIA, Paris". */
export function namesIn(text: string): readonly string[] {
  const parts = text
    .normalize("NFC")
    .replace(/^by /i, "")
    .replaceAll(/\([^()]*\)|\b(?:(?:senior|student|life|associate)[ ,]+)?(?:member|fellow)[ ,]+IEEE|\bJr\.?/gi, ",")
    .split(/[,;&*∗†‡§¶⋆·•_\d]+|\band\b/i)
    .map((part) => part.trim().replaceAll(/(?<=\b\p{Lu}\.)(?=\p{Lu}\p{L})/gu, " "))
    .filter((part) => /\p{L}/u.test(part));
  const end = parts.findIndex((part) => !personNamePattern.test(part) || affiliationPattern.test(part));
  return parts.slice(0, end < 0 ? undefined : end).map((name) => (/\p{Ll}/u.test(name) ? name : titleCase(name)));
}

const titleCase = (name: string): string => name.replaceAll(/(?<=\p{L})\p{L}+/gu, (rest) => rest.toLowerCase());
