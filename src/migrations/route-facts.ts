// Version 0.2 stored progress by a stop's position, so converting it needs the order that the stops had then.
import { outlineSteps } from "../reading/path/outline";
import { seeSteps } from "../reading/path/steps";
import { mainSections } from "../reading/session/sections";
import type { Session } from "../reading/session/session";
import type { RouteFacts } from "./progress-formats";

/** By title: the former stop ids of each built-in guide that has been rearranged since. */
const legacyStopOrder: ReadonlyMap<string, readonly string[]> = new Map([
  [
    "The Promise and the Peril of Really Big Models",
    [
      "finding:parrots/stitched",
      "finding:parrots/work",
      "finding:languages/room",
      "finding:toxicity/pages",
      "finding:parrots/sharper",
    ],
  ],
  [
    'What is "Time" in a Distributed System?',
    [
      "watch:clocks/space-time",
      "watch:spanner/one-write",
      "predict:spanner/telephone",
      "inject:spanner/two-groups",
      "break:spanner/no-wait",
    ],
  ],
  [
    "Can Distributed Systems Learn?",
    [
      "predict:anti-entropy/two-meet",
      "inject:anti-entropy/who-wins",
      "break:anti-entropy/no-tie-break",
      "finding:bandits/neighbours",
      "finding:bandits/strategies",
    ],
  ],
]);

export const routeFactsOf = (session: Session): RouteFacts => ({
  steps: outlineSteps(session).map(({ id }) => id),
  stopIndices: seeSteps(session).map(
    ({ id, stop }) => legacyStopOrder.get(session.title)?.indexOf(id) ?? session.route?.indexOf(stop) ?? -1,
  ),
  sections: mainSections(session).map(({ anchor }) => anchor),
});
