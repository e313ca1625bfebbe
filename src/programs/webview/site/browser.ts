// The browser's stand-ins for what the editor does on a page's behalf.
import type { UserLabCode } from "#programs/wire/user-lab-code";
import { htmlElement } from "../platform/html-element";
import { importBundle } from "../platform/import-with-retry";
import { announce } from "../ui/status";

export function openInNewTab(url: string): void {
  const { protocol, href } = new URL(url, location.href);
  if (!/^https?:$/.test(protocol)) throw new Error("Only web links can be opened.");
  window.open(href, "_blank", "noopener");
}

/** Opens a paper at its publisher, where we cannot scroll to a section. */
export function openPaper(url: string | undefined, location: string | undefined): void {
  if (url === undefined) throw new Error("This site has no link to the paper.");
  openInNewTab(url);
  if (location !== undefined) announce(`The paper has opened in a new tab. Look for ${location}.`);
}

/** Returns a confirmation for the user. */
export function downloadFile(name: string, content: BlobPart): string {
  const href = URL.createObjectURL(new Blob([content]));
  htmlElement("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
  return `Downloaded ${name}.`;
}

export async function copyToClipboard(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // The clipboard is unavailable over plain HTTP and in most third-party frames.
    prompt("Copy this text:", text);
  }
}

export async function loadUserCode(modules: Readonly<Record<string, string>>, lab: string): Promise<UserLabCode> {
  const path = Object.hasOwn(modules, lab) ? modules[lab] : undefined;
  if (path === undefined) throw new Error(`The simulation “${lab}” is not on this site.`);
  return (await importBundle<{ readonly default: UserLabCode }>(path)).default;
}
