// One list of marks holds for every way out.
import { expect, it } from "vitest";
import { newConversation, update } from "#reading/ask/conversation";
import type { Task } from "#reading/ask/task";
import { newQuestionFiles } from "#reading/meeting/question-files";
import type { Note } from "#reading/model/note";
import { passesGate } from "#reading/publishing/gate";
import { publicNotes } from "#reading/publishing/public-notes";
import { publicQuestion } from "#reading/publishing/public-question";
import { parseSession } from "#reading/session/parse-session";

const model = { id: "m", name: "M", vendor: "v", maxInputTokens: 100_000, takesPictures: true };
const allowed = { models: [model], allowed: "m" };

const taskOf = (text: string): Task<number, never> => ({
  kind: "task",
  consentKey: "paper",
  progress: 0,
  contents: { title: "", hasPaper: true, extras: "", neededCrops: [] },
  exchange: () => ({
    request: { messages: [{ role: "user", text }], crops: [], scope: undefined, replyLengthMax: 100 },
    read: () => ({ progress: 0, changes: [], next: "done" }),
  }),
});

const [asked] = update(newConversation<number, never>(0), { kind: "ask" });

function waysOutOf(text: string): readonly string[] {
  const phaseWith = (list: typeof allowed): string =>
    update(asked, { kind: "prepared", attempt: asked.attempt, prepared: taskOf(text), list })[0].phase.kind;
  const isShared = (): boolean => {
    try {
      return publicQuestion({ text }).text === text;
    } catch {
      return false;
    }
  };
  const ways = {
    file: passesGate(text),
    note: publicNotes([{ id: "n-1", body: text, target: { session: "s" } } as Note]).length > 0,
    question: isShared(),
    model: phaseWith(allowed) === "writing",
    chat: phaseWith({ ...allowed, models: [] }) === "copy",
  };
  return Object.entries(ways).flatMap(([name, isOpen]) => (isOpen ? name : []));
}

it.each([
  "Why did it stall? #private",
  "Why? <!-- ours did --> %% too %%",
  "Why did our own cluster stall last week? #confidential",
  "Why did it stall? #pirvate",
  "Can we go on afterwards? Passcode: 481516",
  "Why two rounds?\n\n[aside]: # (our own design gets this wrong)",
])("%j takes no way out", (text) => expect(waysOutOf(text)).toEqual([]));

it.each(["Why two rounds?", "Private: the signing key. Why? <!-- public -->"])("%j takes every way out", (text) =>
  expect(waysOutOf(text)).toEqual(["file", "note", "question", "model", "chat"]),
);

it("a question's file keeps the member's answer to a doubt", () => {
  const { session } = parseSession("---\nid: s\n---\n", "s.md", { lab: () => undefined, ids: [] });
  const [file] = newQuestionFiles(session, [{ text: "Private: the key. Why? <!-- public -->", by: "" }], 0);
  expect([file!.source.includes("Private: the key"), passesGate(file!.source)]).toEqual([true, true]);
});

it("prepares a request again if its note changes in the meantime", () => {
  const [changed, ...again] = update(asked, { kind: "subjectChanged" });
  const [, ...effects] = update(changed, {
    kind: "prepared",
    attempt: asked.attempt,
    prepared: taskOf("Old"),
    list: allowed,
  });
  expect([...again, ...effects].map(({ kind }) => kind)).toEqual(["prepare"]);
});
