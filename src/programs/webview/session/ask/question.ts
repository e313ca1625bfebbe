// A reader's question: gathers what its request may hold, and saves its answers. The questions and the saved answers
// are read from the note, so the conversation holds only the reply in progress.
import { uniqueBy } from "#base/maps";
import { collapseWhitespace } from "#base/text";
import { type AnswerChange, type AnswerProgress, answerTask, withChange } from "#reading/ask/answer-task";
import { isBusy } from "#reading/ask/conversation";
import { isRefusal } from "#reading/ask/failures";
import { readSavedReply } from "#reading/ask/saved-reply";
import type { Crop, Prepared } from "#reading/ask/task";
import { findTurn, markTurn } from "#reading/ask/turn-mark";
import { blankQuestion, lastTurnIn, literalText, turnsIn, withQuestion } from "#reading/model/asked-question";
import { castsFor, labOf } from "#reading/model/scene";
import { itemNamed } from "#reading/papers/references/mentions";
import { floatsCitedIn } from "#reading/papers/references/reference";
import type { Path } from "#reading/path/path";
import { hasPrivateMarks, isPrivateNote } from "#reading/publishing/privacy";
import { ignoring } from "#programs/wire/failures";
import { blankQuestionAt } from "../../notes/note-drafts";
import { onPage } from "../../notes/note-location";
import type { PaneQuestion } from "../../pane/state";
import { watch } from "../../platform/store";
import type { AskedRun } from "../../player/asked-run";
import { isPrivateLab, loadLab, loadWorkerSource } from "../../player/code/lab-code";
import { findRelated } from "../related/related";
import type { PathHost } from "../step-props";
import { type AnswerSource, loadSource, passageOf, readingOf, remarkOn, sectionOf } from "./answer-source";
import type { Thread } from "./answer-view";
import { Simulator } from "./consult-simulator";
import { Conversation } from "./conversation";
import type { MapStore } from "./conversations";
import { drawCrops } from "./crops";
import { directorInWorker, type LabLoader } from "./director-in-worker";
import { labsOfPicture, sendableTurns, withoutPrivateLabs } from "./private-labs";
import { QuestionNote } from "./question-note";
import { askedFence, namesRun, subjectFence } from "./run-fence";

const cropsMax = 4;

export const pageLabs: LabLoader = { isPrivateLab, loadLab, loadWorkerSource };

/** Opens the pane with a run and an empty box. The note goes on the page of `reading`, if a paper is on screen. */
export async function askAboutRun(
  host: PathHost,
  reading: string | undefined,
  { target, vocabulary }: Omit<AskedRun, "lab">,
): Promise<void> {
  const lab = await loadLab(target.lab);
  if (lab.kind === "study") return;
  const paper = host.papers.loads.state.get(reading ?? "")?.paper;
  const onPaper = paper?.state.content && blankQuestionAt(onPage(paper.viewer.view.page), paper.notes.service.locator);
  const note = {
    ...(onPaper ?? blankQuestionAt({ kind: "session" }, host.notes.locator)),
    kind: "question",
    body: "",
  } as const;
  const resumes = host.pane.run;
  host.pane.setRunAside();
  host.ask({ note, paper: onPaper && reading, sends: false, run: askedFence(lab, target, vocabulary), resumes });
}

/** Makes a question's conversation the pane's, and sends the question if the reader has asked for that. */
export function openQuestion(
  questions: MapStore<Question>,
  host: PathHost,
  path: Path,
  { note, paper, sends, run, pictured }: PaneQuestion,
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
  question ??= new Question(new QuestionNote(service, note), host, path, run);
  questions.dispatch([note.id, question]);
  // An unfinished answer is replaced only on request.
  if (!sends || lastTurnIn(question.body).answer) return;
  if (pictured) void question.askBeside(pictured);
  else question.ask();
}

export class Question implements Thread {
  readonly conversation: Conversation<AnswerProgress, AnswerChange>;
  readonly reading: string | undefined;
  /** What the latest request drew on. A PDF may have been attached since the pane opened. */
  latestSource: AnswerSource | undefined;
  /** Stops following the note. */
  readonly dispose: () => void;
  readonly #simulator = new Simulator(directorInWorker(pageLabs), isPrivateLab);
  /** The note's first question when the reader last asked or reviewed it, and the text that they chose to send. */
  #approved: { readonly written: string; readonly sent: string } | undefined;

  constructor(
    readonly note: QuestionNote,
    readonly host: PathHost,
    readonly path: Path,
    public nextRun: string | undefined,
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

  get body(): string {
    return this.note.current.body;
  }

  get isOwn(): boolean {
    return this.note.isOwn;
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

  /** Asks the first question, about the run beside the paper if it names that. */
  async askBeside({ target, vocabulary }: Omit<AskedRun, "lab">): Promise<void> {
    const lab = await loadLab(target.lab).catch(ignoring("the question is then about the paper"));
    if (lab && lab.kind !== "study") {
      const fence = askedFence(lab, target, vocabulary);
      if (namesRun(this.body, lab, fence)) this.note.write(withQuestion("", this.body, fence), "asking about a run");
    }
    this.ask();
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
  followUp(question: string, run?: string): void {
    this.conversation.dispatch({ kind: "close" });
    const { body } = this;
    this.nextRun = undefined;
    this.note.write(
      withQuestion(body, collapseWhitespace(question), run),
      body === "" ? "asking a question" : "asking a follow-up",
    );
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
    const [source, { context }, { language } = {}] = await Promise.all([
      this.source(),
      this.related(question),
      editor?.("editorLanguage", {}),
    ]);
    this.latestSource = source;
    const { title, consentKey, pdf, page, find } = source;
    const fence = subjectFence(turns, index);
    const { simulations, direction } = await this.#simulator.consult(
      { fence, offers: (lab) => source.simulations(question, lab), casts: castsFor(this.path, this.reading) },
      progress,
    );
    const nearby = remarkOn(note, source);
    const offered = (await source.simulations(question, undefined)).map(({ lab }) => lab);
    const [pictures, related, [shown], publicTurns] = await Promise.all([
      withoutPrivateLabs(isPrivateLab, source.menu, labsOfPicture),
      withoutPrivateLabs(isPrivateLab, context, ({ lab }) => [lab]),
      withoutPrivateLabs(isPrivateLab, nearby ? [nearby] : [], ({ scene }) => [labOf(scene.cue)]),
      sendableTurns(isPrivateLab, turns.slice(0, index), source.menu, offered),
    ]);
    // A rule's picture would replace the run in question, which a script can continue without the rule.
    const menu = pictures.filter(
      ({ kind, description }) => !verdict?.ownRules?.includes(description) && (fence === undefined || kind !== "rule"),
    );
    const earlier = publicTurns.flatMap(({ question: before, answer: saved }) =>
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
    const remark = shown && { title: shown.scene.headline, text: shown.text };
    const parts = { title, paper, menu, related, page, passage, crops, language, remark, earlier, question };
    const cite =
      pdf &&
      ((words: string) => {
        const found = find(words);
        return found && { page: pdf.labels.labelOf(found.page), words: found.words };
      });
    return answerTask(
      { consentKey, parts, cite, simulations },
      { ...progress, ...direction, turn: markTurn(note.body, index) },
    );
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
