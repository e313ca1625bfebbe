import { hasPrivateMarks } from "#reading/publishing/privacy";

/** Adds the section that a question is about. Text after a private mark could change its reach, so it gets none. */
export function withSection(question: string, section: string | undefined): string {
  if (!section || question.includes(section) || [question, section].some(hasPrivateMarks)) return question;
  return `${question.trimEnd()} (${section})`;
}
