// The entry point of the bundle that decides what a page may export. It holds the Markdown parser, which most visits
// never need.
export { selectNotes } from "#reading/export/note-selections";
export { toPlainText } from "#reading/export/plain-text";
export { publicNotebook } from "#reading/export/public-notebook";
export { sharedQuestions } from "#reading/meeting/shared-questions";
export { publicQuestion } from "#reading/publishing/public-question";
export { allPublished } from "#reading/publishing/withheld-passages";
