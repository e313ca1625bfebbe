// The conversation's state machine, with the real tasks, in a world that answers its effects in any order.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type AnswerChange, type AnswerProgress, answerTask, withChange } from "#reading/ask/answer-task";
import { writeRemark } from "#reading/ask/commentary-reply";
import { combinedAdditions, type CommentaryChange, commentaryTask, noProgress } from "#reading/ask/commentary-task";
import {
  type ConversationEvent,
  type ConversationState,
  type Effect,
  isBusy,
  type LanguageModel,
  newConversation,
  type ReplyPiece,
  update,
} from "#reading/ask/conversation";
import type { RequestParts } from "#reading/ask/request";
import { lengthOfRequest, type ModelRequest, type Prepared } from "#reading/ask/task";
import { findTurn, markTurn } from "#reading/ask/turn-mark";
import { isAnswered, turnsIn, withAnswer, withFollowUp } from "#reading/model/asked-question";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { withAddition } from "#reading/remarks/commentary-file";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { textOf } from "#test/support/papers/read-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";

const passages = new PassageFinder(await textOf(Buffer.from(makePdf(setPaper(island, journal)))));
const labels = { labelOf: String };
const oracle: LanguageModel = {
  id: "oracle",
  name: "Oracle",
  vendor: "v",
  maxInputTokens: 100_000,
  takesPictures: true,
};

interface Subject<P, C> {
  readonly start: P;
  readonly prepare: (progress: P, paper: string) => Prepared<P, C>;
  readonly save: (changes: readonly C[]) => void;
}

/** A page, its host and the models. Nothing happens until a test lets it. */
class World<P, C> {
  state: ConversationState<P, C>;
  paper = "first";
  models = [oracle];
  isDiskFull = false;
  readonly consents = new Map<string, string>();
  readonly sent: ModelRequest[] = [];
  /** The changes that were given up by closing a failure to save them. The reader is told each time. */
  readonly givenUp: C[] = [];
  /** The effects whose results have not arrived. */
  pending: (() => void)[] = [];
  /** The reply that is arriving. */
  reply: { readonly attempt: number; readonly request: ModelRequest } | undefined;
  /** The requests since the reader last did something. */
  #unasked = new Set<string>();
  #preparedPaper = "";
  #isSaving = false;

  constructor(readonly subject: Subject<P, C>) {
    this.state = newConversation(subject.start);
  }

  handle(event: ConversationEvent<P, C>): this {
    if (!isBusy(this.state) && ["ask", "allow"].includes(event.kind)) this.#unasked.clear();
    const [state, ...effects] = update(this.state, event);
    if (effects.some(({ kind }) => kind === "announce")) {
      expect(this.state.phase, "only the reader gives changes up").toMatchObject({ isDismissed: true });
      this.givenUp.push(...this.state.unsaved);
    }
    this.state = state;
    for (const effect of effects) this.#perform(effect, state.attempt);
    return this;
  }

  /** Lets everything happen but the model's writing. */
  settle(): this {
    while (this.pending.length > 0) this.pending.shift()?.();
    return this;
  }

  ask = (): this => this.handle({ kind: "ask" }).settle();

  allow = (): this => this.handle({ kind: "allow", model: oracle.id }).settle();

  receive(piece: ReplyPiece): this {
    const attempt = this.reply?.attempt ?? -1;
    if (piece.end) this.reply = undefined;
    return this.handle({ kind: "received", attempt, piece });
  }

  answer = (text: string, error?: string): this =>
    this.receive({
      text,
      end: { model: "Oracle", error: error ? { name: "Error", code: "", message: error } : undefined },
    }).settle();

  reload(): void {
    this.state = newConversation(this.subject.start);
    this.pending = [];
    this.reply = undefined;
    this.#isSaving = false;
  }

  #perform(effect: Effect<P, C>, attempt: number): void {
    const later = (result: () => ConversationEvent<P, C>): void => void this.pending.push(() => this.handle(result()));
    const list = () => ({ models: this.models, allowed: this.consents.get(this.paper) });
    if (effect.kind === "prepare")
      later(() => {
        if (attempt === this.state.attempt) this.#preparedPaper = this.paper;
        const prepared = this.subject.prepare(effect.progress, this.paper);
        return { kind: "prepared", attempt, prepared, list: effect.listsModels ? list() : { models: [] } };
      });
    if (effect.kind === "list") later(() => ({ kind: "listed", attempt, list: list() }));
    if (effect.kind === "allow")
      later(() => {
        this.consents.set(effect.consentKey, effect.model);
        return { kind: "allowed", attempt };
      });
    if (effect.kind === "cancel") this.reply = undefined;
    if (effect.kind === "save") {
      expect(this.#isSaving, "one save at a time").toBe(false);
      this.#isSaving = true;
      later(() => {
        this.#isSaving = false;
        if (this.isDiskFull) return { kind: "saveFailed", message: "The disk is full." };
        this.subject.save(effect.changes);
        return { kind: "saved" };
      });
    }
    if (effect.kind === "send") {
      const { request } = effect;
      const identity = this.#preparedPaper + JSON.stringify(request.messages);
      expect(this.consents.get(this.#preparedPaper), "consent for this PDF").toBe(effect.model);
      expect(this.reply, "one request at a time").toBeUndefined();
      expect(this.#unasked.has(identity), "a request is repeated unasked").toBe(false);
      this.#unasked.add(identity);
      this.sent.push(request);
      this.reply = { attempt, request };
    }
  }
}

const weights = {
  chunk: 24,
  result: 14,
  proceed: 10,
  stop: 1,
  close: 2,
  reload: 1,
  replace: 1,
  withdraw: 1,
  disk: 2,
  error: 1,
  edit: 1,
};
const action = fc.oneof(...Object.entries(weights).map(([name, weight]) => ({ arbitrary: fc.constant(name), weight })));
const script = fc.array(fc.tuple(action, fc.nat(150)), { minLength: 40, maxLength: 120, size: "max" });

function actionsOn<P, C>(world: World<P, C>, replyTo: (request: ModelRequest) => string) {
  const written = new WeakMap<object, number>();
  const write = (length: number): void => {
    const { reply } = world;
    if (!reply) return;
    const from = written.get(reply) ?? 0;
    const text = replyTo(reply.request).slice(from, from + length);
    written.set(reply, from + length);
    world.receive({ text, end: text === "" ? { model: "Oracle" } : undefined });
  };
  const proceed = (): unknown =>
    world.handle(world.state.phase.kind === "consent" ? { kind: "allow", model: oracle.id } : { kind: "ask" });
  const actions: Record<string, (number: number) => unknown> = {
    chunk: (length) => write(length + 1),
    result: (index) => world.pending.splice(index % (world.pending.length || 1), 1)[0]?.(),
    proceed,
    stop: () => world.handle({ kind: "stop" }),
    close: () => world.handle({ kind: "close" }),
    edit: () => world.handle({ kind: "subjectChanged" }),
    reload: () => world.reload(),
    replace: () => (world.paper += "+"),
    withdraw: () => world.consents.clear(),
    disk: () => (world.isDiskFull = !world.isDiskFull),
    error: () =>
      world.receive({ text: "", end: { model: "Oracle", error: { name: "", code: "", message: "Overloaded" } } }),
  };
  return { actions, write, proceed };
}

describe("a commentary", () => {
  const setting = { passages, labels, figures: [], steps: [] };
  const cases = [...passages.paper.text.matchAll(/in case (\d{3})\./g)]
    .map(([, number]) => Number(number))
    .filter((_, at) => at % 10 === 5);
  const on = (number: number): string => `Remark: Why case ${number}?\nPassage: in case ${number}.\nBecause it must.\n`;
  const spans = new Map(cases.map((number) => [number, writeRemark(on(number), setting)!.span]));
  const wholeReply = `Idea: A lock is lent.\n${cases.map(on).join("")}End of commentary`;

  function open() {
    const file = { text: "" };
    const inFile = (): readonly number[] =>
      [...file.text.matchAll(/Why case (\d+)/g)].map(([, number]) => Number(number));
    const world = new World<typeof noProgress, CommentaryChange>({
      start: noProgress,
      prepare: (progress, consentKey) => {
        const saved = {
          hasBrief: file.text.includes("The idea"),
          remarked: inFile().map((number) => spans.get(number)!),
        };
        return commentaryTask(
          { ...setting, ...saved, deleted: [], title: "Locks", consentKey, language: undefined },
          progress,
        );
      },
      save: (changes) => {
        const addition = changes.reduce(combinedAdditions, { remarks: [], isFinished: false });
        file.text = withAddition(file.text, { title: "Locks", model: changes[0]?.model } as never, addition);
      },
    });
    return { world, file, inFile };
  }

  /** Writes the brief if that is asked for, and a remark on each of the cases in the request's own part. */
  function replyTo({ messages: [first] }: ModelRequest): string {
    const text = first?.text ?? "";
    const part = (/\[Your remarks start here\]\n[^]*\[Your remarks end here\]/.exec(text)?.[0] ?? text).replaceAll(
      /\s+/g,
      " ",
    );
    const remarks = text.includes("Remark:") ? cases.filter((number) => part.includes(`case ${number}.`)) : [];
    return `${text.includes("Idea:") ? "Idea: A lock is lent.\n" : ""}${remarks.map(on).join("")}End of commentary`;
  }

  it("has every counted remark in its file, and sends nothing twice or without consent, whatever happens", async () => {
    let overlaps = 0;
    let dismissals = 0;
    const run = (steps: readonly (readonly [string, number])[], maxInputTokens: number): void => {
      const { world, file, inFile } = open();
      world.models = [{ ...oracle, maxInputTokens }];
      const { actions, write, proceed } = actionsOn(world, replyTo);
      for (const [name, number] of steps) {
        actions[name]?.(number);
        // The page discards a commentary's conversation once it is closed and has nothing to save.
        if (world.givenUp.splice(0).length > 0) {
          dismissals++;
          world.reload();
        }
        const { progress, unsaved, savingCount } = world.state;
        if (savingCount > 0 && unsaved.length > savingCount) overlaps++;
        if (unsaved.length === 0)
          expect(inFile().map((each) => spans.get(each))).toEqual(expect.arrayContaining([...progress.remarked]));
      }
      world.isDiskFull = false;
      for (let round = 0; round < 60 && !(inFile().length > 0 && !file.text.includes("unfinished")); round++) {
        proceed();
        world.settle();
        write(10_000);
        write(1);
        world.settle();
      }
      expect([inFile(), file.text.match(/The idea|unfinished/g)]).toEqual([cases, ["The idea"]]);
    };
    await fc.assert(fc.property(script, fc.constantFrom(5000, 100_000), run), {
      seed: 7,
      numRuns: 120,
      endOnFailure: true,
    });
    expect(overlaps, "remarks that arrived during a save").toBeGreaterThan(20);
    expect(dismissals, "failures to save that were closed").toBeGreaterThan(0);
  });

  it("needs new consent once the PDF is replaced, even between two of its parts", () => {
    const { world } = open();
    world.models = [{ ...oracle, maxInputTokens: 5000 }];
    world.ask().allow();
    world.paper = "second";
    world.answer("Idea: A lock is lent.\nEnd of commentary");
    expect([world.state.phase.kind, world.sent.length]).toEqual(["consent", 1]);
  });

  it("asks once for the form, with the reply that lacked it", () => {
    const { world, inFile } = open();
    world.ask().allow().answer("Here are some thoughts on locks.");
    expect(world.sent[1]?.messages.map(({ role, text }) => (role === "user" ? role : text))).toEqual([
      "user",
      "Here are some thoughts on locks.",
      "user",
    ]);
    world.answer("More thoughts.");
    expect([world.state.phase.kind, world.sent.length]).toEqual(["failed", 2]);
    world.ask().answer("Thoughts again.").answer(wholeReply);
    expect([world.sent[2]?.messages.length, inFile(), world.state.phase.kind]).toEqual([1, cases, "idle"]);
  });

  it("gives a chat only the reminder of the form, but everything if the reply came from a model", () => {
    const pasted = open().world.handle({ kind: "ask", route: "copy" }).settle();
    pasted.handle({ kind: "paste", text: "Some thoughts." }).settle();
    expect(pasted.state.phase).toMatchObject({
      isFollowUp: true,
      text: expect.stringMatching(/^We could not use/) as string,
    });
    const { world } = open();
    world.ask().allow().answer("Some thoughts.").handle({ kind: "stop" });
    world.handle({ kind: "ask", route: "copy" }).settle();
    expect(world.state.phase).toMatchObject({ isFollowUp: false, text: expect.stringContaining("<paper>") as string });
  });

  it("loses no remark when the start of its reply turns out to be reasoning", () => {
    const { world, inFile } = open();
    world
      .ask()
      .allow()
      .receive({ text: `${on(9998)}${on(9999)}Remark: Hm.\n` })
      .answer(`</think>\n${wholeReply}`);
    expect(inFile()).toEqual(cases);
  });

  describe("whose untagged reasoning is in the form of a reply", () => {
    const rejected = on(cases[0]!).replace("Because it must.", "No, one vote is enough.");
    const doubt = "Remark: hmm, that is wrong. Let me redo it.\n";
    const clean = open();
    clean.world.ask().allow().answer(wholeReply);

    it.each([
      ["a remark", true, rejected + doubt],
      ["a brief", true, `Idea: Locks are eternal.\n${rejected}${on(cases[1]!)}${doubt}`],
      ["a brief", false, `Idea: Locks are eternal.\n${rejected}${doubt}`],
    ])("withdraws %s at the closing tag (already saved: %s), and saves the correction", (_, isSaved, reasoning) => {
      const { world, file } = open();
      world.ask().allow();
      for (const text of `${reasoning}</think>\n${wholeReply}`.match(/[^]{1,9}/g)!) {
        world.receive({ text });
        if (isSaved) world.settle();
      }
      world.answer("");
      expect(file.text).toBe(clean.file.text);
    });

    it("keeps a withdrawn remark that the reader has corrected", () => {
      const { world, file } = open();
      world.ask().allow();
      world.receive({ text: rejected + doubt }).settle();
      file.text = file.text.replace("is enough.", "is not enough.");
      world.answer(`</think>\n${wholeReply}`);
      expect(file.text).toContain("one vote is not enough");
    });
  });

  it("makes a last attempt to save when its failure is closed", () => {
    const { world, inFile } = open();
    world.isDiskFull = true;
    world.ask().allow().answer(wholeReply);
    expect(world.state.phase).toMatchObject({ failure: { message: "The disk is full." } });
    world.isDiskFull = false;
    world.handle({ kind: "close" }).settle();
    expect(inFile()).toEqual(cases);
  });

  it("shows its figures only to a model that takes pictures", () => {
    const cropsFor = (takesPictures: boolean) => {
      const { world } = open();
      world.models = [{ ...oracle, takesPictures }];
      const [request] = world.ask().allow().sent;
      return [request?.crops, request?.messages[0]?.text.includes("attached picture shows")];
    };
    expect([cropsFor(true), cropsFor(false)]).toEqual([
      [[{ kind: "figure", name: "Figure 1" }], true],
      [[], false],
    ]);
  });
});

describe("an answer", () => {
  function open(body = "Why?", parts: Partial<RequestParts> = {}) {
    const note = { body };
    const world = new World<AnswerProgress, AnswerChange>({
      start: { turn: markTurn(body) },
      prepare: (progress, consentKey) => {
        const question = turnsIn(note.body)[findTurn(note.body, progress.turn)]?.question;
        if (!question) return { kind: "done", changes: [] };
        const usual = { title: "Locks", paper: { text: passages.paper, labels }, menu: [], related: [], passage: "" };
        return answerTask(
          { consentKey, cite: undefined, parts: { ...usual, crops: [], earlier: [], question, ...parts } },
          progress,
        );
      },
      save: (changes) => void (note.body = changes.reduce(withChange, note.body)),
    });
    return {
      world,
      note,
      answers: () => turnsIn(note.body).map(({ answer }) => answer && answer.text + (answer.isUnfinished ? "…" : "")),
    };
  }

  /** Returns a note's text. Each turn is a question and its answer, joined by a space. */
  const noteWith = (turns: readonly string[]): string =>
    turns.reduce((body, turn) => {
      const [question = "", text = ""] = turn.split(" ");
      return withAnswer(body ? withFollowUp(body, question) : question, { model: "Oracle", text });
    }, "");
  const withoutFirstTurn = (body: string): string => body.slice(Math.max(0, body.indexOf("**Follow-up:**", 1)));

  it("is saved under its own question and harms no other, whatever happens", async () => {
    const turns = ["Why? Old.", "When? Old.", "How? Old."];
    const nameIn = (text: string): string => /(\w+)\?/.exec(text)?.[1] ?? "";
    const replyFor = (name: string): string => `${name} is a fair question. ${"A lease expires. ".repeat(8)}It must.`;
    const replyTo = ({ messages: [first] }: ModelRequest): string =>
      replyFor(nameIn(first?.text.split("<question>")[1] ?? ""));
    const seen = { moves: 0, dismissals: 0 };
    const run = (steps: readonly (readonly [string, number])[], index: number): void => {
      const { world, note } = open(noteWith(turns));
      const { actions, write, proceed } = actionsOn(world, replyTo);
      const askAgain = (at: number): unknown =>
        world.handle({ kind: "ask", progress: { turn: markTurn(note.body, at) } });
      askAgain(index);
      actions["edit"] = () => {
        if (world.reply) seen.moves++;
        note.body = withoutFirstTurn(note.body);
      };
      for (const [name, number] of steps) {
        actions[name]?.(number);
        for (const turn of turnsIn(note.body)) {
          expect(isAnswered(turn)).toBe(true);
          expect(["Old.", replyFor(nameIn(turn.question))]).toContain(turn.answer?.text);
        }
      }
      seen.dismissals += world.givenUp.length;
      world.isDiskFull = false;
      world.settle().handle({ kind: "close" }).settle();
      note.body = noteWith(turns);
      askAgain(index);
      if (world.settle().state.phase.kind === "consent") proceed();
      world.settle();
      write(10_000);
      write(1);
      expect([world.settle().state.phase.kind, turnsIn(note.body)[index]?.answer?.text]).toEqual([
        "idle",
        replyFor(nameIn(turns[index] ?? "")),
      ]);
    };
    await fc.assert(fc.property(script, fc.nat(2), run), { seed: 7, numRuns: 120, endOnFailure: true });
    expect(seen.moves, "questions deleted during a reply").toBeGreaterThan(5);
    expect(seen.dismissals, "failures to save that were closed").toBeGreaterThan(0);
  });

  it.each([
    ["the first is deleted", "A? a,B? b,C? c", withoutFirstTurn, "New.,c"],
    ["it is deleted", "A? a,B? b,C? c", () => noteWith(["A? a", "C? c"]), "a,c,New."],
    ["it is reworded", "A? a,B? b,C? c", (body: string) => body.replace("B?", "D?"), "a,New.,c"],
    ["it has a twin, and the first is deleted", "A? a,B? b,B? c", withoutFirstTurn, "New.,c"],
    ["it is deleted, but its twin is not", "A? a,B? b,B? c", () => noteWith(["A? a", "B? c"]), "a,c,New."],
  ])("to the second question replaces no other if %s", (_, turns, edit, expected) => {
    const { world, note, answers } = open(noteWith(turns.split(",")));
    world
      .handle({ kind: "ask", progress: { turn: markTurn(note.body, 1) } })
      .settle()
      .allow();
    note.body = edit(note.body);
    world.answer("New.");
    expect(answers().join()).toBe(expected);
  });

  it("to a new question has its picture, although the last one's was not accepted", () => {
    const { world, note } = open("Why?", { crops: [{ kind: "note" }] });
    world.ask().allow().answer("", "Could not fetch the image").ask().answer("Because.");
    note.body = withFollowUp(note.body, "When?");
    world.handle({ kind: "ask", progress: { turn: markTurn(note.body) } }).settle();
    expect(world.sent.map(({ crops }) => crops.length)).toEqual([1, 0, 1]);
  });

  it("that is Copilot's refusal is not saved", () => {
    const { world, answers } = open();
    world.ask().allow().answer("Sorry, I can't assist with that.");
    expect([world.state.phase, answers()]).toMatchObject([{ failure: { remedy: "choose" } }, [undefined]]);
  });

  it.each([undefined, "Response too long."])(
    "that breaks off with the error %s is labelled, and continued",
    (error) => {
      const { world, answers } = open();
      world.ask().allow().answer("A lease expires. Its holder may", error);
      expect([world.state.phase, answers()]).toMatchObject([
        { failure: { remedy: "continue" } },
        ["A lease expires. Its holder may…"],
      ]);
      world.ask().answer("Its holder may crash.");
      expect([world.sent[1]?.messages[1]?.text, answers()]).toEqual([
        "A lease expires. ",
        ["A lease expires. Its holder may crash."],
      ]);
    },
  );

  it.each([
    "It takes two things:\n- a lease\n- a clock",
    "It expires in ten seconds\nPicture: none",
    "It expires {{a lease that has run out is no lock}}",
    "租约 会 过期 的。",
    "Yes",
  ])("such as %j is whole", (reply) => expect(open().world.ask().allow().answer(reply).state.phase.kind).toBe("idle"));

  it("can be asked for again in any turn, and stays until the new one is whole", () => {
    const first = withAnswer("Why?", { model: "Oracle", text: "Old." });
    const { world, note, answers } = open(
      withAnswer(withFollowUp(withFollowUp(first, "When?"), "How?"), { model: "Oracle", text: "So." }),
    );
    world
      .handle({ kind: "ask", progress: { turn: markTurn(note.body, 0) } })
      .settle()
      .allow();
    world.receive({ text: "Something much longer" }).handle({ kind: "stop" }).settle();
    expect(answers()).toEqual(["Old.", undefined, "So."]);
    world.ask().answer("New.");
    world
      .handle({ kind: "ask", progress: { turn: markTurn(note.body, 1) } })
      .settle()
      .answer("Soon.");
    expect(answers()).toEqual(["New.", "Soon.", "So."]);
  });

  it("is asked for with half as much after a request that was too long", () => {
    const { world } = open();
    const [first = 0, second = Infinity] = world
      .ask()
      .allow()
      .answer("", "Message exceeds token limit.")
      .ask()
      .sent.map(lengthOfRequest);
    expect(second).toBeLessThanOrEqual(first / 2);
  });

  it("on a picture waits for a click if the model cannot see it, and can go without one that is not accepted", () => {
    const { world } = open("Why?", { crops: [{ kind: "note" }] });
    world.consents.set("first", oracle.id);
    world.ask().answer("", 'Request Failed: 400 {"error":{"message":"vision is not enabled"}}').ask();
    expect(world.sent.map(({ crops }) => crops.length)).toEqual([1, 0]);
    world.reload();
    world.models = [{ ...oracle, takesPictures: false }];
    expect([world.ask().state.phase.kind, world.sent.length]).toEqual(["consent", 2]);
    expect(world.allow().sent[2]?.messages[0]?.text).toContain("you cannot see");
  });

  it("offers the models that appear after a sign-in, but sends nothing by itself", () => {
    const { world } = open();
    world.models = [];
    world.consents.set("first", oracle.id);
    expect(world.ask().state.phase.kind).toBe("copy");
    world.models = [oracle];
    expect([world.handle({ kind: "modelsChanged" }).settle().state.phase.kind, world.sent]).toEqual(["consent", []]);
  });
});
