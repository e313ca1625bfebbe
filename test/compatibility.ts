// Where the source may know about earlier releases, as the contributors' docs say. fence.test.ts enforces this.

export const isCompatibilityModule = (path: string): boolean => /^src\/(?:migrations|.*\/compat)\//.test(path);

/** The types that users' simulations are written against, which mark their own deprecated fields. */
export const isPublicContract = (path: string): boolean =>
  /^src\/(?:lab-kit\/contract|views\/diagram\/board)\/contract[\w-]*\.ts$/.test(path);

export const deprecation = /@deprecated|deprecated[\s/*]+`/;

/** Words and names that describe an earlier release. A comment may wrap between two words. */
export const releaseHistory: readonly RegExp[] = [
  /\b(?:earl(?:y|ier)|older|former|first|previous|past)[\s/*]+releases?\b/i,
  /\b(?:version|release)s?[\s/*]+0\.\d/i,
  /\bby[\s/*]+an[\s/*]+(?:earlier|older)[\s/*]+version\b|\b(?:earlier|older) version (?:stored|wrote|did|may have)\b/i,
  /\bused[\s/*]+to[\s/*]+(?:be|have|show|include|write|store)\b/,
  /\bolder notes?\b/i,
  // pdf.js has a build of this name.
  /legacy(?!\/| build)/i,
  /\bcarryOver\b|\bisReleased/,
];

/** The files that load stored data or accept users' input, and hand it to a compatibility module. */
export const boundaryFiles: readonly string[] = [
  "cli/injection.ts",
  "cli/mcp/manuals.ts",
  "cli/mcp/server.ts",
  "cli/move-names.ts",
  "host/library/core.ts",
  "host/library/library.ts",
  "host/library/paper-progress.ts",
  "host/library/papers/fingerprint.ts",
  "host/library/progress-file.ts",
  "host/library/progress.ts",
  "host/notes/drafts-file.ts",
  "host/notes/drafts.ts",
  "host/notes/folder-survey.ts",
  "host/notes/note-file-finder.ts",
  "importer/layouts/markdown-page.ts",
  "importer/merge/merge.ts",
  "importer/read-page.ts",
  "importer/season/plan.ts",
  "importer/sessions.ts",
  "lab-kit/contract/contract.ts",
  "lab-kit/public/definition-situation.ts",
  "lab-kit/public/definition-views.ts",
  "reading/dates/meeting-text.ts",
  "reading/figures/index.ts",
  "reading/meeting/agenda.ts",
  "reading/notes/notes-file.ts",
  "reading/notes/notes.ts",
  "reading/notes/paper-details.ts",
  "reading/notes/private-notes.ts",
  "reading/papers/follow-passage.ts",
  "reading/papers/resolve-paper.ts",
  "reading/remarks/reading-remarks.ts",
  "reading/session/parse-plan.ts",
  "site/pages/session-data.ts",
  "site/published-note-files.ts",
  "site/tag-ranges.ts",
  "webview/notes/page-drafts.ts",
  "webview/pages/session/main.tsx",
  "webview/pages/session/saved-state.ts",
  "webview/pdf/stream/stream-choice.ts",
  "webview/platform/draft-journal.ts",
  "webview/site/browser-progress.ts",
  "wire/progress-records.ts",
  "wire/site.ts",
];
