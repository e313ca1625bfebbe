// Builds the baseline for opening a PDF: an extension that shows pdf.js's own viewer component and nothing else. It
// uses our version and build of pdf.js, is minified as we are, and requests all its files at once.
import { join } from "node:path";
import { createVSIX } from "@vscode/vsce";
import { build } from "esbuild";
import { projectRoot } from "./paths";
import { writeFiles } from "./session";

/** The file extension that it opens, so that a click in the Explorer chooses between it and us. */
export const BARE_SUFFIX = ".bare";

const manifest = {
  name: "bare-viewer",
  publisher: "bench",
  version: "1.0.0",
  engines: { vscode: "^1.90.0" },
  main: "extension.js",
  files: ["extension.js", "dist"],
  activationEvents: [],
  contributes: {
    customEditors: [{ viewType: "bare", displayName: "pdf.js", selector: [{ filenamePattern: `*${BARE_SUFFIX}` }] }],
  },
};

const extension = `const { Uri, window } = require("vscode");
exports.activate = ({ extensionUri }) => window.registerCustomEditorProvider("bare", {
  openCustomDocument: (uri) => ({ uri, dispose() {} }),
  resolveCustomEditor({ uri }, { webview }) {
    const own = (name) => webview.asWebviewUri(Uri.joinPath(extensionUri, "dist", name));
    webview.options = { enableScripts: true };
    webview.html = \`<!DOCTYPE html><link rel="stylesheet" href="\${own("viewer.css")}">
<div class="sheets" style="position: absolute; inset: 0; overflow: auto"><div class="pdfViewer"></div></div>
<script>
  globalThis.files = Promise.all(["\${own("worker.js")}", "\${webview.asWebviewUri(uri)}"].map(async (url) => (await fetch(url)).blob()));
</script>
<script type="module" src="\${own("viewer.js")}"></script>\`;
  },
}, { webviewOptions: { retainContextWhenHidden: true } });`;

const viewer = `import { getDocument, GlobalWorkerOptions } from "pdfjs-dist/legacy/build/pdf.mjs";
import { EventBus, PDFLinkService, PDFViewer } from "pdfjs-dist/legacy/web/pdf_viewer.mjs";
import "pdfjs-dist/legacy/web/pdf_viewer.css";
const [worker, file] = await globalThis.files;
GlobalWorkerOptions.workerPort = new Worker(URL.createObjectURL(worker));
const eventBus = new EventBus();
const linkService = new PDFLinkService({ eventBus });
const viewer = new PDFViewer({ container: document.querySelector(".sheets"), eventBus, linkService });
linkService.setViewer(viewer);
eventBus.on("pagesinit", () => (viewer.currentScaleValue = "auto"));
const pdf = await getDocument({ data: await file.arrayBuffer() }).promise;
viewer.setDocument(pdf);
linkService.setDocument(pdf);`;

/** Packages the extension in `folder`, and returns the path of its .vsix. */
export async function packageBareViewer(folder: string): Promise<string> {
  writeFiles(folder, { "package.json": JSON.stringify(manifest), "extension.js": extension });
  const bundle = { bundle: true, minify: true, target: "es2022", logLevel: "error" } as const;
  await build({
    ...bundle,
    stdin: { contents: viewer, resolveDir: projectRoot },
    format: "esm",
    loader: { ".svg": "empty", ".gif": "empty" },
    outfile: join(folder, "dist/viewer.js"),
  });
  await build({
    ...bundle,
    entryPoints: [join(projectRoot, "src/programs/webview/pdf/pdf-worker.ts")],
    outfile: join(folder, "dist/worker.js"),
  });
  const packagePath = join(folder, "bare-viewer.vsix");
  await createVSIX({
    cwd: folder,
    packagePath,
    dependencies: false,
    skipLicense: true,
    allowMissingRepository: true,
    allowPackageAllSecrets: true,
    allowPackageEnvFile: true,
  });
  return packagePath;
}
