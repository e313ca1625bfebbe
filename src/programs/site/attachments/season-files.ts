// The files beside a season's sessions. One is published only if a page asks for it and it lies in the season's folder.
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { basename, join, posix, relative, sep } from "node:path";
import { isomorphicDecode } from "@exodus/bytes/encoding-lite.js";
import { extendsName, extendsStem, isMarkedAsCopyOf } from "#reading/conflict-copies";
import { decodeText } from "#reading/decode-text";
import { splitIntoLines } from "#reading/markdown/block-model";
import { withoutFrontMatter } from "#reading/markdown/front-matter";
import { mayPublish } from "#reading/publishing/audience";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { mayBePrivateFile } from "#reading/publishing/private-files";
import { hasNewMarks, sharesMostLines } from "#reading/publishing/versions";
import { isDrawingPath } from "#reading/scenes/drawing-steps";
import { safeDecodeUri } from "#reading/model/anchor";
import { findNamedFile, nameKey } from "#reading/model/file-names";
import type { Season } from "#reading/model/session";
import { sessionPath } from "#programs/wire/site-links";
import { type AttachedText, isMarkedText, markedPage, textComment, textOfDrawing, textOfPdf } from "./attached-text";
import { cleanDrawing, drawingText } from "./clean-drawing";
import { contentHash, leavesFolder, listFilesUnder } from "../files";
import type { PublishedText } from "../check/review";
import { publishingHint } from "../check/disclosure";
import type { FolderRefusal } from "../check/members-only";
import { withoutMetadata } from "./image-metadata";
import type { CleanedPdf, PdfCleaner } from "./published-pdf";

interface Source {
  readonly folder: string;
  /** The folder of the season's pages on the site. */
  readonly path: string;
  readonly season: Season;
  /** The text of the folder's plain Markdown files, by name. */
  readonly pages: Readonly<Record<string, string>>;
  readonly folderRefusal?: FolderRefusal;
  readonly contents?: FolderContents;
}

interface FolderContents {
  /** From the season's folder, with forward slashes. */
  readonly names: readonly string[];
  /** Each cleaned PDF, or the reason for leaving it out, by its real path. */
  readonly pdfs: ReadonlyMap<string, CleanedPdf | string>;
}

/** Pages ask for files synchronously, so the PDFs whose names occur in `text` are cleaned beforehand. */
export async function readFolderContents(folder: string, text: string, cleanPdf: PdfCleaner): Promise<FolderContents> {
  const paths = await listFilesUnder(folder);
  const mentioned = nameKey(text.replace(/\\+(?=[^\w\s])/g, "").replace(/(?:%[\da-f]{2})+/gi, safeDecodeUri));
  const pdfs = new Map<string, CleanedPdf | string>();
  for (const path of paths)
    if (/\.pdf$/i.test(path) && mentioned.includes(nameKey(basename(path))) && statSync(path).size <= BYTES_MAX)
      pdfs.set(realpathSync.native(path), await cleanPdf(readFileSync(path)));
  return { names: paths.map((path) => relative(folder, path).split(sep).join("/")), pdfs };
}

interface PublishedFile {
  /** From the site's root. */
  readonly path: string;
  /** In bytes. Absent for a page. */
  readonly size?: number;
}

/** GitHub refuses larger files. */
const BYTES_MAX = 100_000_000;

const scriptInDrawing =
  /<(?:\w+:)?(?:script|iframe|embed|object)\b|<[^<>]*\son\w+\s*=|javascript:|href\s*=\s*["'][^"':]*&#/i;

/** A script in a comment does not run. */
const uncommentedDrawing = (file: string): string =>
  isomorphicDecode(readFileSync(file)).replaceAll(/<!--[^]*?-->/g, "");

/** Empty for a PDF, and for any other file that is not text. */
function textIn(file: string): string {
  const bytes = readFileSync(file);
  const isBinary = decodeText(bytes.subarray(0, 4096)).includes("\0");
  return isBinary || /\.pdf$/i.test(file) ? "" : decodeText(bytes);
}

/** Any text file may have front matter. */
const startsLikeMarkdown = (file: string, text: string): boolean =>
  /\.md$/i.test(file) || /^\s*(?:---|<!--)/.test(text);

const isPlainText = (file: string): boolean => /\.(?:txt|csv|tsv)$/i.test(file);

const isPhoto = (file: string): boolean => /\.(?:png|jpe?g|gif|webp)$/i.test(file);

const markedAsPrivate = "it is marked as private.";

/** Makes the review list a file again whenever it changes. */
export const describeVersion = (name: string, bytes: Uint8Array): string =>
  `${name} (${formatSize(bytes.length)}, version ${contentHash([bytes])})`;

/** Returns the paths, within `folder`, that differ from `parts` as a copy's or an original's would, in one part. */
const relatedPaths = (folder: string, parts: readonly string[]): readonly string[] =>
  parts.flatMap((part, at) => {
    const isExtension = at === parts.length - 1 ? extendsName : extendsStem;
    return readdirSync(join(folder, ...parts.slice(0, at)))
      .filter((name) => isExtension(name, part) || isExtension(part, name))
      .map((name) => parts.with(at, name).join("/"));
  });

/** Returns the path of a text file's copy or original that withholds more, if there is one. */
function morePrivateVersion(folder: string, parts: readonly string[], text: string): string | undefined {
  const own = parts.join("/");
  return relatedPaths(folder, parts).find((path) => {
    const file = join(folder, path);
    if (!existsSync(file) || !statSync(file).isFile() || statSync(file).size > BYTES_MAX) return false;
    const version = textIn(file);
    if (!isMarkedText(version) && !(isPlainText(file) && hasNewMarks(version, text))) return false;
    const isMarked = isMarkedAsCopyOf(path, own) || isMarkedAsCopyOf(own, path);
    return isMarked || [version, version.replace(textComment, "")].some((each) => sharesMostLines(each, text));
  });
}

const aboutFile = "about.md";

export const formatSize = (bytes: number): string =>
  bytes < 950_000 ? `${Math.ceil(bytes / 1000)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`;

export class SeasonFiles {
  /** These fill up as links are followed. The maps' keys are paths on the site. */
  readonly copies = new Map<string, Uint8Array>();
  readonly pages = new Map<string, { readonly name: string; readonly markdown: string }>();
  readonly descriptions: string[] = [];
  readonly versions: string[] = [];
  /** The text of the files in `copies`, for the review and for the gate. */
  readonly texts: PublishedText[] = [];
  readonly attached: AttachedText[] = [];
  readonly warnings: string[] = [];
  readonly #source: Source;
  readonly #results = new Map<string, PublishedFile | undefined>();
  #isClosed = false;

  constructor(source: Source) {
    this.#source = source;
  }

  /** Publishes about.md, if there is one, and returns its Markdown. */
  about(): string {
    const { pages } = this.#source;
    return (
      (Object.hasOwn(pages, aboutFile) && this.publish(aboutFile) && withoutFrontMatter(pages[aboutFile] ?? "")) || ""
    );
  }

  /** `written` is relative to the season's folder. If the file cannot be published, a warning gives the reason. */
  publish(written: string): PublishedFile | undefined {
    const name = this.#find(written);
    if (!this.#results.has(name)) {
      if (this.#isClosed) throw new Error(`A page links to ${name}, which has not been checked. Nothing was written.`);
      const result = this.#tryToPublish(name);
      if (typeof result === "string") this.warnings.push(`${join(this.#source.folder, name)} is left out: ${result}`);
      this.#results.set(name, typeof result === "string" ? undefined : result);
    }
    return this.#results.get(name);
  }

  /** Makes `publish` throw for any further file, which would miss the gate and the review. */
  close(): void {
    this.#isClosed = true;
  }

  #find(written: string): string {
    const name = posix.normalize(written);
    return findNamedFile(name, this.#source.contents?.names ?? []) ?? name;
  }

  /** Returns the published file, or the reason for refusing it. */
  #tryToPublish(name: string): PublishedFile | string {
    const { folder, path, season, pages } = this.#source;
    const session = season.sessions.find(({ fileName }) => fileName === name);
    if (session) return { path: sessionPath(path, session.id) };
    if (!existsSync(join(folder, name))) return "it does not exist.";
    const file = realpathSync.native(join(folder, name));
    const closed = this.#source.folderRefusal?.(join(folder, name));
    if (closed !== undefined) return `${closed}.`;
    const route = relative(realpathSync.native(folder), file);
    const parts = route.split(sep);
    if (leavesFolder(route)) return "it lies outside the season's folder. Copy it there.";
    if (/^(?:notes|labs)$/i.test(parts[0] ?? "") || parts.some((part) => part.startsWith(".")))
      return "notes, simulations and hidden files are never copied.";
    // The resolved name, so that a symbolic link cannot stand in for a private file.
    if (Object.hasOwn(pages, route)) return this.#publishPage(route);
    return this.#refusal(parts, file) ?? this.#copy(parts, file);
  }

  #refusal(parts: readonly string[], file: string): string | undefined {
    const { folder, season } = this.#source;
    const stats = statSync(file);
    if (!stats.isFile()) return "it is not a file.";
    const text = stats.size > BYTES_MAX ? "" : textIn(file);
    if (parts.some(hasPrivateTag) || (startsLikeMarkdown(file, text) && mayBePrivateFile(text))) return markedAsPrivate;
    if (/\.md$/i.test(file)) return "only the Markdown files beside season.md become pages.";
    if (!isPhoto(file) && !isDrawingPath(file) && !isPlainText(file) && !/\.pdf$/i.test(file))
      return "this kind of file may hide comments or metadata. Export it as a PDF, a PNG or a .txt file, or upload it elsewhere and link to it.";
    // A page shows a drawing as an image, which runs nothing, but a visitor could also open it by itself.
    const drawing = isDrawingPath(file) ? uncommentedDrawing(file) : "";
    if (drawing.includes("\0")) return "it is saved as UTF-16. Save it as UTF-8.";
    if (scriptInDrawing.test(drawing)) return "it contains a script.";
    if (stats.size > BYTES_MAX)
      return `it is larger than ${BYTES_MAX / 1_000_000} MB. Upload it elsewhere and link to it.`;
    if (isMarkedText(text)) return markedAsPrivate;
    const version = text === "" ? undefined : morePrivateVersion(folder, parts, text);
    if (version !== undefined)
      return `“${version}” looks like another version of it, and is more private. Merge the two, or rename one.`;
    const attachedAs = this.#readingPaths(file);
    if (attachedAs.length > 0 && !mayPublish(season, "pdfs"))
      return `attached papers are private. ${publishingHint("pdfs")}`;
    const closed = attachedAs.map((path) => this.#source.folderRefusal?.(path)).find(Boolean);
    return closed && `${closed}.`;
  }

  /** Returns the paths by which readings name a file as their own. */
  #readingPaths(file: string): readonly string[] {
    return this.#source.season.sessions
      .flatMap(({ readings }) => readings.flatMap((reading) => reading.file ?? []))
      .map((paper) => join(this.#source.folder, paper))
      .filter((path) => existsSync(path) && realpathSync.native(path) === file);
  }

  /** Returns a file as it is published, or the reason why it cannot be. `file` is the real form of `path`. */
  #cleaned(file: string, path: string): { readonly bytes: Uint8Array; readonly text?: AttachedText } | string {
    if (/\.pdf$/i.test(file)) {
      const pdf = this.#source.contents?.pdfs.get(file) ?? "it cannot be read.";
      if (typeof pdf === "string") return pdf;
      if (markedPage(pdf) > 0) return `page ${markedPage(pdf)} is marked as private.`;
      return { bytes: pdf.bytes, text: textOfPdf(path, this.#readingPaths(file).length > 0 ? "paper" : "slides", pdf) };
    }
    if (isDrawingPath(file)) {
      const bytes = cleanDrawing(readFileSync(file));
      if (!bytes) return "it is not well-formed SVG.";
      const lines = drawingText(bytes).split("\n");
      return lines.some(isMarkedText) ? markedAsPrivate : { bytes, text: textOfDrawing(path, lines, textIn(file)) };
    }
    if (isPhoto(file)) {
      const bytes = withoutMetadata(readFileSync(file));
      return bytes ? { bytes } : "its metadata cannot be removed. Save it as JPEG or PNG.";
    }
    const text = textIn(file);
    if (text === "" && statSync(file).size > 0) return "it is not plain text.";
    // A static host seldom names an encoding, so a browser needs the byte order mark.
    const bytes = Buffer.from((/[^\0-\x7F]/.test(text) ? "\uFEFF" : "") + text);
    return { bytes, text: { path, kind: "text", lines: splitIntoLines(text) } };
  }

  #copy(parts: readonly string[], file: string): PublishedFile | string {
    const original = join(this.#source.folder, ...parts);
    const cleaned = this.#cleaned(file, original);
    if (typeof cleaned === "string") return cleaned;
    const { bytes, text } = cleaned;
    const name = parts.join("/");
    const path = `${this.#source.path}files/${parts.map(encodeURIComponent).join("/")}`;
    if (this.copies.has(path)) return { path, size: bytes.length };
    this.descriptions.push(`The file ${name} (${formatSize(bytes.length)})`);
    this.versions.push(describeVersion(name, bytes));
    if (text) this.attached.push(text);
    if (text && text.kind !== "paper")
      this.texts.push({ place: name, lines: text.lines.flatMap((line) => line.trim() || []), isPlain: true });
    this.copies.set(path, bytes);
    return { path, size: bytes.length };
  }

  #publishPage(name: string): PublishedFile {
    this.descriptions.push(`The page ${name}`);
    if (name === aboutFile) return { path: "index.html#about" };
    const path = `${this.#source.path}pages/${encodeURIComponent(name.replace(/\.md$/i, ""))}.html`;
    this.pages.set(path, { name, markdown: withoutFrontMatter(this.#source.pages[name] ?? "") });
    return { path };
  }
}
