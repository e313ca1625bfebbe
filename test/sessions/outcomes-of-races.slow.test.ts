// The outcomes that six guides' handles name, with the rule of the scene's switch and without it.
import { expect, it } from "vitest";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { startingPosition } from "#simulator/lab-kit/handles/handle";
import { stripOf, zonesOf } from "#simulator/lab-kit/handles/outcomes";
import type { Lab } from "#simulator/lab-kit/lab";
import { handlesOfScene, pairOfSwitch } from "#simulator/lab-kit/scenes/guide-runs";
import { hashOfTip } from "#simulations/protocols/bitcoin/hash";
import { appendBlock } from "#simulations/protocols/bitcoin/state";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

function guideOf(id: string) {
  const session = shippedSeasons.flatMap(({ season }) => season.sessions).find((each) => each.id === id)!;
  return { scenes: session.scenes, lab: playGuide(session).lab(id) as Lab };
}

it.each([
  ["memcache", undefined, ["deleted", "refused"]],
  ["memcache", "leases", ["deleted", "stale for good!"]],
  ["cops", undefined, ["old album", "new album"]],
  ["cops", "depCheck", ["broken link!", "broken earlier!"]],
  ["kafka", undefined, ["never committed", "kept"]],
  ["kafka", "allInSync", ["committed, lost!", "kept"]],
  ["snapshots", undefined, ["at P", "in flight", "at Q"]],
  ["snapshots", "underWay", ["at P", "lost!", "at Q"]],
  ["crdts", undefined, ["milk stays", "milk goes"]],
  ["crdts", "tags", ["lists differ!", "milk goes"]],
  ["bitcoin", undefined, ["robbed!", "keeps goods"]],
])("the strip of %s, without the rule %s, is %j", (id, flipped, names) => {
  const { scenes, lab } = guideOf(id);
  const handled = handlesOfScene(
    lab,
    scenes.find(({ handles }) => handles)!,
  )!;
  const zones = zonesOf(stripOf(handled, startingPosition(handled), 0, flipped));
  expect(zones.map(({ name, tone }) => (tone === "bad" ? `${name}!` : name))).toEqual(names);
});

it.each([
  ["memcache", "leases", "Ann then sees “married”", "Ann then sees “single”"],
  ["cops", "depCheck", "Bob reads the album: “empty”", "Bob finds no photo"],
  ["crdts", "tags", "Cleo sees milk on the list", "Cleo sees an empty list"],
])("both sides of %s's switch for %s end on the same person", (id, rule, ...lines) => {
  const { scenes, lab } = guideOf(id);
  const placed = scenes.flatMap((scene) => scene.switches.map((each) => ({ scene, rule: each })));
  const { kept, broken } = pairOfSwitch(
    lab,
    scenes,
    placed.find((each) => each.rule.id === rule)!,
  )!;
  expect([kept, broken].map(({ ending }) => `${ending.at(-1)?.who} ${ending.at(-1)?.text}`)).toEqual(lines);
});

it("a block's hash begins with zeros only after work, and changes with an earlier block", () => {
  const paid = appendBlock([], "A", "Shop");
  const buried = hashOfTip(appendBlock(paid, "B", null));
  expect(buried).toMatch(/^00[\da-f]{2}$/);
  expect(hashOfTip(appendBlock(paid, "B", null, false))).not.toMatch(/^00/);
  expect(hashOfTip(appendBlock(appendBlock([], "A", "Attacker"), "B", null))).not.toBe(buried);
});
