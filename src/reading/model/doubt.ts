// A doubt is a line that keeps its whole file from going out.

export type DoubtKind = "tag" | "comment" | "label" | "call" | "contact" | "minutes" | "repeat";

export interface LineDoubt {
  /** From 0. */
  readonly line: number;
  readonly kind: DoubtKind;
}

export interface FileDoubt extends LineDoubt {
  /** The path within the season's folder. */
  readonly file: string;
}
