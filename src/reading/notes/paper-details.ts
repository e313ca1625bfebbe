// Makes a notes file readable without the extension: the paper's details go into its front matter, each quotation's
// page becomes a link, and notes give their page and colour. Only lines that we wrote, and that the user has left
// alone, are changed. The anchors file records those lines.
import { isObject, stringOrEmpty } from "#base/json";
import { upgradeTitle } from "./compat/note-upgrades";
import type { Session } from "../model/session";
import { parseAnchorsFile, serializeAnchorsFile } from "./anchors-file";
import { plainAttribution } from "./citation-block";
import { titleWith, withAnnotationsHeading } from "./edit-notes-file";
import { type Properties, propertiesOf, withFileId, withProperties, withTagChange } from "./front-matter";
import { type Note, readingOfNote } from "../model/note";
import { completedAnchors, type NoteFileContents, parseFiles, readNotes, reasonNotToWrite } from "./notes";
import { type NoteBlock, noteBlocks, serializeNotesFile } from "./notes-file";
import { withPageAndColour } from "./notes-heading";
import { linkLabel, paperLink } from "./paper-link";
import { sourceName } from "../model/citation";
import { copiedTags } from "./paper-tags";
import { uniqueBy } from "#base/maps";
import { mainReadings } from "../path/steps";
import { publicSession } from "../publishing/privacy";
import { asRecordedPapers, isStillListed, type RecordedPaper, recordedPapers } from "./recorded-papers";

export interface DetailsOptions {
  /** The prefix of links to this extension. */
  readonly linkBase: string;
  /** The key of the main paper's BibTeX entry, if that is not its id. */
  readonly citekey?: string | undefined;
  /** Set if another file holds the reader's notes on the paper, and with them its citation key and aliases. */
  readonly isSecondary?: boolean | undefined;
  /** Set if the session no longer exists, so that the file knows more about its paper than `session` does. */
  readonly keepsProperties?: boolean | undefined;
  /** The papers that the notes may be on, although the session no longer lists them. */
  readonly replaced?: readonly RecordedPaper[] | undefined;
  /** The URL of the main paper's PDF. */
  readonly pdf?: string | undefined;
  /** The fingerprint of that PDF. If it is unknown, the file keeps the one that it records. */
  readonly fingerprint?: string | undefined;
  /** The id by which the file is found. */
  readonly id?: string | undefined;
  /** The paper's tags in the library and, if the reader has just changed them there, those that it showed before. */
  readonly tags?: readonly string[] | undefined;
  readonly formerTags?: readonly string[] | undefined;
}

const stringsIn = (value: unknown): Properties =>
  Object.fromEntries(Object.entries(isObject(value) ? value : {}).map(([key, each]) => [key, stringOrEmpty(each)]));

/** Idempotent. Returns the texts unchanged if they must not be written. */
export function withPaperDetails(
  texts: NoteFileContents,
  session: Session,
  {
    linkBase,
    citekey,
    pdf,
    fingerprint,
    id: fileId,
    tags,
    formerTags,
    isSecondary,
    keepsProperties,
    replaced = [],
  }: DetailsOptions,
): NoteFileContents {
  const file = parseFiles(texts, session);
  const { anchors } = file;
  if (!anchors || texts.markdown === "" || reasonNotToWrite(texts, anchors) !== undefined) return texts;
  const main = session.readings.find(({ id }) => id === session.paper);
  const written = stringsIn(anchors["properties"]);
  const wanted = main ? propertiesOf(main, isSecondary ? undefined : (citekey ?? main.id), pdf, session.short) : {};
  const properties = keepsProperties ? written : wanted;
  const notes = new Map(readNotes(texts.markdown, texts.anchors, session).notes.map((note) => [note.id, note]));
  const cited = new Set([...notes.values()].map(({ citation }) => citation?.reading));
  const sources = Object.fromEntries(
    session.readings.filter(({ id }) => cited.has(id)).map((reading) => [reading.id, sourceName(reading)]),
  );
  const formerSources = stringsIn(anchors["sources"]);
  const attribution = ({ id, citation, cited: raw }: NoteBlock, note: Note): string => {
    const source = citation && sources[citation.reading];
    if (!citation || source === undefined) return raw;
    const formerLabel = linkLabel(formerSources[citation.reading] ?? source, citation);
    const plain = `> ${plainAttribution(citation)}`;
    const linked = `> — ${paperLink(linkBase, source, { ...citation, heading: note.citation?.heading }, { note: id })}`;
    return raw
      .replace(/^>.*(?=\s*$(?![^]))/m, (line) => (line === plain ? linked : line))
      .replace(`— ${formerLabel}(`, () => `— ${linkLabel(source, citation)}(`);
  };
  const completed = parseAnchorsFile(completedAnchors(texts, session));
  const describe = (block: NoteBlock, note: Note): NoteBlock => {
    const heading = withPageAndColour(block.heading, note);
    const title = upgradeTitle(block, heading, file.eol) ?? titleWith(block, heading, file.eol);
    return { ...block, title, cited: attribution(block, note) };
  };
  const parts = file.parts.map((part) => {
    const note = part.kind === "note" ? notes.get(part.id) : undefined;
    // A note without a time of creation was typed into the file. A second one with the same id is not the note.
    if (part.kind !== "note" || !note?.created || !notes.delete(part.id)) return part;
    return describe(part, note);
  });
  const described = { ...file, parts };
  const [wasHeading, isHeading] = [file, described].map((each) => noteBlocks(each)[0]?.title.startsWith("#"));
  const markdown = serializeNotesFile(wasHeading && !isHeading ? withAnnotationsHeading(described) : described);
  const subjects = mainReadings(publicSession(session)).map(({ id }) => id);
  const annotated = new Set([...notes.values()].map(readingOfNote));
  const listed = session.readings
    .filter(({ id }) => subjects.includes(id) || annotated.has(id))
    .map((reading) => publicSession(session).readings.find(({ id }) => id === reading.id) ?? reading)
    .map((reading) => {
      const former = recordedPapers(anchors).find((paper) => !paper.notes && isStillListed(paper, [reading]));
      return { ...reading, fingerprint: (reading.id === main?.id && fingerprint) || former?.fingerprint };
    });
  const papers = uniqueBy([...asRecordedPapers(listed), ...replaced], (paper) => JSON.stringify(paper));
  const detailed = withProperties(markdown, written, properties, file.eol);
  if (detailed === undefined)
    return { markdown, anchors: serializeAnchorsFile({ ...completed, id: fileId, sources, papers }) };
  const tagged = tags ? withTagChange(detailed, formerTags ?? copiedTags(anchors), tags, file.eol) : detailed;
  const copied = tags && { tags: tags.length === 0 ? undefined : tags };
  return {
    markdown: fileId === undefined ? tagged : withFileId(tagged, fileId, file.eol),
    anchors: serializeAnchorsFile({ ...completed, id: fileId, properties, ...copied, sources, papers }),
  };
}
