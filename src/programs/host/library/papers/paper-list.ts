// Merges the lists of standalone papers from several notes folders. An id comes from a file's name, so two folders may
// use one id, such as "paper", for different PDFs. Their fingerprints tell them apart.
import type { Uri } from "vscode";
import { addToGroup, memoize } from "#base/maps";
import {
  fingerprintsIn,
  type PaperDetails,
  paperDetailsIn,
  type PaperIndex,
  tagsIn,
  timesAddedIn,
} from "#reading/notes/paper-index";

export interface ListedPaper {
  readonly id: string;
  readonly fingerprint: string | undefined;
  /** Absent if the paper was removed, and has not been viewed since. */
  readonly details: PaperDetails | undefined;
  /** False for a PDF that has only been viewed. */
  readonly isInMyPapers: boolean;
  /** When the paper joined My papers, as an ISO 8601 timestamp. Empty if unknown. */
  readonly added: string;
  readonly tags: readonly string[];
  /** The URIs of the notes folders that list the paper, in the order in which they did. Progress follows the first. */
  readonly roots: readonly string[];
  /** The notes folders in which the id means another paper. */
  readonly foreignRoots: readonly string[];
}

/** Whether a paper's id means that paper in a notes folder, so that the notes filed under it there are its own. */
export const ownsIdIn = ({ foreignRoots }: Pick<ListedPaper, "foreignRoots">, root: Uri): boolean =>
  !foreignRoots.includes(root.toString());

interface Listing extends Pick<ListedPaper, "id" | "fingerprint" | "details" | "added"> {
  /** Undefined for the index of viewed PDFs. */
  readonly root?: string | undefined;
  readonly tags: readonly string[] | undefined;
}

const listingsIn = memoize((index: PaperIndex): readonly Listing[] => {
  const details = paperDetailsIn(index);
  const fingerprints = fingerprintsIn(index);
  const times = timesAddedIn(index);
  const tags = tagsIn(index);
  // A link without details is only a file that was attached to another folder's paper.
  const removed = [...fingerprints.keys()].filter((id) => !Object.hasOwn(index.papers, id));
  return [...new Set([...details.keys(), ...removed])].map((id) => ({
    id,
    fingerprint: fingerprints.get(id),
    details: details.get(id),
    added: times.get(id) ?? "",
    tags: tags.get(id),
  }));
});

/**
 * `indexes` has an entry for every notes folder, oldest first. `viewed` lists the PDFs that have only been opened. The
 * details and tags in `home` come first, because the reader's corrections go there.
 */
export function mergePaperLists(
  indexes: ReadonlyMap<string, PaperIndex | undefined>,
  viewed?: PaperIndex,
  home = "",
): readonly ListedPaper[] {
  const listings = new Map<string, Listing[]>();
  for (const [root, index] of [...indexes, [undefined, viewed] as const])
    for (const listing of index ? listingsIn(index) : []) addToGroup(listings, listing.id, { ...listing, root });
  const rootsOf = (some: readonly Listing[]): string[] => some.flatMap(({ root }) => root ?? []);
  return [...listings].flatMap(([id, all]) =>
    [...new Set(all.map(({ fingerprint }) => fingerprint))].map((fingerprint, rank) => {
      const own = all.filter((listing) => listing.fingerprint === fingerprint);
      // Listings without a time come first.
      const listed = own
        .filter(({ root }) => root)
        .toSorted((one, other) => Number(one.added > other.added) - Number(one.added < other.added));
      const roots = rootsOf(listed);
      // A listed paper is among the viewed ones only if its details were guessed after it joined.
      const homeFirst = [home, undefined].flatMap((first) => own.filter(({ root }) => root === first)).concat(own);
      const details = homeFirst.flatMap((listing) => listing.details ?? []);
      // In the folders that do not list the id, it means the oldest paper.
      const contested = rank === 0 ? rootsOf(all) : [...indexes.keys()];
      return {
        id,
        fingerprint,
        details: details.find(({ confirmed }) => confirmed) ?? details.find(({ authors }) => authors) ?? details[0],
        isInMyPapers: listed.some((listing) => listing.details),
        added: listed.at(-1)?.added ?? "",
        tags: homeFirst.find(({ tags }) => tags)?.tags ?? [],
        roots,
        foreignRoots: contested.filter((root) => !roots.includes(root)),
      };
    }),
  );
}
