// The description of a paper that a built-in guide covers or discusses.

export interface KnownPaper {
  /** Readers' progress is stored under it, so it must never change. It is also the paper's id in its guide. */
  readonly id: string;
  readonly title: string;
  /** Nicknames that appear in schedules. */
  readonly names: readonly string[];
  /** Surnames. */
  readonly authors: readonly string[];
  readonly year: number;
  /** Lower-case substrings of URLs that identify this paper. */
  readonly links: readonly string[];
  readonly labs: readonly string[];
  readonly guide: { readonly season: string; readonly session: string };
  /** Whether `guide` leads through this paper. Otherwise it is a guide to a related one. */
  readonly hasGuide: boolean;
}
