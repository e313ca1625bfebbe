// The pieces of an article. Where a session offers a choice of papers, only those on the chosen papers are shown.
import { htmlAttributes } from "../markdown/escape";

export interface Part {
  readonly html: string;
  /** A part with an anchor and a title is listed in the contents. */
  readonly anchor?: string;
  readonly title?: string;
  readonly isClosing?: boolean;
  readonly isPrivate?: boolean;
  /** The ids of the readings that it is about; absent if it serves them all. */
  readonly readings?: readonly string[] | undefined;
}

export interface Choice {
  /** The ids of the readings among which the reader chooses, and of those that are on their path. */
  readonly options: readonly string[];
  readonly chosen: readonly string[];
}

/** Returns the attributes by which the page script shows and hides a part. Empty for a part that is always shown. */
export function choiceAttributes({ readings }: Pick<Part, "readings">, { options, chosen }: Choice): string {
  if (!readings?.every((id) => options.includes(id))) return "";
  const hidden = readings.some((id) => chosen.includes(id)) ? undefined : "";
  return htmlAttributes({ "data-readings": JSON.stringify(readings), hidden });
}

/** Wraps each run of parts that depend on the same choice in one element. */
export function joinParts(parts: readonly Part[], choice: Choice): string {
  const attributes = parts.map((part) => choiceAttributes(part, choice));
  const wrapped = parts.map(({ html }, at) => {
    const own = attributes[at];
    const open = own && own !== attributes[at - 1] ? `<div class="guide-part"${own}>\n` : "";
    return open + html + (own && own !== attributes[at + 1] ? "</div>\n" : "");
  });
  return wrapped.join("");
}
