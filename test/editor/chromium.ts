// Finds Chromium, or installs Debian's. Playwright's own download is never used: it needs another host to be reachable.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { canInstallPackages, installPackages } from "./debian";

/** Has no window to draw, and opens a page in half the time. */
const HEADLESS_SHELL = "chromium-headless-shell";
const NAMES = [HEADLESS_SHELL, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

/** Where Chrome and Edge install themselves on macOS and Windows. */
const INSTALLED = [
  ...["Google Chrome", "Chromium", "Microsoft Edge"].map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`),
  ...["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"]
    .flatMap((name) => process.env[name] ?? [])
    .flatMap((root) =>
      ["Google/Chrome/Application/chrome.exe", "Microsoft/Edge/Application/msedge.exe"].map((path) => join(root, path)),
    ),
];

function namedChromium(): string | undefined {
  const named = process.env["CHROMIUM_PATH"];
  if (named === undefined || named === "") return undefined;
  if (!existsSync(named)) throw new Error(`CHROMIUM_PATH names ${named}, which does not exist.`);
  return named;
}

function findOnPath(...names: readonly string[]): string | undefined {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
}

/** Returns CHROMIUM_PATH, or else the first known browser on the PATH or in its standard location. */
export function findChromium(): string | undefined {
  return namedChromium() ?? findOnPath(...NAMES) ?? INSTALLED.find(existsSync);
}

/** Finds a browser. As root on Debian, it first installs the headless shell, even if a slower browser is present. */
export function ensureChromium(): string {
  const hasPreferred = namedChromium() !== undefined || findOnPath(HEADLESS_SHELL) !== undefined;
  // Screenshots need the fonts.
  if (!hasPreferred && canInstallPackages()) installPackages(HEADLESS_SHELL, "fonts-liberation");
  const found = findChromium();
  if (found === undefined)
    throw new Error(
      `Chromium is missing: install it (on Debian, apt-get install ${HEADLESS_SHELL}) or set CHROMIUM_PATH.`,
    );
  return found;
}
