// Compares a reader's prediction with what the run then did, for the lessons of protocols and of charts.

export interface PredictionVerdict {
  readonly isWrong: boolean;
  readonly text: string;
  /** What would have followed from a wrong prediction. It is empty if the lesson does not say. */
  readonly reply: string;
}

export function verdictOn(prediction: string, answer: string, reply = ""): PredictionVerdict {
  if (prediction === answer) return { isWrong: false, text: "You were right.", reply: "" };
  const correction = reply === "" ? `, but the answer is “${answer}”` : "";
  return { isWrong: true, text: `You said “${prediction}”${correction}.`, reply };
}

/** Returns a verdict with its reply, for a card or a screen reader. */
export const wholeVerdict = (verdict: PredictionVerdict | undefined): string =>
  verdict ? `${verdict.text} ${verdict.reply}`.trim() : "";
