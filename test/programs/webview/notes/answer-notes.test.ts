// Which note is the answer to a question that the reader has answered in more than one folder.
import { expect, it } from "vitest";
import { answerNoteOf } from "#reading/path/answer-notes";

it("keeps a folder's linked answer when another folder's answer is edited", () => {
  const notes = [{ id: "n-here" }, { id: "n-elsewhere", answers: "q1" }];
  expect(answerNoteOf(notes, "q1", "n-here")?.id).toBe("n-here");
  expect(answerNoteOf(notes, "q1", "n-deleted")?.id).toBe("n-elsewhere");
});
