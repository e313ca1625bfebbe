// A separate bundle, loaded when the reader opens Discussion, Notes or the questions from their last session.
export { NotesScreen } from "./notes/notes-screen";
export { Discussion } from "./discussion/discussion";
export { RecallDialog } from "./recall/recall-dialog";
