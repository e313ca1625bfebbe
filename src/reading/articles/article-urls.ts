// Finds the web pages that make up a reading.
import { withoutFragment } from "../../base/text";
import { outlineOf } from "../path/outline";
import type { Reading, Session } from "../session/session";

/** Returns the pages that the plan links, in its order. A plan that starts without a link starts at the reading's. */
export function articleUrlsIn(session: Session, reading: Reading): readonly string[] {
  const { link, steps = [] } = outlineOf(session).readings.find(({ id }) => id === reading.id) ?? {
    link: reading.link,
  };
  const links = [steps[0]?.link ?? link, ...steps.map((step) => step.link)];
  return [...new Set(links.filter((each) => each !== undefined).map(withoutFragment))];
}
