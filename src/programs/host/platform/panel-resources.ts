// Webview setup shared by all panels: resource permissions, tab icons and the HTML document.
import * as vscode from "vscode";
import type { Poster } from "#programs/site/posters";
import { ignoring } from "#programs/wire/failures";
import { readText } from "./files";
import { readPageSettings } from "./page-settings";
import { randomId } from "./random-id";
import { type PageScript, type ReadingFont, renderWebviewDocument, type WebviewDocument } from "./webview-html";

type App = "reader" | "start" | "library" | "lab" | "history" | "planner" | "identify" | "questions";

interface PanelPage {
  readonly title: string;
  readonly html: string;
  readonly opening?: WebviewDocument["opening"];
  readonly firstPaint?: string | undefined;
  /** See `WebviewDocument`. */
  readonly isPageHidden?: boolean;
  /** Identifies, within this workspace, the text whose notes the page shows. */
  readonly text?: string;
  readonly script: PageScript["runs"] | "none";
  /** The script, if it is not the app's own. */
  readonly entry?: "first-page";
  /** The scripts and style sheets that the page will load. The chunks that they import are preloaded too. */
  readonly preloads?: readonly string[];
  /** See `WebviewDocument`. */
  readonly hasCommandLinks?: boolean;
}

/** The files that each script imports statically, directly or not, as the build recorded them. */
type PageImports = Readonly<Record<string, readonly string[]>>;

export const readPageImports = (extensionUri: vscode.Uri): Promise<PageImports> =>
  readText(vscode.Uri.joinPath(extensionUri, "dist/page-imports.json")).then(
    (text) => JSON.parse(text) as PageImports,
    ignoring("the pages load without preloads", {}),
  );

export class PanelResources {
  readonly #root: vscode.Uri;
  readonly #imports: PageImports;

  constructor(
    readonly extensionUri: vscode.Uri,
    readonly log: Pick<vscode.LogOutputChannel, "warn">,
    imports: PageImports,
  ) {
    this.#imports = imports;
    this.#root = vscode.Uri.joinPath(extensionUri, "dist", "webview");
  }

  /** Apply these to restored panels too, because their persisted options may be stale. */
  options(): vscode.WebviewOptions {
    return { enableScripts: true, localResourceRoots: [this.#root] };
  }

  panelOptions(retainContextWhenHidden = false): vscode.WebviewPanelOptions & vscode.WebviewOptions {
    return { ...this.options(), enableFindWidget: true, retainContextWhenHidden };
  }

  /** Reads the posters that the build has drawn, by the simulation's id. */
  async posters(): Promise<Readonly<Record<string, Poster>>> {
    const file = vscode.Uri.joinPath(this.extensionUri, "dist/posters/posters.json");
    return JSON.parse(await readText(file)) as Record<string, Poster>;
  }

  /** Returns light and dark variants, because tab icons are rendered as images and do not get the theme's colours. */
  icon(app: "reader" | "lab"): { readonly light: vscode.Uri; readonly dark: vscode.Uri } {
    const file = (theme: string): vscode.Uri =>
      vscode.Uri.joinPath(this.extensionUri, "media", "tabs", `${app}-${theme}.svg`);
    return { light: file("light"), dark: file("dark") };
  }

  /** Loads a page into a new or restored panel, under the panel's title. By default the page is only its script. */
  fill(panel: vscode.WebviewPanel, app: App, html = ""): void {
    panel.iconPath = this.icon("reader");
    panel.webview.options = this.options();
    panel.webview.html = this.document(panel.webview, app, { title: panel.title, html, script: "first" });
  }

  document(webview: vscode.Webview, app: App, page: PanelPage): string {
    const file = (name: string): string => webview.asWebviewUri(vscode.Uri.joinPath(this.#root, name)).toString();
    const script = `${page.entry ?? app}.js`;
    // A browser discovers a module's imports only once it has that module, and the editor relays each request slowly.
    const needed = new Set(
      [script, ...(page.preloads ?? [])].flatMap((name) => [name, ...(this.#imports[name] ?? [])]),
    );
    needed.delete(script);
    const preloads = (type: string): string[] => [...needed].filter((name) => name.endsWith(type)).map(file);
    return renderWebviewDocument({
      title: page.title,
      source: webview.cspSource,
      nonce: randomId(32),
      styles: [file(`${app}.css`), ...preloads(".css")],
      ...(page.script === "none" ? {} : { script: { href: file(script), runs: page.script } }),
      modules: preloads(".js"),
      page: page.html,
      opening: page.opening,
      firstPaint: page.firstPaint,
      isPageHidden: page.isPageHidden,
      hasCommandLinks: page.hasCommandLinks,
      ...(page.text === undefined ? {} : { text: page.text }),
      font: app === "reader" ? readingFont() : {},
    });
  }
}

/** Reads a file that the build has pre-rendered. Pages work without them, as they must in a watch build. */
export const readPrerendered = (extensionUri: vscode.Uri, name: string): Promise<string | undefined> =>
  readText(vscode.Uri.joinPath(extensionUri, "dist", "first-paint", name)).catch(
    ignoring("the page draws itself without a first paint"),
  );

/**
 * Returns the user's explicit Markdown preview font settings. Ignores VS Code's defaults, which suit code-like pages.
 */
function readingFont(): ReadingFont {
  const preview = vscode.workspace.getConfiguration("markdown.preview");
  const explicitSetting = (name: string): unknown => {
    const found = preview.inspect(name);
    return found?.workspaceFolderValue ?? found?.workspaceValue ?? found?.globalValue;
  };
  const family = explicitSetting("fontFamily");
  const sizePx = readPageSettings().textSize || explicitSetting("fontSize");
  const lineHeight = explicitSetting("lineHeight");
  return {
    ...(typeof family === "string" ? { family } : {}),
    ...(typeof sizePx === "number" ? { sizePx } : {}),
    ...(typeof lineHeight === "number" ? { lineHeight } : {}),
  };
}
