// Checks the numbers that the summer's articles quote from a chart against the picture beside them.
import { expect, it } from "vitest";
import { openPicture } from "#test/simulations/charts/drawn-picture";
import { summer } from "./shipped-sessions";

it.each([
  ["s1", "parrots/stitched", "Nobody may dance on the fire until it is golden", /^fire until it is$/m],
  ["s1", "parrots/stitched", "into a recipe", /^Harbour notices, p\. 12$[^]*^Recipes, p\. 13$/m],
  ["s1", "parrots/sharper", "starts at 0.3", /at temperature 0\.3/],
  ["s1", "parrots/numbers", '"fire" is 112', /^112 196 472 358$/m],
  ["s1", "parrots/who-pays", "an estimated 552", /552 tonnes of CO₂[^]*Maldives/],
  ["s3", "placement/cooling", "After about three months", /warm: about 19/],
  ["s3", "durability/line", "12 and 18", /^6$[^]*^12$[^]*^18$[^]*^24$/m],
  ["s5", "bandits/one-write", "only eleven do", /11 of 45 replicas know/],
  ["s5", "bandits/random-calls", "three calls in four leave their continent", /75\s% of calls leave/],
  ["s5", "bandits/neighbours", "only about one call in three", /3[1-5]\s% of calls leave/],
  ["s5", "stomping/survivors", "Canada beats Tokyo", /^8\nCanada$[^]*^6\nTokyo$/m],
  ["s5", "bandits/be-tokyo", "When you find a good peer", /earns 6\.\d, and .* best so far, 7\.\d/],
  ["s5", "bandits/one-learner", "the replica in its own datacentre", /43 of its 60 calls to the replica next door/],
  ["s6", "grpc-real/stub", "The shop is written in Python", /^Python calls Go/],
  ["closing", "learning/stale-table", "Only 4% of its calls", /^4\s% of calls on bad links$/m],
])("%s shows %s beside “%s”", (id, target, says, shows) => {
  const { body, scenes } = summer.season.sessions.find((session) => session.id === id)!;
  expect(body).toContain(says);
  expect(scenes.map(({ cue }) => cue.kind === "run" && `${cue.target.lab}/${cue.target.scenario}`)).toContain(target);
  const { headline, texts } = openPicture(target, {}, { width: 820, height: 620 });
  expect([headline, ...texts].join("\n")).toMatch(shows);
});
