// Finds an imported session's room and call.
import { type Location, splitLocation } from "#reading/publishing/location";
import type { PageSession } from "./page";

/** An unplaced line from a column such as "Zoom" or "Call link". */
const callCell =
  /^(?:(?:zoom|teams|jitsi|webex|google meet|(?:video )?call)(?: link| url)?|meeting (?:link|url)): (.*https?:\/\/.*)/i;

export function locationOf({ where = "", kept }: Pick<PageSession, "where" | "kept">): Location {
  const location = splitLocation(where);
  const call = location.call ?? kept.map((line) => callCell.exec(line)?.[1]).find(Boolean);
  return { ...location, ...(call && { call }) };
}
