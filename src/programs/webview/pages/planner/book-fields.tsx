// Asks once which book a season's chapters are from.
import type { JSX } from "preact";
import { chapterOf } from "#reading/papers/books/chapter";
import { candidateBooks } from "#reading/planner/review-plan";
import { Button } from "../../ui/button";
import type { PlannerProps } from "./actions";
import { TextField } from "./fields";

export function BookFields({ state: { plan }, actions }: PlannerProps): JSX.Element | null {
  const { book, bookLink, bookFile, meetings } = plan;
  if (book + bookLink + bookFile === "" && !meetings.some(({ papers }) => papers.some(chapterOf))) return null;
  const candidates = candidateBooks(plan);
  const set = (field: "book" | "bookLink" | "bookFile") => (text: string) => actions.edit({ kind: "set", field, text });
  return (
    <div class="fields book" role="group" aria-label="The season’s book">
      <TextField label="Book" placeholder="Which book are the chapters from?" value={book} change={set("book")} />
      <TextField
        label="The book’s address"
        placeholder="https:// (optional)"
        value={bookLink}
        change={set("bookLink")}
      />
      <p class="meta">
        {bookFile.split("/").at(-1)}{" "}
        <Button variant="link" onClick={() => (bookFile ? set("bookFile")("") : actions.choosePdfs("book"))}>
          {bookFile ? "Remove the PDF" : "Attach the book’s PDF…"}
        </Button>
      </p>
      {candidates.length > 0 && (
        <p class="buttons" role="group" aria-label="Which book is this?">
          <b>Which book is this?</b>
          {candidates.map((title) => (
            <Button key={title} onClick={() => set("book")(title)}>
              {title}
            </Button>
          ))}
        </p>
      )}
    </div>
  );
}
