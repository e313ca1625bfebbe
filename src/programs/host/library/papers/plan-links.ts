// Decides which of two files records the link from a reading to its PDF: a list of papers, which a group may share, or
// that list's private companion. A shared list gets only relative paths within its own workspace folder.
import { relativePath } from "#base/relative-path";
import {
  fingerprintsIn,
  paperDetailsIn,
  type PaperIndex,
  withIndexField,
  withIndexValues,
  withPaperLink,
} from "#reading/notes/paper-index";

export type IndexChange = (papers: PaperIndex) => PaperIndex;

interface Location {
  readonly path: string;
  /** The URI of the workspace folder that the file is in, if any. */
  readonly workspace: string | undefined;
}

export interface IndexLocation extends Location {
  /** Set if the list is in the personal folder, where no workspace could share the paths in it. */
  readonly isPersonal: boolean;
}

export interface LinkedFile extends Location {
  /** The reading's id. */
  readonly id: string;
  readonly uri: string;
  /** The path as "~/…", if the file is in the home directory. */
  readonly homePath: string | undefined;
  readonly fingerprint: string | undefined;
}

/** The companion is changed first. A change that has nothing to do returns its argument. */
export interface LinkPlan {
  readonly companion: IndexChange;
  readonly index: IndexChange;
}

/** Shares the links that stay within the list's workspace folder, so that the folder can be moved or cloned. */
export function planLinks(index: IndexLocation, files: readonly LinkedFile[]): LinkPlan {
  const isShared = ({ workspace }: LinkedFile): boolean => workspace !== undefined && workspace === index.workspace;
  const shared = files.filter(isShared);
  const others = files.filter((file) => !isShared(file));
  const privately = planPrivateLinks(index, others);
  return {
    // A private link would hide the shared one.
    companion: (papers) => privately.companion(shared.reduce((each, { id }) => withoutLink(each, id), papers)),
    index: (papers) => withLinks(privately.index(papers), shared, ({ path }) => relativePath(index.path, path)),
  };
}

/** Writes nothing that a group could read. A personal list keeps a copy of its companion's links. */
export const planPrivateLinks = (index: IndexLocation, files: readonly LinkedFile[]): LinkPlan => ({
  companion: (papers) => withLinks(papers, files, ({ uri }) => uri),
  index: (papers) => (index.isPersonal ? withPersonalLinks(papers, files) : papers),
});

/** Removes a reading's link, and its fingerprint unless that identifies one of My papers. */
export const planUnlinking =
  (index: IndexLocation, id: string): IndexChange =>
  (papers) =>
    index.isPersonal && paperDetailsIn(papers).has(id) ? withPaperLink(papers, id, undefined) : withoutLink(papers, id);

function withLinks(papers: PaperIndex, files: readonly LinkedFile[], linkTo: (file: LinkedFile) => string): PaperIndex {
  if (files.length === 0) return papers;
  const targets = files.map((file) => [file.id, linkTo(file)] as const);
  const fingerprints = files.map(({ id, fingerprint }) => [id, fingerprint] as const);
  return withIndexValues(withIndexValues(papers, "papers", targets), "fingerprints", fingerprints);
}

/** A listed paper keeps its first fingerprint, by which other folders' lists recognise it. */
function withPersonalLinks(papers: PaperIndex, files: readonly LinkedFile[]): PaperIndex {
  const listed = paperDetailsIn(papers);
  const first = fingerprintsIn(papers);
  const kept = files.map((file) => ({
    ...file,
    fingerprint: (listed.has(file.id) && first.get(file.id)) || file.fingerprint,
  }));
  return withLinks(papers, kept, ({ homePath, uri }) => homePath ?? uri);
}

function withoutLink(papers: PaperIndex, id: string): PaperIndex {
  if (!Object.hasOwn(papers.papers, id)) return papers;
  return withIndexField(withPaperLink(papers, id, undefined), "fingerprints", id, undefined);
}
