import { expect, it } from "vitest";
import { lastThreadIn, withThread, withThreadsOf } from "#reading/ask/saved-threads";

it("a thread replaces the version that it continues, however the file ends its lines", () => {
  const text = withThread("", "", "Why?\n\nBecause.").replaceAll("\n", "\r\n");
  expect(withThread(text, lastThreadIn(text), "Why?\n\nBecause.\n\nAnd?")).toBe("Why?\n\nBecause.\n\nAnd?\n");
});

it("two tabs that continue one thread both keep their answers, and a repeated save adds nothing", () => {
  const text = withThread(withThread("Start\n", "Start", "Start One"), "Start", "Start Two");
  expect([text.match(/Start.*/g), lastThreadIn(text)]).toEqual([["Start One", "Start Two"], "Start Two"]);
  expect(withThread(text, "Start", "Start Two")).toBe(text);
  expect(withThreadsOf("Start One\n", text)).toBe(text);
});
