// Questions to the person at the terminal.
import { createInterface } from "node:readline/promises";

export const isAttended = (): boolean => process.stdin.isTTY && process.stdout.isTTY;

/** Returns an empty answer for Ctrl+C and Ctrl+D. */
export async function prompt(question: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout, prompt: `${question} ` });
  terminal.prompt();
  const { value: answer = "" } = (await terminal[Symbol.asyncIterator]().next()) as IteratorResult<string, undefined>;
  terminal.close();
  return answer.trim();
}

interface Option {
  readonly label: string;
  readonly text: string;
}

/** Prints each option with its text, and returns the one whose number is typed. No option is the default. */
export async function choose<T extends Option>(question: string, options: readonly T[]): Promise<T | undefined> {
  for (const [at, { label, text }] of options.entries())
    console.log(`${at + 1}. ${label}\n${text.replace(/^/gm, "     ")}`);
  for (;;) {
    const answer = await prompt(`${question} [1-${options.length}, or Enter to stop]`);
    const option = options[Number(answer) - 1];
    if (option || answer === "") return option;
  }
}
