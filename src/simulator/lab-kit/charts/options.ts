// Builds the options of choice parameters.
import type { ChoiceOption } from "../lab";

/** `titles` maps values to titles. `descriptions` explains options whose title is an unfamiliar name. */
export const choiceOptions = (
  titles: Readonly<Record<string, string>>,
  descriptions: Readonly<Record<string, string>> = {},
): readonly ChoiceOption[] =>
  Object.entries(titles).map(([value, title]) => ({
    value,
    title,
    ...(descriptions[value] !== undefined && { says: descriptions[value] }),
  }));
