// Decides what an import adds to My papers. Importing the same papers again adds nothing.
import type * as vscode from "vscode";
import { normaliseTags, type PaperDetails } from "#reading/notes/paper-index";
import { uniquePaperId } from "#reading/papers/identity/paper-session";
import { normaliseWords } from "#reading/words";
import type { ListedPaper } from "./paper-list";

export interface IncomingPaper {
  readonly details: PaperDetails;
  readonly tags: readonly string[];
  readonly pdf: IncomingPdf | undefined;
}

export interface IncomingPdf {
  readonly file: vscode.Uri;
  /** Undefined if the file has not been read. */
  readonly fingerprint: string | undefined;
}

export interface KnownPaper extends ListedPaper {
  /** Undefined if the paper has no file, or that file is missing. */
  readonly pdf: IncomingPdf | undefined;
  /** The last known location of a missing file. */
  readonly formerFile?: vscode.Uri | undefined;
}

/** What becomes of one paper. `pdf` is set only if the file is to be linked. */
interface Addition extends IncomingPaper {
  readonly id: string;
  /** The entry of My papers that the paper turned out to be. */
  readonly listed: KnownPaper | undefined;
}

/** What a paper is recognised by. Either may be unknown. */
interface Keys {
  readonly file: string | undefined;
  readonly citation: string | undefined;
}

/** A guessed title may be a running head or a file's name, so only checked details identify a paper. */
const citationKey = (details: PaperDetails | undefined): string | undefined =>
  details?.confirmed
    ? [normaliseWords(details.title), details.year, normaliseWords(details.authors?.[0] ?? "")].join("/")
    : undefined;

const fileKey = (pdf: IncomingPdf | undefined): string | undefined => pdf && (pdf.fingerprint ?? pdf.file.toString());

/** Finds values by file and by citation. An unknown key matches nothing, and the last value added under a key wins. */
class Lookup<Value> {
  readonly #byFile = new Map<string, Value>();
  readonly #byCitation = new Map<string, Value>();

  add({ file, citation }: Partial<Keys>, value: Value): void {
    if (file) this.#byFile.set(file, value);
    if (citation) this.#byCitation.set(citation, value);
  }

  find({ file, citation }: Keys): { readonly sameFile: Value | undefined; readonly sameCitation: Value | undefined } {
    return {
      sameFile: file ? this.#byFile.get(file) : undefined,
      sameCitation: citation ? this.#byCitation.get(citation) : undefined,
    };
  }
}

/** A paper that was only viewed, or was removed, is recognised by its file alone. */
function lookupOf(papers: readonly KnownPaper[]): Lookup<KnownPaper> {
  const lookup = new Lookup<KnownPaper>();
  for (const paper of papers) {
    lookup.add({ file: paper.fingerprint }, paper);
    lookup.add({ file: fileKey(paper.pdf) }, paper);
    if (paper.isInMyPapers) lookup.add({ citation: citationKey(paper.details) }, paper);
  }
  return lookup;
}

/** Prefers one of My papers with the same file, then one with the same citation, then any other with the same file. */
function findKnownPaper(keys: Keys, known: Lookup<KnownPaper>): KnownPaper | undefined {
  const { sameFile, sameCitation } = known.find(keys);
  return sameFile?.isInMyPapers ? sameFile : (sameCitation ?? sameFile);
}

/** Returns the id that an earlier entry of this import was given, if it is the same paper. */
function findRepeatedId(
  keys: Keys,
  assigned: Lookup<string>,
  additions: ReadonlyMap<string, Addition>,
): string | undefined {
  const { sameFile, sameCitation } = assigned.find(keys);
  if (sameFile !== undefined || sameCitation === undefined) return sameFile;
  // Two entries that have different files are different papers, however alike their citations.
  const haveDifferentFiles = keys.file !== undefined && additions.get(sameCitation)?.pdf !== undefined;
  return haveDifferentFiles ? undefined : sameCitation;
}

/** The details that the reader has checked are kept. They gain only a citation key, and only if they have none. */
function detailsToKeep(listed: PaperDetails | undefined, incoming: PaperDetails): PaperDetails {
  if (!listed?.confirmed) return incoming;
  const citekey = listed.citekey ?? incoming.citekey;
  return citekey ? { ...listed, citekey } : listed;
}

/** Returns one addition for each distinct paper. `papers` includes those that were only viewed, or were removed. */
export function planAdditions(incoming: readonly IncomingPaper[], papers: readonly KnownPaper[]): readonly Addition[] {
  const known = lookupOf(papers);
  const takenIds = new Set(papers.map(({ id }) => id));
  const assigned = new Lookup<string>();
  const additions = new Map<string, Addition>();
  for (const { details, tags, pdf } of incoming) {
    const keys = { file: fileKey(pdf), citation: citationKey(details) };
    const match = findKnownPaper(keys, known);
    // A viewed or removed paper gets its id back, and with it its progress and notes.
    const id = match?.id ?? findRepeatedId(keys, assigned, additions) ?? uniquePaperId(details.title, takenIds);
    // The first entry on a paper supplies its details and its file. Later ones add their tags.
    const soFar = additions.get(id);
    const listed = match?.isInMyPapers ? match : soFar?.listed;
    additions.set(id, {
      id,
      listed,
      details: soFar?.details ?? detailsToKeep(listed?.details, details),
      tags: normaliseTags([...(soFar?.tags ?? listed?.tags ?? []), ...tags]),
      pdf: listed?.pdf ? undefined : (soFar?.pdf ?? pdf),
    });
    takenIds.add(id);
    assigned.add(keys, id);
  }
  return [...additions.values()];
}
