// The part of the authoring bundle that drafts and checks guides.
export { GuideChecks } from "./check-guide";
export { annotatePaper, draftGuide } from "./draft-guide";
export { stopSharingPaper } from "./shared-papers";
