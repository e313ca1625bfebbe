// A reader's question: gathers what its request may hold, and saves its answers. The questions and the saved answers
// are read from the note, so the conversation holds only the reply in progress.
import { uniqueBy } from "../../../base/maps";
import { collapseWhitespace } from "../../../base/text";
import { type AnswerChange, type AnswerProgress, answerTask, withChange } from "../../../reading/ask/answer-task";
import { isBusy } from "../../../reading/ask/conversation";
import { isRefusal } from "../../../reading/ask/failures";
import { readSavedReply } from "../../../reading/ask/saved-reply";
import type { Crop, Prepared } from "../../../reading/ask/task";
import { findTurn, markTurn } from "../../../reading/ask/turn-mark";
import { blankQuestion, lastTurnIn, literalText, turnsIn, withFollowUp } from "../../../reading/model/asked-question";
import { itemNamed } from "../../../reading/papers/mentions";
import { floatsCitedIn } from "../../../reading/papers/reference";
import type { Path } from "../../../reading/path/path";
import { hasPrivateMarks, isPrivateNote } from "../../../reading/publishing/privacy";
import type { PaneQuestion } from "../../pane/state";
import { watch } from "../../platform/store";
import { findRelated } from "../related/related";
import type { PathHost } from "../step-props";
import { type AnswerSource, loadSource, passageOf, readingOf, remarkOn, sectionOf } from "./answer-source";
import { Conversation } from "./conversation";
import type { MapStore } from "./conversations";
import { drawCrops } from "./crops";
import { QuestionNote } from "./question-note";

const cropsMax = 4;

/** Makes a question's conversation the pane's, and sends the question if the reader has asked for that. */
export function openQuestion(
  questions: MapStore<Question>,
  host: PathHost,
  path: Path,
  { note, paper, sends }: PaneQuestion,
): void {
  // The answers to a shared question are in a copy, which has a card of its own.
  let question: Question | undefined;
  for (const [id, each] of questions.state)
    if (isBusy(each.conversation.state)) question ??= [id, each.note.current.id].includes(note.id) ? each : undefined;
    else {
      each.dispose();
      questions.dispatch([id]);
    }
  const service = host.papers.loads.state.get(paper ?? "")?.paper?.notes.service ?? host.notes;
  question ??= new Question(new QuestionNote(service, note), host, path);
  questions.dispatch([note.id, question]);
  // An unfinished answer is replaced only on request.
  if (sends && !lastTurnIn(question.note.current.body).answer) question.ask();
}

export class Question {
  readonly conversation: Conversation<AnswerProgress, AnswerChange>;
  readonly reading: string | undefined;
  /** What the latest request drew on. A PDF may have been attached since the pane opened. */
  latestSource: AnswerSource | undefined;
  /** Stops following the note. */
  readonly dispose: () => void;
  /** The note's first question when the reader last asked or reviewed it, and the text that they chose to send. */
  #approved: { readonly written: string; readonly sent: string } | undefined;

  constructor(
    readonly note: QuestionNote,
    readonly host: PathHost,
    readonly path: Path,
  ) {
    this.reading = readingOf(note.current, path, host);
    this.conversation = new Conversation(host, {
      start: { turn: markTurn(note.current.body) },
      prepare: (progress) => this.#prepare(progress),
      save: async (changes) => this.#save(changes),
      draw: (crops) => drawCrops(crops, this.latestSource, note.current),
    });
    this.dispose = watch(
      note.service,
      () => JSON.stringify([note.isDeleted, note.current.body, note.current.coveredBy]),
      () => this.conversation.dispatch({ kind: note.isDeleted ? "close" : "subjectChanged" }),
    );
  }

  source(): Promise<AnswerSource> {
    return loadSource(this.note.current, this.reading, this.path, this.host);
  }

  related(question: string): ReturnType<typeof findRelated> {
    const { host, path, reading } = this;
    const note = this.note.current;
    const typed = question === blankQuestion ? "" : question;
    // A follow-up may well have left the passage.
    const selection = question === turnsIn(note.body)[0].question ? passageOf(note, path) : "";
    return findRelated(host, { question: typed, selection, reading, section: sectionOf(note, host) });
  }

  /** Asks one of the note's questions afresh. By default, that is the last. */
  ask(index?: number): void {
    if (!this.note.isOwn) return;
    const { body } = this.note.current;
    const [{ question, answer }] = turnsIn(body);
    if (!answer) this.#approved = { written: question, sent: question };
    this.conversation.dispatch({ kind: "ask", progress: { turn: markTurn(body, index) } });
  }

  /** Goes on with the text that the reader has reviewed. */
  approve(sent: string): void {
    const { phase, route } = this.conversation.state;
    if (phase.kind !== "review") return;
    this.#approved = { written: phase.text, sent };
    this.conversation.dispatch({ kind: "ask", route });
  }

  /**
   * Returns what was asked, without the lines that the reader has since added below it. A note does not record where
   * its question ends, so this is undefined for one of several lines that was asked before the pane opened.
   */
  #asked(written: string): string | undefined {
    const approved = this.#approved;
    if (approved && `${written}\n`.startsWith(`${approved.written}\n`)) return approved.sent;
    return written.includes("\n") ? undefined : written;
  }

  /** Saves the question before it is sent, so that a failure cannot lose it. */
  followUp(question: string): void {
    this.conversation.dispatch({ kind: "close" });
    this.note.write(withFollowUp(this.note.current.body, collapseWhitespace(question)), "asking a follow-up");
    this.ask();
  }

  async #prepare(progress: AnswerProgress): Promise<Prepared<AnswerProgress, AnswerChange>> {
    const { editor } = this.host;
    const note = this.note.current;
    const { target, citation, answers } = note;
    const turns = turnsIn(note.body);
    const index = findTurn(note.body, progress.turn);
    const written = turns[index]?.question;
    if (!written) return { kind: "done", changes: [] };
    const question = index === 0 ? this.#asked(written) : written;
    // The reader may have typed something private during a review.
    const body = question === undefined || note.body.includes(question) ? note.body : `${question}\n\n${note.body}`;
    const verdict = await editor?.("isPrivateQuestion", { body, target, citation, answers, reading: this.reading });
    // “Explain this” means nothing without its passage.
    const needsOwnProse = verdict?.isOnOwnProse && question === blankQuestion;
    if (isPrivateNote({ ...note, body }) || verdict?.isPrivate || needsOwnProse) {
      this.#approved = undefined;
      return { kind: "private" };
    }
    if (question === undefined) return { kind: "review", text: written };
    const [source, { context: related }, { language } = {}] = await Promise.all([
      this.source(),
      this.related(question),
      editor?.("editorLanguage", {}),
    ]);
    this.latestSource = source;
    const { title, consentKey, pdf, page, find } = source;
    const menu = source.menu.filter(({ description }) => !verdict?.ownRules?.includes(description));
    const earlier = turns
      .slice(0, index)
      .flatMap(({ question: before, answer: saved }) =>
        saved && !isRefusal(literalText(saved.text))
          ? { question: this.#asked(before) ?? before.replace(/\n.*/s, ""), reply: readSavedReply(saved.text) }
          : [],
      );
    const paper = pdf && { text: pdf.passages.paper, labels: pdf.labels };
    const quoted = passageOf(note, this.path);
    const passage = verdict?.isOnOwnProse || hasPrivateMarks(quoted) ? "" : quoted;
    // An area's caption names the figure that the area already shows.
    const naming = note.citation?.area ? [question] : [question, passage];
    const crops = this.#crops(source, [...naming, ...earlier.map((turn) => turn.question).toReversed()]);
    const remark = remarkOn(note, source);
    const parts = { title, paper, menu, related, page, passage, crops, language, remark, earlier, question };
    const cite =
      pdf &&
      ((words: string) => {
        const found = find(words);
        return found && { page: pdf.labels.labelOf(found.page), words: found.words };
      });
    return answerTask({ consentKey, parts, cite }, { ...progress, turn: markTurn(note.body, index) });
  }

  /** Returns the area or the formulas that the note is on, and the figures that the texts name. */
  #crops({ viewer, pdf }: AnswerSource, texts: readonly string[]): readonly Crop[] {
    const named = uniqueBy(texts.flatMap(floatsCitedIn), ({ name }) => name)
      .filter(({ name }) => pdf && itemNamed(pdf.passages, name))
      .map(({ name }): Crop => ({ kind: "figure", name }));
    const own: readonly Crop[] = viewer?.notes.hasCrop(this.note.current) ? [{ kind: "note" }] : [];
    return [...own, ...named].slice(0, cropsMax);
  }

  /** The notes' own service reports a write that fails, and keeps its text. */
  #save(changes: readonly AnswerChange[]): void {
    const { body } = this.note.current;
    const changed = changes.reduce(withChange, body);
    if (!this.note.isDeleted && changed !== body) this.note.write(changed, "saving an answer");
  }
}
