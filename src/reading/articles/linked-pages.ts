// Lists the web pages that make up a reading.
import { withoutFragment } from "#base/text";

interface Linked {
  readonly link?: string | undefined;
}

/** Returns the pages that the plan links, in its order. A plan that starts without a link starts at the reading's. */
export function linkedPages({ link, steps = [] }: Linked & { readonly steps?: readonly Linked[] }): readonly string[] {
  const links = [steps[0]?.link ?? link, ...steps.map((step) => step.link)];
  return [...new Set(links.filter((each) => each !== undefined).map(withoutFragment))];
}
