// One version of a paper's PDF. It stamps new citations with its fingerprint, and places those that were made
// on another version. No note is rewritten until the reader accepts its new place.
import { textWithListings } from "#reading/articles/listing-text";
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { Citation } from "#reading/model/note";
import { hasCrop } from "#reading/model/note";
import { readFormulas } from "../read-formulas";
import { followArea } from "./follow-area";
import { quotationOf } from "#reading/papers/quotations/quoted-text";
import { landmarkOf } from "#reading/papers/quotations/landmarks";
import type { PageLabels } from "#reading/papers/structure/page-labels";
import { ignoring } from "#programs/wire/failures";
import type { Note } from "#programs/wire/note";
import { Queue } from "#programs/wire/queue";
import { areaAt, doubtAt, type NoteLocation, onPage, pageAt } from "../../notes/note-location";
import { localStorageIfAllowed, trySetItem } from "../../platform/stored";
import { waitUntilIdle } from "../extract-text";
import type { PaperHost } from "../paper-host";
import { drawArea, drawAreas } from "../previews/draw-float";
import { loadAreaPicture, pixelsOf } from "./area-picture";
import { citationAt, citedLocation, headingAt, withCode, withQuotation } from "./citations";
import type { TextLayerMap } from "./text-layer-map";
import { describeOutcomes, type Outcome } from "./version-message";

export interface PaperFileContent {
  readonly pdf: PDFDocumentProxy;
  readonly fingerprint: string;
  readonly textLayers: TextLayerMap;
  readonly labels: PageLabels;
}

/** The search for an area or a page. Until it ends, `location` is where the note was made. */
interface Search {
  location: NoteLocation;
  readonly done: Promise<unknown>;
}

export class PaperVersion {
  readonly #content: PaperFileContent;
  readonly #host: PaperHost;
  readonly #onFollowed: () => void;
  /** By citation. */
  readonly #searches = new Map<string, Search>();
  readonly #queue = new Queue();

  /** `onFollowed` is called whenever the result of `locationOf` has changed. */
  constructor(content: PaperFileContent, host: PaperHost, onFollowed: () => void) {
    this.#content = content;
    this.#host = host;
    this.#onFollowed = onFollowed;
  }

  isSourceOf({ version }: Citation): boolean {
    return version === this.#content.fingerprint;
  }

  citationAt(location: NoteLocation): Citation {
    const { fingerprint: version, textLayers, labels } = this.#content;
    const page = pageAt(location) ?? 1;
    const span = location.kind === "passage" ? textLayers.locate(location.quote, page) : undefined;
    const heading = headingAt(textLayers.passages.paper, span, page, areaAt(location));
    const citation = { ...citationAt(location, this.#host.reading, labels.labelOf), ...(heading && { heading }) };
    if (location.kind === "passage") {
      const code = span && textWithListings(textLayers.passages, span);
      if (code?.includes("\n")) return { ...withCode(citation, code), version };
      // A draft may have been started on an earlier version.
      return span ? { ...withQuotation(citation, quotationOf(textLayers.passages, span).text), version } : citation;
    }
    const landmark = landmarkOf(textLayers.passages.paper, page, areaAt(location));
    return { ...citation, version, ...(landmark && { landmark }) };
  }

  /** Returns the heading above a citation's place. Undefined unless this is a saved article that has the place. */
  headingOf(citation: Citation): string | undefined {
    const { textLayers } = this.#content;
    const { paper } = textLayers.passages;
    if (!paper.lines[0]?.isInArticle) return undefined;
    const location = this.locationOf(citation);
    const page = pageAt(location) ?? 1;
    const span = location.kind === "passage" ? textLayers.locate(location.quote, page) : undefined;
    const isFound = location.kind === "passage" ? span !== undefined : !doubtAt(location);
    return isFound ? headingAt(paper, span, page, areaAt(location)) : undefined;
  }

  /** Reads the glyphs of a passage, so that `citationAt` quotes its symbols correctly. */
  async prepare(location: NoteLocation | undefined): Promise<void> {
    const { pdf, textLayers } = this.#content;
    const span = location?.kind === "passage" && textLayers.locate(location.quote, location.page ?? 1);
    if (span) await readFormulas(pdf, textLayers.passages, span);
  }

  /** Corrects a citation that was made before `prepare` had finished. One that the reader has reworded stays. */
  async corrected(citation: Citation): Promise<Citation> {
    const { textLayers } = this.#content;
    const location = this.#citedLocation(citation);
    const span = location.kind === "passage" && textLayers.locate(location.quote, location.page ?? 1);
    if (!span || citation.isCode || !this.isSourceOf(citation)) return citation;
    await this.prepare(location);
    const isUnprepared = withQuotation(citation, quotationOf(textLayers.passages, span, new Map()).text) === citation;
    return isUnprepared ? withQuotation(citation, quotationOf(textLayers.passages, span).text) : citation;
  }

  /** Whether a citation needs a picture, as even an unmarked quotation does if its text may be wrong. */
  needsPicture(citation: Citation): boolean {
    if (hasCrop(citation)) return true;
    const { textLayers } = this.#content;
    const location = this.#citedLocation(citation);
    const span = location.kind === "passage" && textLayers.locate(location.quote, location.page ?? 1);
    return !!span && !citation.isCode && quotationOf(textLayers.passages, span).areas.length > 0;
  }

  /** Draws an area, or the lines of a passage with formulas. Returns undefined if this PDF has no such thing there. */
  async draw(location: NoteLocation): Promise<HTMLCanvasElement | undefined> {
    const { pdf, textLayers } = this.#content;
    if (location.kind === "area") return drawArea(pdf, location.page, location.area);
    const span = location.kind === "passage" && textLayers.locate(location.quote, location.page ?? 1);
    await this.prepare(location);
    const areas = span ? quotationOf(textLayers.passages, span).areas : [];
    return areas.length > 0 ? drawAreas(pdf, areas, { intent: "print" }) : undefined;
  }

  /** Starts to search for an area or a page from another version, if that has not been done. */
  locationOf(citation: Citation): NoteLocation {
    const location = this.#citedLocation(citation);
    if (location.kind === "passage") return { ...location, isSameFile: this.isSourceOf(citation) };
    return this.#search(citation)?.location ?? location;
  }

  /** Like `locationOf`, once any search has ended. */
  async finalLocationOf(citation: Citation): Promise<NoteLocation> {
    await this.#search(citation)?.done;
    return this.locationOf(citation);
  }

  /**
   * Says what became of the reader's notes from other versions, and which is the first to need attention. Returns
   * undefined if there is nothing to say, or if this was the last version to be reported on.
   */
  async report(
    notes: readonly Note[],
  ): Promise<{ readonly message: string; readonly first: Note | undefined } | undefined> {
    const storage = localStorageIfAllowed();
    const key = `idsrg.pdfVersion ${this.#host.reading}` as const;
    const earlier = notes.flatMap((note) =>
      note.author === undefined && note.citation && !this.isSourceOf(note.citation)
        ? [[note, note.citation] as const]
        : [],
    );
    if (earlier.length === 0 || storage?.getItem(key) === this.#content.fingerprint) return undefined;
    const outcomes: Outcome[] = [];
    for (const [, citation] of earlier) outcomes.push(await this.#outcomeOf(citation));
    trySetItem(storage, key, this.#content.fingerprint);
    const message = describeOutcomes(
      outcomes,
      earlier.some(([, { version }]) => version !== undefined),
    );
    return message === undefined
      ? undefined
      : { message, first: earlier.find((_, at) => outcomes[at] !== "kept")?.[0] };
  }

  async #outcomeOf(citation: Citation): Promise<Outcome> {
    const location = await this.finalLocationOf(citation);
    const { textLayers } = this.#content;
    if (location.kind !== "passage") return doubtAt(location)?.kind ?? "kept";
    if (textLayers.locate(location.quote, location.page ?? 1)) return "kept";
    await waitUntilIdle();
    return textLayers.follow(location).kind;
  }

  #citedLocation(citation: Citation): NoteLocation {
    return citedLocation(citation, this.#content.labels.pageOf(citation.page) ?? 1);
  }

  #search(citation: Citation): Search | undefined {
    const isComparable = citation.version !== undefined || citation.picture !== undefined;
    if (citation.quotation.trim() !== "" || !isComparable || this.isSourceOf(citation)) return undefined;
    const key = JSON.stringify(citation);
    if (this.#searches.has(key)) return this.#searches.get(key);
    const former = this.#citedLocation(citation);
    const lost = onPage(pageAt(former) ?? 1, areaAt(former), { kind: "lost" });
    // One at a time, because each renders parts of pages.
    const done = this.#queue.run(async () => {
      search.location = await this.#follow(citation).catch(ignoring("the note is shown as lost", lost));
      this.#onFollowed();
    });
    const search: Search = { location: former, done };
    this.#searches.set(key, search);
    return search;
  }

  async #follow(citation: Citation): Promise<NoteLocation> {
    const { pdf, textLayers, labels } = this.#content;
    const saved = await loadAreaPicture(citation.picture, this.#host);
    const { lines } = textLayers.passages.paper;
    const { kind, page, area } = await followArea(lines, citation, labels.pageOf(citation.page), {
      saved: saved && pixelsOf(saved),
      draw: async (number, box) => pixelsOf(await drawArea(pdf, number, box)),
    });
    return onPage(page, area, kind === "kept" ? undefined : { kind, picture: saved?.toDataURL() });
  }
}
