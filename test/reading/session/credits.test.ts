import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { agendaQuestions } from "#reading/meeting/agenda";
import { outlineOf } from "#reading/path/outline";
import { parseSession } from "#reading/session/parse-session";

const url = "https://example.org/notes";
const ours = "{ id: b, title: More, whose: ours }";
const both = `groups: [{ id: a, title: Safety }, ${ours}]`;
const point = (header: string): string => `::: point s1.${header}\nWhy ${header.slice(0, 3)}?\n:::\n`;
const parse = (fields: string, points: readonly string[] = []) =>
  parseSession(
    `---\nid: s1\nnumber: 1\ntitle: T\nwhen: soon\nreadings: []\n${fields}\n---\n${points.map(point).join("\n")}`,
    "1.md",
    knownLabs,
  );

it("credits reworded and added points on the path and the agenda, but not a member's own", () => {
  const { session } = parse(`rewordedFrom: ${url}\n${both}`, ["a.1", 'a.2 by="Mei"', "b.1"]);
  const reworded = { label: "Reworded from the group’s notes", url };
  const added = { label: "Added by this guide" };
  expect(agendaQuestions(session).map(({ credit }) => credit)).toEqual([reworded, undefined, added]);
  expect(outlineOf(session).topics.map(({ credit }) => credit)).toEqual([undefined, reworded, added]);
});

it("credits nothing in a guide that has only its own questions", () => {
  expect(parse(`groups: [${ours}]`).session.groups[0]).not.toHaveProperty("credit");
});

it("links only to a web address", () => {
  const { session, problems } = parse(`rewordedFrom: "javascript:alert(1)"\n${both}`);
  expect(session.groups[0]).not.toHaveProperty("credit");
  expect(problems.map(({ severity }) => severity)).toEqual(["warning"]);
});
