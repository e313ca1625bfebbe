// Installs the editor of the tests, with the launcher's installer.
import { hasMicromamba } from "../../scripts/launcher/editor-node";
import { type Editor, installEditor } from "../../scripts/launcher/installation";
import { type Release, RELEASES, requestedRelease } from "../../scripts/launcher/releases";
import { editorHome } from "./paths";

const testedRelease = (): Release => requestedRelease(process.env) ?? RELEASES[0];

export const editorVersion = (): string => testedRelease().version;

/** Prefers the Node that the editor was released with, so that results do not depend on the machine's. */
export function installTestEditor(): Editor {
  if (process.platform !== "linux")
    throw new Error("The editor of the tests is packaged for Linux only; elsewhere use READER_EDITOR=download.");
  return installEditor(testedRelease(), hasMicromamba() ? "conda-forge" : "own", editorHome());
}
