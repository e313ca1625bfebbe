// Gets the answer to a note's last question, from the editor's language model or by copying and pasting, and saves it.
// The questions and the saved answers are read from the note, so only the reply in progress is held here.
import { collapseWhitespace } from "../../../base/text";
import { withOfferedPicture } from "../../../reading/ask/pictures";
import { readReply } from "../../../reading/ask/reply";
import { answerRequest, type RequestParts } from "../../../reading/ask/request";
import { readSavedReply, replyMarkdown } from "../../../reading/ask/saved-reply";
import {
  blankQuestion,
  inertLine,
  isAnswered,
  lastTurnIn,
  turnsIn,
  withAnswer,
  withFollowUp,
} from "../../../reading/model/asked-question";
import type { Path } from "../../../reading/path/path";
import { hasPrivateMarks, isPrivateNote } from "../../../reading/publishing/privacy";
import { type LanguageModel, replyLengthMax } from "../../../wire/language-model";
import { findRelated } from "../related/related";
import type { PathHost } from "../step-props";
import { type AnswerSource, draftOn, loadSource, passageOf, readingOf, sectionOf } from "./answer-source";
import { Exchange, pastedModel, type Prepared, roomIn, type Route } from "./exchange";
import type { QuestionNote } from "./question-note";
import { streamReply } from "./stream-reply";

/** A reply as the model wrote it, which may not be all of it. */
interface Received {
  readonly text: string;
  readonly model: string;
  readonly basis: string | undefined;
  readonly isUnfinished?: true;
}

interface Question {
  readonly source: AnswerSource;
  readonly parts: RequestParts;
}

export class Conversation extends Exchange {
  readonly privacyNotice =
    "This question is not sent to a model, because it is private, or is about private text or the session’s own.";
  readonly reading: string | undefined;
  /** What the latest request drew on. A PDF may have been attached since the pane opened. */
  latestSource: AnswerSource | undefined;

  constructor(
    readonly note: QuestionNote,
    host: PathHost,
    readonly path: Path,
  ) {
    super(host);
    this.reading = readingOf(note.current, path, host);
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

  /** Sends the last question if the reader has allowed a model for this paper. Does nothing once it is answered. */
  override ask(route?: Route): void {
    if (this.note.isOwn && !isAnswered(lastTurnIn(this.note.current.body))) super.ask(route);
  }

  /** Saves the question before it is sent, so that a failure cannot lose it. */
  followUp(question: string): void {
    this.note.write(withFollowUp(this.note.current.body, collapseWhitespace(question)), "asking a follow-up");
    this.ask();
  }

  protected async prepare(): Promise<Prepared | undefined> {
    const question = await this.#question();
    if (!question) return undefined;
    const { title, paper, commentary, draft, passage } = question.parts;
    const related = commentary.length > 0 || draft ? ", with the closest parts of the commentary" : "";
    return {
      consentKey: question.source.consentKey,
      contents: {
        title,
        hasPaper: paper !== undefined,
        extras: `, your question${passage && " and its passage"}${related}`,
      },
      send: (model, signal) => this.#send(model, question, signal),
      forChat: () => {
        const request = answerRequest(question.parts);
        const accept = (reply: string): string | undefined =>
          this.#save({ text: reply, model: pastedModel, basis: request?.basis }, question)
            ? undefined
            : "There is no answer in that text.";
        return request && { text: request.text, replyLengthMax, accept };
      },
    };
  }

  /** Returns undefined if the question, its passage or its paper is private. */
  async #question(): Promise<Question | undefined> {
    const note = this.note.current;
    const { body, target, citation, answers } = note;
    const asked = { body, target, citation, answers, reading: this.reading };
    const verdict = await this.host.editor?.("isPrivateQuestion", asked);
    const turns = turnsIn(body);
    const last = turns.at(-1) ?? turns[0];
    const { question } = last;
    // “Explain this” means nothing without its passage.
    const needsOwnProse = verdict?.isOnOwnProse && question === blankQuestion;
    if (isPrivateNote(note) || verdict?.isPrivate || needsOwnProse || question === "" || isAnswered(last))
      return undefined;
    const [source, { context }] = await Promise.all([this.source(), this.related(question)]);
    this.latestSource = source;
    const { title, pdf, page } = source;
    const menu = source.menu.filter(({ description }) => !verdict?.ownRules?.includes(description));
    // Once a question has an answer, the reader may have added notes of their own below its first paragraph.
    const earlier = turns
      .slice(0, -1)
      .flatMap(({ question: before, answer }) =>
        answer ? { question: before.split(/\n\s*\n/)[0] ?? "", reply: readSavedReply(answer.text) } : [],
      );
    const paper = pdf && { text: pdf.passages.paper, labels: pdf.labels };
    const quoted = passageOf(note, this.path);
    const passage = verdict?.isOnOwnProse || hasPrivateMarks(quoted) ? "" : quoted;
    const draft = draftOn(note, source);
    return { source, parts: { title, paper, menu, commentary: context, page, passage, draft, earlier, question } };
  }

  async #send(model: LanguageModel, question: Question, signal: AbortSignal): Promise<void> {
    const { source, parts } = question;
    const { editor } = this.host;
    const request = answerRequest(parts, roomIn(model));
    if (!request || !editor) throw new Error(`${model.name} cannot take enough text to answer. Choose a larger model.`);
    signal.throwIfAborted();
    const { basis } = request;
    let received = "";
    const report = (text: string): void => {
      received = text;
      this.phase.dispatch({ kind: "writing", model: model.name, text, scope: basis });
    };
    report("");
    const turnCount = turnsIn(this.note.current.body).length;
    const keepUnfinished = (): void => {
      if (!this.note.isDeleted && turnsIn(this.note.current.body).length === turnCount)
        this.#save({ text: received, model: model.name, basis, isUnfinished: true }, question);
    };
    // The stream notices a stop only at its next poll, by which time the reader may have asked again.
    signal.addEventListener("abort", keepUnfinished);
    const text = await streamReply(
      editor,
      { paper: source.consentKey, id: model.id, text: request.text },
      signal,
      report,
    )
      .catch((error: unknown) => {
        if (!signal.aborted) keepUnfinished();
        throw error;
      })
      .finally(() => signal.removeEventListener("abort", keepUnfinished));
    if (this.note.isDeleted) return this.phase.dispatch({ kind: "idle" });
    if (!this.#save({ text, model: model.name, basis }, question))
      throw new Error(`${model.name} sent an empty reply.`);
  }

  /** Returns false if the text holds no answer, or is unfinished and no longer than the one that is saved. */
  #save({ text, model, basis, isUnfinished }: Received, { source, parts }: Question): boolean {
    const { menu, pdf, find } = source;
    const reply = withOfferedPicture(readReply(text, !isUnfinished), menu);
    if (reply.blocks.length === 0 && !reply.isPaperSilent) return false;
    const markdown = replyMarkdown(
      reply,
      pdf &&
        ((words) => {
          const found = find(words);
          return found && { page: pdf.labels.labelOf(found.page), words: found.words };
        }),
    );
    // The basis names pages, whose labels come from the PDF.
    const answer = { model: inertLine(model), basis: basis && inertLine(basis), isUnfinished, text: markdown };
    const { body } = this.note.current;
    const last = lastTurnIn(body);
    if (isUnfinished && (isAnswered(last) || (last.answer?.text.length ?? 0) >= markdown.length)) return false;
    // If the follow-up was undone meanwhile, its answer would seem to belong to the question before.
    const asked = isAnswered(last) ? withFollowUp(body, collapseWhitespace(parts.question)) : body;
    this.note.write(withAnswer(asked, answer), "saving an answer");
    this.phase.dispatch({ kind: "idle" });
    return true;
  }
}
