// PDFs that belong to no session. The library presents each as a session with a single reading, so that their notes are
// stored, searched and versioned like any others. A PDF that has only been viewed is recorded in the extension's
// storage. It joins My papers, which a notes folder lists in pdfs/papers.json, at its first note or on request.
import * as vscode from "vscode";
import { baseName, mayExist } from "../../platform/files";
import {
  fingerprintsIn,
  normaliseTags,
  paperDetailsIn,
  type PaperDetails,
  type PaperIndex,
  timesAddedIn,
  withIndexField,
  withIndexValues,
} from "#reading/notes/paper-index";
import type { PaperIdentity } from "#reading/papers/identity/identity";
import { guessNote, resolvePaper } from "#reading/papers/identity/resolve-paper";
import { uniquePaperId, undatedSession } from "#reading/papers/identity/paper-session";
import type { Session } from "#reading/model/session";
import { ignoring } from "#programs/wire/failures";
import { isLinkable } from "./paper-files";
import type { PaperIndexes } from "./paper-indexes";
import { type ListedPaper, mergePaperLists } from "./paper-list";
import { type IncomingPaper, type KnownPaper, planAdditions } from "./plan-additions";
import { standaloneSeasonName } from "../built-in-sessions";
import type { NoteFolders } from "../note-folders";

export interface StandalonePaper {
  readonly session: Session;
  readonly pdf: ListedPaper;
}

/** Of older viewed PDFs only the id and fingerprint are kept, so that no other file inherits their progress. */
const viewedMax = 100;

export const indexIn = (root: vscode.Uri | string): vscode.Uri =>
  vscode.Uri.joinPath(typeof root === "string" ? vscode.Uri.parse(root) : root, standaloneSeasonName, "papers.json");

export class StandalonePapers {
  readonly #indexes: PaperIndexes;
  readonly #folders: NoteFolders;
  /** By id and details. An unchanged paper keeps its session, and with it everything that is cached for that. */
  #sessions = new Map<string, Session>();

  constructor(indexes: PaperIndexes, folders: NoteFolders) {
    this.#indexes = indexes;
    this.#folders = folders;
  }

  /**
   * Returns the papers as seasons of undated sessions. Ids are unique within a season, so there are several if folders
   * use one id for different papers. The open folder's paper is then in the first.
   */
  async seasons(): Promise<readonly (readonly StandalonePaper[])[]> {
    const { roots, home } = this.#folders;
    const open = roots.filter(({ kind }) => kind === "workspace").map(({ uri }) => uri.toString());
    const rankOf = (paper: ListedPaper): number =>
      paper.isInMyPapers
        ? [open, [home.toString()], paper.roots].findIndex((some) => some.some((root) => paper.roots.includes(root)))
        : 3;
    const sessions = new Map<string, Session>();
    const seasons: Map<string, StandalonePaper>[] = [];
    const papers = (await this.#papers()).map((paper) => ({ paper, rank: rankOf(paper) }));
    for (const { paper } of papers.toSorted((one, other) => one.rank - other.rank)) {
      const { id, details } = paper;
      if (!details) continue;
      const key = JSON.stringify([id, paper.fingerprint, details]);
      const session =
        this.#sessions.get(key) ??
        undatedSession(id, 0, { ...details, note: details.confirmed ? undefined : guessNote });
      sessions.set(key, session);
      // A viewed paper gets the root that it would join, so that its progress stays the same when it does.
      const pdf = paper.roots.length > 0 ? paper : { ...paper, roots: [String(this.#folders.rootForPaper(paper).uri)] };
      const rank = seasons.filter((season) => season.has(id)).length;
      (seasons[rank] ??= new Map()).set(id, { pdf, session });
    }
    this.#sessions = sessions;
    return seasons.map((season) => [...season.values()]);
  }

  /** Records a file as viewed, under its name until `identify` supplies its title. Never rejects. */
  async view(file: vscode.Uri, fingerprints: readonly string[]): Promise<Pick<ListedPaper, "id" | "fingerprint">> {
    const title = baseName(file).replace(/\.pdf$/i, "") || "PDF";
    await this.#indexes.reloadViewed();
    const all = await this.#papers();
    // A removed paper keeps its fingerprint, so that it gets its notes back and no other file inherits them.
    const former = all.find(({ fingerprint = "" }) => fingerprints.includes(fingerprint));
    const fingerprint = former?.fingerprint ?? fingerprints[0];
    const id = former?.id ?? uniquePaperId(title, new Set(all.map((paper) => paper.id)));
    const { viewed } = this.#indexes;
    const linkedIndex = former?.isInMyPapers ? indexIn(former.roots[0] ?? "") : viewed;
    await Promise.all([
      (isLinkable(file) || linkedIndex === viewed) && this.#indexes.linkPrivately(linkedIndex, id, file, fingerprint),
      linkedIndex === viewed &&
        this.#indexes.remember(viewed, (papers) =>
          withListing(withoutOldest(papers), id, fingerprint, former?.details ?? { title }),
        ),
    ]);
    return { id, fingerprint };
  }

  /** Whether the folder that takes the paper's new notes lists it already. */
  hasJoined(paper: ListedPaper): boolean {
    return paper.isInMyPapers && paper.roots.includes(this.#folders.rootForPaper(paper).uri.toString());
  }

  /** Lists a paper in the folder that takes its new notes. Rejects with a message for the user. */
  async join(paper: ListedPaper): Promise<void> {
    const { id, fingerprint, details } = paper;
    const { viewed } = this.#indexes;
    const index = indexIn(this.#folders.rootForPaper(paper).uri);
    const before = await this.#indexes.read(index);
    if (before && paperDetailsIn(before).has(id) && fingerprintsIn(before).get(id) !== fingerprint)
      throw new Error(vscode.l10n.t("My papers has another PDF of this name. Rename this one, then open it again."));
    // The link comes first, so that the paper is never listed without its file.
    const file = paper.isInMyPapers ? undefined : (await this.#indexes.links(viewed)).get(id)?.[0]?.file;
    if (file && isLinkable(file)) await this.#indexes.link(index, id, file);
    await this.#indexes.change(index, (papers) =>
      paperDetailsIn(papers).has(id) ? papers : withListing(papers, id, fingerprint, details),
    );
    if (paper.isInMyPapers) return;
    await this.#indexes.remember(viewed, (papers) => withListing(papers, id, undefined, undefined));
    await this.#indexes.unlink(viewed, id).catch(ignoring("a leftover link is never consulted"));
  }

  /**
   * Records the details extracted from the file, unless they would overwrite something that the user may have
   * corrected. Returns whether they were new. Never rejects.
   */
  async identify({ id, fingerprint, details: before }: ListedPaper, guess: PaperIdentity): Promise<boolean> {
    if (!before || before.confirmed || before.authors?.length) return false;
    const isFileName = !before.authors || uniquePaperId(before.title, new Set()) === id;
    const details = { ...guess, title: (isFileName && guess.title) || before.title };
    if (before.authors && details.title === before.title && details.authors.length === 0) return false;
    await this.#indexes.remember(this.#indexes.viewed, (papers) => withListing(papers, id, fingerprint, details));
    return true;
  }

  /**
   * Takes the details from another version of a paper's PDF, unless the user has confirmed them. Returns whether it
   * did. Never rejects.
   */
  async guessAgain({ id, fingerprint, details: before, roots }: ListedPaper, guess: PaperIdentity): Promise<boolean> {
    if (!before || before.confirmed || guess.title === "" || guess.authors.length === 0) return false;
    const details = { ...before, ...guess };
    const { home } = this.#folders;
    const isListed = (papers: PaperIndex | undefined) => papers && paperDetailsIn(papers).has(id);
    // Viewing a file must not change a workspace's list.
    if (roots.includes(home.toString()) && isListed(await this.#indexes.read(indexIn(home))))
      await this.#indexes
        .change(indexIn(home), (papers) => withIndexField(papers, "details", id, details))
        .catch(ignoring("the details are only a cache"));
    else await this.#indexes.remember(this.#indexes.viewed, (papers) => withListing(papers, id, fingerprint, details));
    return true;
  }

  /** Records details that the user has confirmed, for a paper that has joined. */
  async confirm(paper: ListedPaper, details: PaperIdentity): Promise<void> {
    const index = indexIn(this.#folders.rootForPaper(paper).uri);
    const confirmed = {
      kind: paper.details?.kind,
      ...details,
      citekey: details.citekey ?? paper.details?.citekey,
      confirmed: true,
    };
    await this.#indexes.change(index, (papers) => withIndexField(papers, "details", paper.id, confirmed));
  }

  /** Tags go to the personal folder, unless only a workspace's folder lists the paper. */
  async setTags(paper: ListedPaper, tags: readonly string[]): Promise<void> {
    await this.#indexes.change(indexIn(this.#rootForTags(paper)), (papers) =>
      withIndexField(papers, "tags", paper.id, normaliseTags(tags)),
    );
  }

  #rootForTags({ roots }: ListedPaper): string {
    const home = this.#folders.home.toString();
    return roots.includes(home) ? home : (roots[0] ?? home);
  }

  /**
   * Imports papers into the personal folder. They get no time of addition, so that they do not displace the recent
   * ones. A paper that the folder lists already gains tags, checked details and a file that it lacked or has lost.
   */
  async addAll(
    incoming: readonly IncomingPaper[],
  ): Promise<Record<"added" | "withoutFile" | "known" | "relinked", number>> {
    const home = this.#folders.home.toString();
    const all = planAdditions(incoming, await this.known());
    const own = all.filter(({ listed }) => !listed || listed.roots.includes(home));
    const links = own.flatMap(({ id, pdf }) => (pdf ? [{ id, ...pdf }] : []));
    const values = {
      fingerprints: own.flatMap(({ id, pdf, listed }) =>
        pdf ? [[id, listed?.fingerprint ?? pdf.fingerprint] as const] : [],
      ),
      details: own.map(({ id, details }) => [id, details] as const),
      tags: own.flatMap(({ id, tags }) => (tags.length > 0 ? [[id, tags] as const] : [])),
    };
    await this.#indexes.linkAll(indexIn(home), links, (papers) =>
      (["fingerprints", "details", "tags"] as const).reduce(
        (each, field) => withIndexValues(each, field, values[field]),
        papers,
      ),
    );
    for (const { id, pdf, listed } of all)
      if (pdf && listed?.roots[0] !== undefined && !listed.roots.includes(home))
        await this.#indexes.linkPrivately(indexIn(listed.roots[0]), id, pdf.file, pdf.fingerprint);
    const relinked = all.filter(({ listed, pdf }) => listed && pdf).length;
    const added = all.filter(({ listed }) => !listed);
    const withoutFile = added.filter(({ pdf }) => !pdf).length;
    return { added: added.length, withoutFile, known: all.length - added.length, relinked };
  }

  /** Returns every paper, viewed and removed ones included, with its file if that exists. Reads no PDF. */
  async known(): Promise<readonly KnownPaper[]> {
    await this.#indexes.reloadViewed();
    const papers = (await this.#papers()).map(async (paper) => {
      const indexes = paper.isInMyPapers ? paper.roots.map(indexIn) : [this.#indexes.viewed];
      const links = (await Promise.all(indexes.map((index) => this.#indexes.links(index)))).flatMap(
        (each) => each.get(paper.id) ?? [],
      );
      for (const { file, fingerprint } of links)
        if (await mayExist(file)) return { ...paper, pdf: { file, fingerprint } };
      return { ...paper, pdf: undefined, formerFile: links[0]?.file };
    });
    return Promise.all(papers);
  }

  /**
   * Removes a paper from My papers. Its file and its notes stay where they are. A paper without notes leaves no trace
   * in the notes folders.
   */
  async remove({ id, fingerprint, roots, isInMyPapers }: ListedPaper, hasNotes: boolean): Promise<void> {
    const kept = hasNotes ? fingerprint : undefined;
    for (const index of isInMyPapers ? roots.map(indexIn) : []) {
      await this.#indexes.unlink(index, id);
      await this.#indexes.change(index, (papers) =>
        withIndexField(withListing(papers, id, kept, undefined), "tags", id, undefined),
      );
    }
    await this.#indexes.unlinkPrivately(this.#indexes.viewed, id);
    await this.#indexes.remember(this.#indexes.viewed, (papers) => withListing(papers, id, fingerprint, undefined));
  }

  /** Detaches a paper's file. The paper is relinked when a file with the same content is opened. Never rejects. */
  async unlink({ id, roots }: ListedPaper): Promise<void> {
    for (const index of [...roots.map(indexIn), this.#indexes.viewed]) await this.#indexes.unlinkPrivately(index, id);
  }

  async #papers(): Promise<readonly ListedPaper[]> {
    const indexes = this.#folders.roots.map(
      async ({ uri }) => [uri.toString(), await this.#indexes.read(indexIn(uri))] as const,
    );
    return mergePaperLists(
      new Map(await Promise.all(indexes)),
      await this.#indexes.read(this.#indexes.viewed),
      this.#folders.home.toString(),
    );
  }
}

/** The fingerprint is listed even if the link is private, so that other members' copies are recognised. */
function withListing(
  papers: PaperIndex,
  id: string,
  fingerprint: string | undefined,
  details: PaperDetails | undefined,
): PaperIndex {
  const described = withIndexField(withIndexField(papers, "fingerprints", id, fingerprint), "details", id, details);
  return withIndexField(described, "added", id, details && (timesAddedIn(papers).get(id) ?? new Date().toISOString()));
}

/** Spares the papers that have a guide, which finds its PDF here. */
function withoutOldest(viewed: PaperIndex): PaperIndex {
  const times = timesAddedIn(viewed);
  const details = paperDetailsIn(viewed);
  if (details.size < viewedMax) return viewed;
  const [id] =
    [...details]
      .toSorted(([one], [other]) => (times.get(one) ?? "").localeCompare(times.get(other) ?? ""))
      .find(([, { title }]) => !resolvePaper({ title, note: guessNote }).known) ?? [];
  return id === undefined ? viewed : withListing(viewed, id, fingerprintsIn(viewed).get(id), undefined);
}
