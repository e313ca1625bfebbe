// The bundle that makes requests to a language model. It is loaded only when the reader asks for one.
export { prepareRelated as prepare } from "../related/related";
export { AnswerPane, type AnswerProps } from "./answer-pane";
export { writeCommentary } from "./commentary";
export { CommentaryView } from "./commentary-view";
export { askAboutRun, openQuestion } from "./question";
export { writeSimulation } from "./simulation";
export { SimulationView } from "./simulation-view";
export { askInTab } from "./tab-answer";
