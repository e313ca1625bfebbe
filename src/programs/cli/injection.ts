// The value of `--after`: a move's name, and the step after which to make it.
import { shellSafe } from "#simulator/lab-kit/direct/find-move";
import { UsageError } from "./arguments";

export interface Injection {
  readonly afterStep: number;
  readonly action: string;
}

/** Parses the value of `--after`, such as "12:pause S1". */
export function parseInjection(text: string): Injection {
  const [, step, action] = /^\s*(\d{1,5})\s*:\s*(\S.*)$/.exec(text) ?? [];
  if (step === undefined || action === undefined)
    throw new UsageError(`--after needs a step and an action, such as --after "12:pause S1", not “${text}”.`);
  return { afterStep: Number(step), action };
}

export const formatInjection = ({ afterStep, action }: Injection): string =>
  `--after "${afterStep}:${shellSafe(action)}"`;
