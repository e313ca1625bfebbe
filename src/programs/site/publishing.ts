// The entry point of the website publisher, a bundle that the terminal and the editor both load on demand.
export { type PreviewServer, serveFile, startPreviewServer } from "./preview-server";
export { type PreparedSite, prepareSite, type PublishRequest, type RenderProgress } from "./publish";
export { readFolders } from "./read/read-sources";
export { recordAudience } from "./write/record-audience";
export { keepOutOfGit } from "./write/repository";
export { certainMoves, describeMoves, doubtsInSeason, movePrivateText, withBorrowedGuides } from "./move/move";
export { movedPassages, undoMove } from "./move/restore";
export type { SiteReport } from "./check/check-site";
export { type Doubt, DoubtError, type Move } from "./check/doubts";
export { objectionToPages, workflowPath, writeWorkflow } from "./write/workflow";
