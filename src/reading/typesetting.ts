// The entry point for code that needs the large YAML and Markdown parsers, so that it can be loaded lazily. The
// publisher also takes outlines from here, so that it shares their cache with the pages that it renders.
export { readEmbed } from "./markdown/lab-embed";
export { renderHtmlExport } from "./export/export-html";
export { renderMarkdownExport } from "./export/export-markdown";
export { readIdeas } from "./ideas/read-ideas";
export { withSuggestedSimulation } from "./ideas/suggest-simulation";
export { findLabFences } from "./markdown/lab-fences";
export { parseMarkdown, renderMarkdown } from "./render/markdown";
export { agendaQuestions } from "./meeting/agenda";
export { leftOverFrom } from "./meeting/left-over";
export { createNoteRenderer } from "./notes/note-html";
export { noteBlocks, parseNotesFile } from "./notes/notes-file";
export { renderPage, renderPageParts } from "./page/page";
export { borrowGuides } from "./path/borrow-guides";
export { outlineOf, outlineSteps } from "./path/outline";
export { doubtsInYaml } from "./publishing/gate";
export { withMovedText } from "./season/moved-text";
export { forAudience } from "./minutes/public-minutes";
export {
  commentaryAsGuide,
  deletedPassages,
  linesOfRemark,
  renderCommentary,
  withAddition,
  withNoProtocol,
  withoutRemark,
} from "./remarks/commentary-file";
export { withSimulation } from "./remarks/commentary-simulation";
export { renderRemarks } from "./remarks/reading-remarks";
export { ownRemarksOf, publishedRemarksProblems, remarksProblems } from "./remarks/remarks-problems";
export { editField, quoted, setField } from "./session/edit-front-matter";
export { parseSession } from "./session/parse-session";
export { Problems } from "./model/problem";
export { findSeasonCopies, isMorePrivate, mergeSeasonCopy } from "./season/season-copies";
export { duplicateIdProblems, readSeason } from "./season/read-season";
export { sessionIdLookup } from "./session/season-ids";
