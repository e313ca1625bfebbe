// A script that installs the editor and Chromium. It is separate from installation.ts, which is bundled into other
// scripts and so cannot tell whether it was run directly.
import { ensureChromium } from "./chromium";
import { editorVersion, installTestEditor } from "./installation";
import { editorHome } from "./paths";

try {
  installTestEditor();
  console.log(`VS Code ${editorVersion()} is in ${editorHome()}, Chromium is ${ensureChromium()}`);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
