// A separate bundle, loaded when the guided path reaches its last two parts.
export { NotesScreen } from "./brief/notes-screen";
export { Discussion } from "./think/discussion";
