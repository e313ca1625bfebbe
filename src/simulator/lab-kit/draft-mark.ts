// The comment that keeps a model's code in the sandbox, wherever its file is copied or imported. Stored files have it,
// so its wording must never change.

const draftMark = "// Drafted by a language model. While this line is here, the simulation runs only in the sandbox.";

export const hasDraftMark = (text: string): boolean => text.includes(draftMark);

export const withoutDraftMark = (text: string): string => text.replace(draftMark, "");

/** The mark goes last, so that line numbers stay as they were. */
export const withDraftMark = (text: string): string =>
  hasDraftMark(text) ? text : `${text.trimEnd()}\n\n${draftMark}\n`;
