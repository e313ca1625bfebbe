// What the organiser is asked before a website is written: whether its new text may go out, and what leaves may go.
import * as vscode from "vscode";
import { ellipsise, formatCount, lettersAndDigits } from "#base/text";
import { hashText } from "#reading/hash";
import type { SiteReport } from "#programs/site/publishing";
import { showReadonlyDocument } from "../platform/readonly-document";

const listsOf = ({ audience, published, withheld, warnings, leaving }: SiteReport) =>
  [
    [vscode.l10n.t("Warnings:"), warnings],
    [
      vscode.l10n.t("Leaves the website:"),
      leaving.flatMap(({ place, lines }) => lines.map((line) => `${place}: ${line}`)),
    ],
    [
      audience === "internal" ? vscode.l10n.t("Goes on the internal site:") : vscode.l10n.t("Will be public:"),
      published,
    ],
    [vscode.l10n.t("Not on the website:"), withheld],
  ] as const;

/** Opens the complete lists and the new text in an editor. */
export function showContents(site: SiteReport): Promise<void> {
  const text = [...listsOf(site), ...site.unseen.map(({ place, lines }) => [`${place}:`, lines] as const)]
    .filter(([, lines]) => lines.length > 0)
    .map(([heading, lines]) => [heading, ...lines.map((line) => `  ${line}`), ""].join("\n"))
    .join("\n");
  // The editor caches a document by its name.
  return showReadonlyDocument(`${hashText(text)}/website-contents.txt`, text);
}

/** A dialog has room for about this many lines, and this many characters of each line. */
const DIALOG_LINES_MAX = 24;
const DIALOG_LINE_LENGTH_MAX = 200;

function shortList(heading: string, lines: readonly string[], linesMax: number): string {
  const rest = lines.length - linesMax;
  const shown = lines.slice(0, linesMax).map((line) => ellipsise(line, DIALOG_LINE_LENGTH_MAX));
  const more = rest > 0 ? [vscode.l10n.t("and {0} more", rest)] : [];
  return [heading, ...[...shown, ...more].map((line) => `• ${line}`)].join("\n");
}

/** Returns a list for each meeting or other place, for as many of them as fit in about `linesMax` lines. */
function newTextLists(unseen: SiteReport["unseen"], linesMax: number): readonly string[] {
  const lists: string[] = [];
  let room = linesMax;
  for (const [at, { place, lines }] of unseen.entries()) {
    if (room < 2) {
      const rest = unseen.slice(at).flatMap((each) => each.lines).length;
      return [...lists, vscode.l10n.t("And {0} of new text elsewhere.", formatCount(rest, "line"))];
    }
    lists.push(shortList(vscode.l10n.t("{0} (new):", place), lines, room - 1));
    // A list also takes a heading and a blank line.
    room -= lines.length + 2;
  }
  return lists;
}

/** Text that the organiser has just `seen` in the paste box needs no second look, unless the site is open to anyone. */
export function hasUnseenText({ audience, unseen }: SiteReport, seen: readonly string[]): boolean {
  const known = new Set(audience === "internal" ? seen.map(lettersAndDigits) : []);
  const isKnown = (text: string): boolean => known.has(lettersAndDigits(text));
  // A question is followed by its author.
  return unseen.some(({ lines }) => lines.some((line) => !isKnown(line) && !line.split(" · ").every(isKnown)));
}

/** Returns whether the organiser lets the new text go out. An update omits the lists that are the same every week. */
export async function confirmContents(site: SiteReport, isUpdate: boolean): Promise<boolean> {
  const [warnings, leaving, ...standing] = listsOf(site);
  const lists = [warnings, leaving, ...(isUpdate ? [] : standing)].filter(([, lines]) => lines.length > 0);
  const linesMax = Math.floor(DIALOG_LINES_MAX / (lists.length + Math.sign(site.unseen.length)));
  const shortLists = lists.map(([heading, lines]) => shortList(heading, lines, linesMax));
  // The warnings come before the new text, which may fill the dialog.
  const detail = shortLists
    .toSpliced(Math.sign(site.warnings.length), 0, ...newTextLists(site.unseen, linesMax))
    .join("\n\n");
  const question =
    site.unseen.length === 0 && site.leaving.length > 0
      ? vscode.l10n.t("Take this off the website?")
      : vscode.l10n.t("Include this in the website that you will upload?");
  const write = vscode.l10n.t("Write the Website");
  const read = vscode.l10n.t("Read All of It");
  const answer = await vscode.window.showInformationMessage(question, { modal: true, detail }, write, read);
  if (answer !== read) return answer === write;
  await showContents(site);
  // Unlike a dialog, a quick pick leaves the text free to be scrolled. A meeting's Zen Mode would hide a notification.
  return (await vscode.window.showQuickPick([write], { title: question, ignoreFocusOut: true })) === write;
}
