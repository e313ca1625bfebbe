// The user settings of the editors under test. Every key exists in VS Code 1.151.

export type Settings = Readonly<Record<string, unknown>>;

/** The only departures from the defaults that a test cannot do without. None changes the layout or a key. */
export const UNATTENDED: Settings = {
  // No network, and no invitation to sign in.
  "telemetry.telemetryLevel": "off",
  "workbench.enableExperiments": false,
  "workbench.settings.enableNaturalLanguageSearch": false,
  "workbench.welcomePage.experimentalOnboarding": false,
  "extensions.autoCheckUpdates": false,
  "extensions.autoUpdate": "off",
  "update.mode": "none",
  "json.schemaDownload.enable": false,
  "typescript.disableAutomaticTypeAcquisition": true,
  // The newest editor's default. The oldest asks about every folder that it opens.
  "security.workspace.trust.startupPrompt": "never",
  // A test cannot drive the system's dialogs.
  "files.simpleDialog.enable": true,
  "window.dialogStyle": "custom",
};

/** Keeps the desktop away from the network and from the keychain, whose prompt nobody would answer. */
export const UNATTENDED_FLAGS = ["--disable-telemetry", "--disable-experiments", "--use-inmemory-secretstorage"];

/** Silences everything but the extension under test. */
export const QUIET: Settings = {
  ...UNATTENDED,
  "workbench.startupEditor": "none",
  "workbench.tips.enabled": false,
  "workbench.welcomePage.walkthroughs.openOnInstall": false,
  "workbench.secondarySideBar.defaultVisibility": "hidden", // otherwise it opens, empty, in every fresh workspace
  "chat.disableAIFeatures": true, // chat, its buttons and its sign-in prompts
  "workbench.colorTheme": "Dark Modern", // the default in 1.151 is Light 2026
  "workbench.reduceMotion": "on",
  "workbench.editor.useModal": "off", // settings and running extensions open as tabs, not as dialogs
  "workbench.quickOpen.closeOnFocusLost": false, // a rendering panel can take the focus from a new quick pick
  "window.commandCenter": false,
  "window.menuBarVisibility": "classic",
  "extensions.ignoreRecommendations": true,
  "update.showReleaseNotes": false,
  "git.enabled": false,
  "npm.autoDetect": "off",
  "task.autoDetect": "off",
  "remote.autoForwardPorts": false,
  "security.workspace.trust.enabled": false,
  "editor.cursorBlinking": "solid",
  "editor.minimap.enabled": false,
  "editor.accessibilitySupport": "off",
};

/** The setting of a user who has made the reader their default viewer. */
export const READER_OPENS_PDFS: Settings = { "workbench.editorAssociations": { "*.pdf": "idsrg.paper" } };

/**
 * The built-in extensions that users commonly have beside ours. The others slow down each window's start or use the
 * network. The workbench itself requires git-base and github-authentication.
 */
export const WANTED_BUILTINS: ReadonlySet<string> = new Set([
  "git-base",
  "github-authentication",
  "json",
  "markdown-basics",
  "markdown-language-features",
  "markdown-math",
  "media-preview",
  "node_modules",
  "pdf-preview",
  "theme-defaults",
  "theme-seti",
  "typescript-basics",
  "typescript-language-features",
  "yaml",
]);

/** These start a language server for each window. No test needs one, and a benchmark should compete with them. */
export const LANGUAGE_SERVERS: ReadonlySet<string> = new Set([
  "markdown-language-features",
  "markdown-math",
  "typescript-language-features",
]);
