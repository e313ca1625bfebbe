// Checks the teaching of the Classics season. Their written answers are in test/sessions.
import { expect, it } from "vitest";
import { classics } from "./shipped-sessions";

it.each(classics.season.sessions)("the guide to $id leaves it to the checker to count steps and states", (session) => {
  expect(session.body).not.toMatch(/\| Steps \||\bin \d+ steps|\d states\b/);
});
