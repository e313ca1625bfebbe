// A reader marks a text at random in two windows. After every step, both pages, the file and a model agree.
// MARK_SEED=7 tries another seed, which may reload more often than the limit allows.
import * as fc from "fast-check";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { upperFirst } from "#base/text";
import { type HighlightColour, highlightColours } from "#reading/model/note";
import type { Editor, EditorWindow } from "../joined";
import { highlighted } from "../paper-parts";
import {
  dragHandle,
  mark,
  notesInFiles,
  openCard,
  openWords,
  startWithWords,
  textOf,
  words,
  type WordSpan,
} from "./marked-words";
import { isExhaustive } from "#test/support/sample";

interface Mark extends WordSpan {
  /** Undefined for a note, as opposed to a highlight. */
  readonly colour: HighlightColour | undefined;
  readonly paragraphs: readonly string[];
}

/** The marks by id. A new one is under `newId` until the file shows which id it got. */
type Model = Map<string, Mark>;
const newId = "new";

/** What a window remembers until it is reloaded. An undo returns the mark as it should then be. */
interface Memory {
  colour?: HighlightColour;
  readonly undos: { id: string; readonly undo: (current: Mark | undefined) => Mark | undefined }[];
}

const steps = fc.record({
  kind: fc.constantFrom(
    ...(["highlight", "highlight", "highlight", "extend", "extend", "drag", "drag", "drag"] as const),
    ...(["note", "comment", "recolour", "delete", "undo", "undo", "undo", "reload"] as const),
  ),
  window: fc.nat(1),
  word: fc.nat(words.length - 1),
  length: fc.nat(6),
  /** Chooses among the existing marks, and among the colours. */
  choice: fc.nat(1000),
});
type Step = typeof steps extends fc.Arbitrary<infer Value> ? Value : never;

class Reader {
  #memory: Memory = { undos: [] };

  constructor(
    readonly window: EditorWindow,
    readonly model: Model,
  ) {}

  /** Takes a step in the page and in the model. Returns the status that should follow, if it is certain. */
  async take({ kind, word, length, choice }: Step, text: string): Promise<string | undefined> {
    const { page } = this.window;
    const span = { first: word, last: Math.min(word + length, words.length - 1) };
    const [id, chosen] = [...this.model][choice % this.model.size] ?? [];
    if (kind === "reload") {
      this.#memory = { undos: [] };
      return void (await this.window.reload());
    }
    if (kind === "undo") return this.#undo();
    if (kind === "note") {
      await mark(page, span, "Note");
      await write(page, text);
      this.#add({ ...span, colour: undefined, paragraphs: [text] });
      return "Note saved.";
    }
    if (kind === "highlight" || id === undefined || !chosen) return this.#highlight(span);
    if (kind === "extend" && word < chosen.first)
      return this.#highlight({ first: Math.max(chosen.first - length - 1, 0), last: chosen.first });
    if (kind === "extend")
      return this.#highlight({ first: chosen.last, last: Math.min(chosen.last + length + 1, words.length - 1) });
    const card = await openCard(page, id);
    const label = chosen.colour ? "Highlight" : "Note";
    switch (kind) {
      case "drag": {
        const end = word < chosen.first || (word <= chosen.last && length % 2 === 0) ? "first" : "last";
        if (word === chosen[end]) return undefined;
        await card.getByRole("button", { name: "Adjust" }).press("Enter");
        await dragHandle(page, end, word);
        this.#edit(id, { first: chosen.first, last: chosen.last, [end]: word });
        return `${label} adjusted.`;
      }
      case "comment": {
        await card.getByRole("button", { name: /^(Edit|Add a note)$/ }).press("Enter");
        const paragraphs = [...chosen.paragraphs, text];
        await write(page, paragraphs.join("\n\n"));
        this.model.set(id, { ...chosen, paragraphs });
        this.#memory.undos.push({
          id,
          undo: (now) => now && { ...now, paragraphs: now.paragraphs.filter((each) => each !== text) },
        });
        return chosen.colour ? "Highlighted." : "Note saved.";
      }
      case "recolour": {
        if (!chosen.colour) return undefined;
        const colour = highlightColours.filter((each) => each !== chosen.colour)[length % 3]!;
        await card.getByRole("radio", { name: upperFirst(colour) }).press("Space");
        this.#memory.colour = colour;
        this.#edit(id, { colour });
        return "Colour changed.";
      }
      case "delete":
        await card.getByRole("button", { name: "Delete" }).press("Enter");
        this.model.delete(id);
        this.#memory.undos.push({ id, undo: (now) => now ?? chosen });
        return `${label} deleted.`;
    }
  }

  nameNewMark(id: string): void {
    this.model.set(id, this.model.get(newId)!).delete(newId);
    this.#memory.undos.at(-1)!.id = id;
  }

  async #highlight(span: WordSpan): Promise<string> {
    await mark(this.window.page, span, "Highlight");
    const touched = [...this.model]
      .filter(([, { colour, first, last }]) => colour && first <= span.last && span.first <= last)
      .toSorted(([, one], [, other]) => one.first - other.first || one.last - other.last);
    const colour = this.#memory.colour ?? touched[0]?.[1].colour;
    const alike = touched.filter(([, each]) => each.colour === colour);
    const isSame = touched.some(([, each]) => textOf(each) === textOf(span));
    if (isSame || alike.some(([, each]) => textOf(each).includes(textOf(span))))
      return "This passage is already highlighted.";
    if (alike.length !== 1) {
      this.#add({ ...span, colour: this.#memory.colour ?? "yellow", paragraphs: [] });
      return "Highlighted.";
    }
    const [id, { first, last }] = alike[0]!;
    this.#edit(id, { first: Math.min(first, span.first), last: Math.max(last, span.last) });
    return "Highlight adjusted.";
  }

  /** Undoing an addition keeps a mark on which the other window has written since. */
  #add(added: Mark): void {
    this.model.set(newId, added);
    const undo = (now: Mark | undefined) => (now?.paragraphs.join() === added.paragraphs.join() ? undefined : now);
    this.#memory.undos.push({ id: newId, undo });
  }

  #edit(id: string, fields: Partial<Mark>): void {
    const before = this.model.get(id)!;
    const restored = Object.fromEntries(Object.entries(before).filter(([name]) => name in fields));
    this.model.set(id, { ...before, ...fields });
    this.#memory.undos.push({ id, undo: (now) => now && { ...now, ...restored } });
  }

  async #undo(): Promise<undefined> {
    await this.window.page.keyboard.press("Control+z");
    const last = this.#memory.undos.pop();
    const after = last?.undo(this.model.get(last.id));
    if (last && after) this.model.set(last.id, after);
    else if (last) this.model.delete(last.id);
  }
}

async function write(page: Page, text: string): Promise<void> {
  await page.locator(".note-editor > textarea").last().fill(text);
  await page.keyboard.press("Control+Enter");
}

const byId = <T extends { readonly id: string }>(items: readonly T[]): readonly T[] =>
  items.toSorted((one, other) => one.id.localeCompare(other.id));
const unspaced = (texts: readonly string[]): readonly string[] =>
  texts.map((text) => text.replaceAll(/\s/g, "")).toSorted();

async function expectAgreement(editor: Editor, model: Model, pages: readonly Page[], where: string): Promise<void> {
  const expected = byId(
    [...model].map(([id, each]) => ({ id, quotation: textOf(each), body: each.paragraphs.join(" ") })),
  );
  expect(byId(notesInFiles(editor)), `the file, ${where}`).toEqual(expected);
  for (const page of pages) {
    for (const colour of [...highlightColours, undefined]) {
      const painted = await highlighted(page, colour === "yellow" ? "highlight" : (colour ?? "note"));
      const marks = [...model.values()].filter((each) => each.colour === colour);
      expect(unspaced(painted), `${colour ?? "notes"}, ${where}`).toEqual(unspaced(marks.map(textOf)));
    }
    const cards = await page.locator(":is(:is(.notes-column, .inline-notes), .body) [data-note]").evaluateAll((all) =>
      all.map((card) => ({
        id: card.getAttribute("data-note") ?? "",
        quotation: card.querySelector(".note-quote")?.textContent.slice(1, 40).replace("”", "") ?? "",
        body: [...card.querySelectorAll(".note-body p, .note-lost")].map(({ textContent }) => textContent).join(" "),
      })),
    );
    const folded = Number((await page.locator(".unfold").allTextContents()).join().replaceAll(/\D/g, ""));
    expect(cards.length + folded, `cards, ${where}`).toBe(model.size);
    const shortened = expected.map((each) => ({ ...each, quotation: each.quotation.slice(0, 39) }));
    expect(shortened, `cards, ${where}`).toEqual(expect.arrayContaining(cards));
  }
}

const seed = Number(process.env["MARK_SEED"] ?? 1);

test.each(["paper", "guide"] as const)("the pages, the file and the model agree on a %s", async (text) => {
  const editor = await startWithWords();
  const model: Model = new Map();
  const readers = [new Reader(await openWords(editor, text), model), new Reader(await openWords(editor, text), model)];
  const pages = (): readonly Page[] => readers.map(({ window }) => window.page);
  const sample = await fc.sample(fc.noBias(steps), { seed, numRuns: isExhaustive ? 30 : 14 });
  for (const [index, step] of sample.entries()) {
    const reader = readers[step.window]!;
    const where = `step ${index}: ${JSON.stringify(step)}`;
    const status = await reader.take(step, `Remark${index}`);
    await editor.settled();
    if (model.has(newId)) reader.nameNewMark(notesInFiles(editor).find(({ id }) => !model.has(id))?.id ?? "missing");
    if (status !== undefined)
      expect(await reader.window.page.locator(".status").textContent(), where).toContain(status);
    await expectAgreement(editor, model, pages(), where);
  }
  await readers[0]!.window.reload();
  await expectAgreement(editor, model, pages(), "after a reload");
});
