// A separate bundle, loaded when the guided path reaches its last two parts.
export { NotesScreen } from "./notes/notes-screen";
export { Discussion } from "./discussion/discussion";
