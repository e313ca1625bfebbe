// Asking in a simulation's tab. The tab has one thread of questions, which its host stores as the answers arrive.
import { type JSX, render } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { collapseWhitespace } from "#base/text";
import { type AnswerChange, type AnswerProgress, answerTask, withChange } from "#reading/ask/answer-task";
import { isRefusal } from "#reading/ask/failures";
import { readSavedReply } from "#reading/ask/saved-reply";
import { offerSimulations } from "#reading/ask/simulation-offers";
import type { Prepared } from "#reading/ask/task";
import { findTurn, markTurn } from "#reading/ask/turn-mark";
import { literalText, turnsIn, withQuestion } from "#reading/model/asked-question";
import { hasPrivateMarks, hasPrivateTag, newPrivateLineTest } from "#reading/publishing/privacy";
import { languageModelContract, languageModelPageContract } from "#programs/wire/language-model";
import { Queue } from "#programs/wire/queue";
import { onFreeEscape } from "../../pane/free-escape";
import { extendConnection } from "../../platform/extend-connection";
import { htmlElement, pageElement } from "../../platform/html-element";
import { createStore, useStore } from "../../platform/store";
import type { AskedRun } from "../../player/asked-run";
import { announceFailure } from "../../ui/status";
import type { RunPort } from "./answer-run";
import { AnswerView, type BoxProps, focusAnswer, type Thread } from "./answer-view";
import { consentKeyOf } from "./consent";
import { Simulator } from "./consult-simulator";
import { Conversation, type Receivers } from "./conversation";
import { directorInWorker } from "./director-in-worker";
import { QuestionField } from "./question-field";
import { askedFence, subjectFence } from "./run-fence";

export interface TabPort extends RunPort {
  /** False on a website, which has no models. */
  readonly isInEditor: boolean;
  /** The thread that the tab had before it was reloaded. */
  readonly kept: string;
  readonly keep: (body: string) => void;
  /** The latest thread that the host has stored. */
  readonly saved: string;
  readonly save: (base: string, body: string) => Promise<void>;
}

/** A thread lasts from one visit to the next, so a request includes only its end. */
const earlierTurnsMax = 6;

/** Whether the reader has tagged a line of the stored thread as private since the tab read it. */
const hasNewTag = (saved: string, body: string): boolean => saved.split("\n").some(newPrivateLineTest(body));

class TabThread implements Thread {
  readonly conversation: Conversation<AnswerProgress, AnswerChange>;
  readonly isOwn = true;
  readonly text;
  nextRun: string | undefined;
  /** Each question gets a new one, because the user may have changed the simulation's file. */
  #simulator: Simulator | undefined;
  /** The version of the thread that the host has. */
  #saved: string;
  readonly #saves = new Queue();

  /** `title` is that of the simulation's paper. */
  constructor(
    readonly port: TabPort,
    readonly title: string,
  ) {
    const { kept, saved } = port;
    // The editor may persist a tab's state late, and a save may have failed, so either version can be the later one.
    const body = saved.startsWith(kept.trim()) || hasNewTag(saved, kept) ? saved : kept;
    this.#saved = body.startsWith(saved) ? saved : "";
    this.text = createStore<string, string>(body, (_, next) => next);
    this.text.subscribe(() => this.#save());
    this.#save();
    const receivers: Receivers = new Map();
    const editor = port.isInEditor
      ? extendConnection(languageModelContract, languageModelPageContract, {
          replyGrew: ({ reply, piece }) => {
            receivers.get(reply)?.(piece);
            return { isWanted: receivers.has(reply) };
          },
          modelsChanged: () => this.conversation.dispatch({ kind: "modelsChanged" }),
        })
      : undefined;
    this.conversation = new Conversation(
      { editor, conversations: { receivers } },
      {
        start: { turn: markTurn(this.body) },
        prepare: (progress) => this.#prepare(progress),
        save: async (changes) => this.text.dispatch(changes.reduce(withChange, this.body)),
        draw: () => Promise.reject(new Error("A simulation has no figures.")),
      },
    );
  }

  get body(): string {
    return this.text.state;
  }

  /** Adopts the stored thread if more of it is private, so that the tab's untagged copy is never sent. */
  catchUp(saved: string): void {
    if (!hasNewTag(saved, this.body)) return;
    this.#saved = saved;
    this.text.dispatch(saved);
  }

  #save(): void {
    this.port.keep(this.body);
    const saving = this.#saves.run(async () => {
      const { body } = this;
      if (body === this.#saved || !turnsIn(body)[0].answer) return;
      await this.port.save(this.#saved, body);
      this.#saved = body;
    });
    announceFailure(saving);
  }

  ask(index?: number): void {
    this.#simulator = undefined;
    this.conversation.dispatch({ kind: "ask", progress: { turn: markTurn(this.body, index) } });
  }

  followUp(question: string, run?: string): void {
    this.conversation.dispatch({ kind: "close" });
    this.nextRun = undefined;
    const [first] = turnsIn(this.body);
    // Only an answer can be followed up, so a first question without one gives way.
    this.text.dispatch(
      first.answer ? withQuestion(this.body, question, run) : withQuestion("", question, run ?? first.run),
    );
    this.ask();
  }

  async #prepare(progress: AnswerProgress): Promise<Prepared<AnswerProgress, AnswerChange>> {
    const { body, title } = this;
    const turns = turnsIn(body);
    const index = findTurn(body, progress.turn);
    const question = turns[index]?.question;
    if (!question) return { kind: "done", changes: [] };
    if (hasPrivateMarks(question)) return { kind: "private" };
    const sources = { title, rules: [], scenes: [], ideas: [], kindOf: () => "built-in" as const };
    const subject = {
      fence: subjectFence(turns, index),
      offers: async (lab: string | undefined) => offerSimulations(sources, question, lab),
      casts: {},
    };
    this.#simulator ??= new Simulator(directorInWorker(this.port.labs), this.port.labs.isPrivateLab);
    const { simulations, direction } = await this.#simulator.consult(subject, progress);
    const earlier = turns
      .slice(Math.max(0, index - earlierTurnsMax), index)
      .filter(({ question: before, answer }) => !hasPrivateMarks(before) && !hasPrivateTag(answer?.text ?? ""))
      .flatMap(({ question: before, answer }) =>
        answer && !isRefusal(literalText(answer.text)) ? { question: before, reply: readSavedReply(answer.text) } : [],
      );
    const parts = { title, menu: [], related: [], passage: "", crops: [], earlier, question };
    return answerTask(
      { consentKey: consentKeyOf(title), parts, simulations, cite: undefined },
      { ...progress, ...direction },
    );
  }
}

let thread: TabThread | undefined;

/** Covers the player with the tab's questions, and a box for one about this run. */
export function askInTab(port: TabPort, { lab, target, vocabulary }: AskedRun): void {
  const page = pageElement();
  if (page.inert) return;
  thread ??= new TabThread(port, lab.paper || lab.title);
  thread.catchUp(port.saved);
  thread.nextRun = askedFence(lab, target, vocabulary);
  const opener = document.activeElement;
  const root = htmlElement("div", { className: "tab-answer" });
  const close = (): void => {
    render(null, root);
    root.remove();
    page.inert = false;
    if (opener instanceof HTMLElement) opener.focus();
  };
  page.inert = true;
  // The player's shortcuts listen on the document. Escape is heard on the window, so it must get there.
  root.addEventListener("keydown", (event) => event.key !== "Escape" && event.stopPropagation());
  page.after(root);
  render(<TabAnswer thread={thread} close={close} />, root);
}

function TabAnswer({ thread: shown, close }: { readonly thread: TabThread; readonly close: () => void }): JSX.Element {
  const { port, title } = shown;
  useStore(shown.text);
  const root = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    focusAnswer(root.current, shown);
    return onFreeEscape(close);
  }, []);
  return (
    <AnswerView
      {...{ root, close }}
      thread={shown}
      labs={port.labs}
      take={(target) => {
        close();
        port.take(target);
      }}
      consentKey={consentKeyOf(title)}
      kept=""
      box={(props) => <TabBox {...props} />}
    />
  );
}

function TabBox({ subject, followUp, stop }: BoxProps): JSX.Element | null {
  const [typed, setTyped] = useState("");
  const field = useRef<HTMLInputElement>(null);
  const submit = (): void => {
    if (typed.trim() !== "") followUp?.(collapseWhitespace(typed));
    setTyped("");
  };
  return (followUp ?? stop) ? (
    <div class="question-box">
      <QuestionField {...{ field, subject, typed, setTyped, submit, stop }} />
    </div>
  ) : null;
}
