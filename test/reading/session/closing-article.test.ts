// A closing article belongs to its season, but is no meeting.
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { renderPage } from "#reading/page/page";
import { outlineSteps } from "#reading/path/outline";
import { readPlan } from "#reading/planner/read-plan";
import { summer } from "./shipped-sessions";

const { season } = summer;
const closing = season.sessions.at(-1)!;

it("comes last, and needs no number, date or paper", () => {
  expect(closing).toMatchObject({ id: "closing", closing: true, number: 0, readings: [] });
  expect(summer.sessions.at(-1)!.problems).toEqual([]);
});

it("is labelled as a closing article", () => {
  expect(renderPage(season, closing, [], knownLabs)).toMatch(/class="kicker">.*Closing article<\/p>/);
});

it("does not take the room and the length of its season's meetings", () => {
  const page = renderPage({ ...season, where: "The Attic", minutes: 95 }, closing, [], knownLabs);
  expect(page.match(/The Attic|95 minutes/g)).toBeNull();
});

it("has a guide and a brief, and nothing to read or discuss", () => {
  expect(outlineSteps(closing).map(({ part }) => part)).toEqual(["guide", "ready"]);
});

it("is left out of the planner", () => {
  expect(readPlan(season, ["UTC"], 0).meetings.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 6]);
});
