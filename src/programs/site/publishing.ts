// The entry point of the website publisher, a bundle that the terminal and the editor both load on demand.
export { type PreviewServer, serveFile, startPreviewServer } from "./preview-server";
export { type PreparedSite, prepareSite, type PublishRequest, type RenderProgress } from "./publish";
export { readFolders } from "./read-sources";
export { recordAudience } from "./record-audience";
export { keepOutOfGit } from "./repository";
export { type MovedText, movePrivateText, undoMove, withBorrowedGuides } from "./compat/move-private-text";
export type { SiteReport } from "./check-site";
export type { Doubt } from "./doubts";
export { objectionToPages, workflowPath, writeWorkflow } from "./workflow";
