// The files that may import the code that converts stored data. fence.test.ts enforces this.

export const isCompatibilityModule = (path: string): boolean =>
  /^src\/(?:programs\/migrations|.*\/compat)\//.test(path);

/** The files that load stored data or accept users' input, and hand it to a compatibility module. */
export const boundaryFiles: readonly string[] = [
  "programs/host/library/core.ts",
  "programs/host/library/library.ts",
  "programs/host/library/paper-progress.ts",
  "programs/host/library/papers/fingerprint.ts",
  "programs/host/library/progress-file.ts",
  "programs/host/notes/drafts-file.ts",
  "programs/host/notes/drafts.ts",
  "programs/host/notes/folder-survey.ts",
  "programs/host/notes/note-file-finder.ts",
  "reading/importer/layouts/markdown-page.ts",
  "reading/importer/merge/merge.ts",
  "reading/importer/read-page.ts",
  "reading/importer/season/plan.ts",
  "reading/importer/sessions.ts",
  "reading/dates/meeting-text.ts",
  "reading/notes/notes-file.ts",
  "reading/notes/notes.ts",
  "reading/notes/paper-details.ts",
  "reading/papers/identity/resolve-paper.ts",
  "reading/papers/quotations/follow-passage.ts",
  "reading/remarks/parse-remarks.ts",
  "reading/remarks/shared-remarks.ts",
  "reading/session/parse-plan.ts",
  "reading/session/parse-session.ts",
  "programs/site/pages/session-data.ts",
  "programs/site/read/published-note-files.ts",
  "programs/webview/notes/page-drafts.ts",
  "programs/webview/pages/session/main.tsx",
  "programs/webview/pages/session/saved-state.ts",
  "programs/webview/pdf/stream/stream-choice.ts",
  "programs/webview/platform/draft-journal.ts",
  "programs/webview/site/browser-progress.ts",
  "programs/wire/progress-records.ts",
  "programs/wire/run-text.ts",
  "programs/wire/run.ts",
  "programs/wire/site.ts",
];
