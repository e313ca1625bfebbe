// What 0.14.0 stored about a run that it joined to a remark. The commentary is that release's own output.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { pictureMenu } from "#reading/ask/pictures";
import { acceptedIds, arranged, isAccepted, titled, withOrder } from "#reading/meeting/arrangement";
import { withJoinedRuns } from "#reading/meeting/compat/joined-runs";
import { runningOrder } from "#reading/meeting/running-order";
import { remarkStopId, type Talk } from "#reading/path/talk";
import { parseRemarks } from "#reading/remarks/parse-remarks";

const stored = readFileSync(new URL("commentary-0.14.0.txt", import.meta.url), "utf8");
const registry = {
  ids: ["tandem"],
  lab: () => ({ title: "Tandem", scenarios: [], partial: true, isUneditedDraft: true }) as const,
};
const parse = (text: string) =>
  parseRemarks(text, { id: "paper", title: "" }, { groups: [], registry, home: () => undefined });
const { remarks, problems } = parse(stored);

/** The ids that 0.14.0 gave its four remarks. */
const ids = {
  sale: "a-client-sends-its-request-to-the-server",
  joined: "it-confirms-a-sale-to-the-client-only",
  alive: "once-it-has-taken-over-the-backup-refuses",
  quick: "failover-takes-under-a-second-on-our-two",
};
const [remarkTitle, runTitle] = ["Why wait for the backup?", "Why not confirm the sale at once?"];

it("keeps every id, and shows the run under its own title", () => {
  expect(problems).toEqual([]);
  expect(remarks.toSpliced(2, 1).map(({ id }) => id)).toEqual(Object.values(ids));
  expect(remarks.slice(1, 3).map(({ scene }) => [scene.headline, scene.cue.kind])).toEqual([
    [remarkTitle, "title"],
    [runTitle, "run"],
  ]);
});

it("labels every claim about safety as the model's", () => {
  const shown = JSON.stringify(remarks);
  expect(shown).toContain("at any moment. The model thinks that safety depends on it.");
  expect(shown).not.toContain("Safety d");
});

it("keeps the id of a run that stood alone because its remark had gone", () => {
  const alone = stored.slice(0, stored.indexOf(`> [${remarkTitle}`)) + stored.slice(stored.indexOf(`> [${runTitle}`));
  expect(parse(alone).remarks.map(({ id }) => id)).toEqual(Object.values(ids));
});

it("finds the run for a saved answer that chose it as its picture", () => {
  const picture = pictureMenu({ floats: [], remarks, rules: [] }).find(({ id }) => id === `scene-${ids.joined}`);
  expect(picture?.description).toBe(runTitle);
});

const stopId = (remark: string): string => remarkStopId("p", remark);

/** Returns the remarks that the room sees. */
function stopsOf(entries: Talk) {
  const talk = withJoinedRuns(entries, "p", remarks);
  const material = { remarks, hasPersonalRemarks: true, questions: [], reading: "p", runs: [], askedAt: {} };
  const all = runningOrder({ ...material, paper: undefined, added: acceptedIds(talk) });
  const accepted = all.filter(({ id, remark }) => remark && isAccepted(talk, id));
  return arranged(accepted, talk).map((stop) => titled(stop, talk));
}

const headingsOf = (talk: Talk): readonly string[] => stopsOf(talk).map(({ heading }) => heading);

it("follows a talk's stop on the remark with its run, wherever the stop was moved", () => {
  const talk = {
    [stopId(ids.quick)]: { position: 0 },
    [stopId(ids.joined)]: { position: 1, title: "The wait" },
    [stopId(ids.sale)]: { position: 2 },
  };
  const headings = ["Is a second quick?", "The wait", runTitle, "What happens in an ordinary sale?"];
  expect(headingsOf(talk)).toEqual(headings);
  expect(stopsOf(talk)[2]?.run?.target).toMatchObject({ lab: "tandem", scenario: "crash" });
  expect(headingsOf(withOrder(talk, stopsOf(talk)))).toEqual(headings);
});

it("adds or drops the run with its remark, unless the presenter has decided on the run", () => {
  const [remark, run] = [stopId(ids.joined), stopId(remarks[2]!.id)];
  expect(headingsOf({ [remark]: { isIncluded: true } }).toSorted()).toEqual([runTitle, remarkTitle]);
  expect(headingsOf({ [remark]: { isIncluded: false, position: 1 } })).toEqual([]);
  expect(headingsOf({ [remark]: { isIncluded: true }, [run]: { isIncluded: false } })).toEqual([remarkTitle]);
  expect(headingsOf({ [remark]: { isIncluded: false }, [run]: { position: 1 } })).toEqual([runTitle]);
});
