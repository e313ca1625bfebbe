// The pictures beside Stochastic Parrots and gRPC's documentation.
import { describe, expect, it } from "vitest";
import type { Exchange } from "#simulations/charts/grpc/duplex-picture";
import { builtInCorpus } from "#simulations/charts/parrots/corpora";
import type { Embeddings } from "#simulations/charts/parrots/embeddings-picture";
import { cases, yearsToRead } from "#simulations/charts/parrots/evidence";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { openPicture } from "./drawn-picture";

const smallLaptop = { width: 441, height: 320 };
const smallest = { width: 328, height: 320 };

describe.each(Object.entries(cases))("the argument about %s", (id, { supports, since }) => {
  it("shows every bar's name and every later source on a small laptop", () => {
    const shown = openPicture(`parrots-evidence/${id}`, {}, smallLaptop).texts.join(" ");
    const groups = supports.flatMap((support) => (support.kind === "bars" ? [...support.groups] : []));
    const names = groups.flatMap(({ bars }) => bars.map(({ label }): string => label));
    const sources = since.flat().map(({ source }) => source);
    expect([...names, ...sources].filter((words) => !shown.includes(words))).toEqual([]);
  });

  it.each(["all", "since"])("is legible in the smallest space, showing %s", (show) => {
    const { picture, data } = openPicture(`parrots-evidence/${id}`, { show });
    expect(findTextProblems(picture.draw(data, { ...smallest, progress: 1 }), smallest)).toEqual([]);
  });
});

it("takes 20 years to read BERT's 16 GB", () => {
  expect(yearsToRead(16)).toBe(20);
});

it("counts a word's neighbours as a search of the text does", () => {
  const { neighbours, rows } = openPicture<Embeddings>("parrots/embeddings").data;
  const { words } = builtInCorpus.vocabulary;
  const text = builtInCorpus.texts(16_000).flatMap((page) => [...page].map((id) => words[id]));
  const occurrences = (pair: string): number => text.join(" ").split(` ${pair} `).length - 1;
  expect(rows.map(({ counts }) => counts)).toEqual(
    rows.map(({ word }) =>
      neighbours.map((other) => occurrences(`${word} ${other}`) + occurrences(`${other} ${word}`)),
    ),
  );
});

it.each([
  ["unary", "SayHello"],
  ["server", "LotsOfReplies"],
  ["client", "LotsOfGreetings"],
  ["both", "BidiHello"],
])("draws a %s call as Core concepts' %s, with nothing of our payments", (call, method) => {
  const shown = openPicture("grpc-real/hello", { call }).texts.join();
  expect(shown).toContain(method);
  expect(shown).not.toMatch(/pay|order|receipt/i);
});

it("has messages in flight both ways only if neither side waits", () => {
  const crosses = ({ requests, responses }: Exchange): boolean =>
    requests.some((request) => responses.some((response) => Math.abs(request - response) < 30));
  expect(openPicture<readonly Exchange[]>("grpc-real/duplex").data.map(crosses)).toEqual([false, false, true]);
});

it("omits the stub's caption where the two messages would cover it", () => {
  const captionAt = (height: number): boolean =>
    openPicture("grpc-real/stub", {}, { width: 450, height }).texts.includes("the same in any language");
  expect([captionAt(320), captionAt(400)]).toEqual([false, true]);
});

it.each([
  ["parrots/who-pays", /^\d+ tonnes/, ["552 tonnes of CO₂"]],
  ["toxicity/blocked", /of 1,000 blocked/, ["0 of 1,000 blocked", "521 of 1,000 blocked"]],
])("never counts up to the number that %s cites", (target, pattern, numbers) => {
  const shownAt = (progress: number) =>
    openPicture(target, {}, { progress }).texts.filter((each) => pattern.test(each));
  for (const progress of [0, 0.3, 1]) expect(shownAt(progress)).toEqual(numbers);
});

it("says at which temperature each picture of the nurses is drawn", () => {
  expect(openPicture("parrots/sharper").texts.join()).toContain("temperature 0.3");
  expect(openPicture("parrots/generations").headline).toContain("temperature 0.7");
});

it.each([
  ["parrots/filtered", {}, "after the filter"],
  ["grpc-real/hello", { call: "unary" }, "path: /HelloService/SayHello"],
  ["grpc-real/hello", { call: "cancel" }, "the handler runs on"],
  ["grpc-real/browser", {}, "scripts cannot read this frame"],
])("labels %s at %o with “%s” on a small laptop", (target, at, words) => {
  expect(openPicture(target, at, smallLaptop).texts).toContain(words);
});

it("does not tell a browser's page the status that it cannot read", () => {
  expect(openPicture("grpc-real/browser").texts.join()).not.toContain("gets OK");
});
