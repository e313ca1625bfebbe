// A question's note once a language model has answered it. Each answer is a block quotation that opens with its label,
// so it stays labelled in any program that shows the note. This is a stored format.
//
//   Why wait?
//
//   > **Answer by Some Model (a language model)**
//   >
//   > The timestamp must have passed (p. 7: “the paper's own words”).
//
//   **Follow-up:** For how long?
//
// A `lab` fence below a question is the run that it is about, and one in an answer is the run that the model directed.

export { inertLine, literalText } from "./inert-text";

export interface SavedAnswer {
  /** The model's name, in Markdown. */
  readonly model: string;
  /** Set if the model was not given the whole paper, such as "from pages 5–8 only". In Markdown. */
  readonly basis?: string | undefined;
  /** Set if the reader stopped the model, or its reply broke off. */
  readonly isUnfinished?: true | undefined;
  /** In Markdown, without the label. */
  readonly text: string;
}

export interface QuestionTurn {
  readonly question: string;
  /** The `lab` fence of the run that was on screen. */
  readonly run?: string;
  readonly answer?: SavedAnswer | undefined;
}

/** What a reader asks by leaving the question empty. */
export const blankQuestion = "Explain this";

const unfinishedLabel = ", unfinished";

const partPattern =
  /(?<=^|\n)(?:> \*\*Answer by ([^\n]+?) \(a language model\)(?:, ([^\n*]+))?\*\*(?=\n|$)((?:\n>[^\n]*)*)|\*\*Follow-up:\*\* ([^\n]+(?:\n\n```lab\n(?:[^`\n][^\n]*\n)+```(?=\n|$))?))/g;

/** Takes the first `lab` fence out of a text. */
export function splitRun(text: string): { readonly text: string; readonly run?: string } {
  const [run] = /(?<=^|\n)```lab\n(?:[^`\n][^\n]*\n)+```(?=\n|$)/.exec(text) ?? [];
  return run === undefined ? { text } : { text: text.replace(run, "").trim(), run };
}

function turnOf(written: string): QuestionTurn {
  const { text, ...rest } = splitRun(written.trim());
  return { question: text, ...rest };
}

/** Returns the answers and the follow-ups. Text above the first answer is the question, whatever it looks like. */
export function answerParts(body: string): readonly RegExpExecArray[] {
  const parts = [...body.matchAll(partPattern)];
  const first = parts.findIndex(({ 1: model }) => model !== undefined);
  return first < 0 ? [] : parts.slice(first);
}

/** Returns the reader's own text, without the answers, the follow-ups and their runs. */
export function withoutAnswers(body: string): string {
  const start = answerParts(body)[0]?.index;
  if (start === undefined) return body;
  const below = body.slice(start).replaceAll(partPattern, "").trim();
  return `${splitRun(body.slice(0, start)).text.trimEnd()}\n\n${below}`.trimEnd();
}

/** Returns the question and its follow-ups, in order. Anything else that the reader has added below is not included. */
export function turnsIn(body: string): readonly [QuestionTurn, ...QuestionTurn[]] {
  const parts = answerParts(body);
  const turns: [QuestionTurn, ...QuestionTurn[]] = [turnOf(body.slice(0, parts[0]?.index))];
  for (const { 1: model = "", 2: details, 3: quoted = "", 4: followUp } of parts) {
    const { answer, ...asked } = turns.at(-1) ?? turns[0];
    if (followUp === undefined && !answer) turns.pop();
    const text = quoted.replaceAll(/\n> ?/g, "\n").trim();
    turns.push(
      followUp === undefined ? { ...asked, answer: { model, ...readDetails(details), text } } : turnOf(followUp),
    );
  }
  return turns;
}

function readDetails(details: string | undefined): Pick<SavedAnswer, "basis" | "isUnfinished"> {
  if (!`, ${details}`.endsWith(unfinishedLabel)) return { basis: details };
  return { basis: details?.slice(0, -unfinishedLabel.length) || undefined, isUnfinished: true };
}

export function lastTurnIn(body: string): QuestionTurn {
  const turns = turnsIn(body);
  return turns.at(-1) ?? turns[0];
}

export const isAnswered = ({ answer }: QuestionTurn): boolean => answer !== undefined && !answer.isUnfinished;

export const firstAnswerIn = (body: string): SavedAnswer | undefined => turnsIn(body)[0].answer;

/** Gives the question at `index` of `turnsIn` an answer, in place of any that it has. By default, that is the last. */
export function withAnswer(body: string, saved: SavedAnswer, index = turnsIn(body).length - 1): string {
  const { model, basis, isUnfinished, text } = saved;
  const details = (basis === undefined ? "" : `, ${basis}`) + (isUnfinished ? unfinishedLabel : "");
  const lines = [`**Answer by ${model} (a language model)${details}**`, "", ...text.split("\n")];
  const answer = lines.map((line) => `> ${line}`.trimEnd()).join("\n");
  const endOf = (part: RegExpExecArray): number => part.index + part[0].length;
  const parts = answerParts(body);
  const part = parts.findLast((each) => turnsIn(body.slice(0, endOf(each))).length - 1 === index);
  if (part?.[1] !== undefined) return body.slice(0, part.index) + answer + body.slice(endOf(part));
  const end = part && part !== parts.at(-1) ? endOf(part) : body.length;
  return `${body.slice(0, end).trimEnd()}\n\n${answer}${body.slice(end)}`;
}

/** `question` is one line. */
export const withFollowUp = (body: string, question: string): string =>
  `${body.trimEnd()}\n\n**Follow-up:** ${question}`;

/** Adds a follow-up or, to an empty note, its first question. `run` is the `lab` fence of the run that it is about. */
export const withQuestion = (body: string, question: string, run: string | undefined): string =>
  (body === "" ? question : withFollowUp(body, question)) + (run === undefined ? "" : `\n\n${run}`);
