// Quick picks for a session, a reading or a simulation (two steps, with a Back button). Each resolves to undefined if
// the user cancels.
import * as vscode from "vscode";
import type { LabDescription } from "#simulations/descriptions";
import type { Reading } from "#reading/model/session";
import type { LabTarget } from "#programs/wire/run";
import type { Catalogue, SessionEntry } from "../library/catalogue";
import {
  groupLabRows,
  inSessionOrder,
  labRows,
  type SessionOrPaper,
  sessionAndPaperRows,
  readingRows,
  type QuickPickRow,
  rankRows,
  rowMatches,
  scenarioRows,
  sessionRows,
} from "../library/session-picks";
import { editorRoundTrip } from "../platform/editor-round-trip";

export function pickSession(
  catalogue: Catalogue,
  current: string | undefined,
  title: string = vscode.l10n.t("Select a session to open"),
): Promise<SessionEntry | undefined> {
  return pick(sessionRows(catalogue, current), title);
}

/** Lets the user pick a session or a paper. */
export function pickSessionOrPaper(
  catalogue: Catalogue,
  current: string | undefined,
): Promise<SessionOrPaper | undefined> {
  return pick(sessionAndPaperRows(catalogue, current), vscode.l10n.t("Select a session or a paper to open"));
}

/** Skips the prompt if there is only one reading. */
export async function pickReading(readings: readonly Reading[], title: string): Promise<Reading | undefined> {
  return readings.length <= 1 ? readings[0] : pick(readingRows(readings), title);
}

/** Lists the simulations of `first` above the others, under its label. */
export async function pickLab(
  labs: readonly LabDescription[],
  title: string,
  first: { readonly label: string; readonly labs: readonly LabDescription[] },
  catalogue: Catalogue,
): Promise<LabDescription | undefined> {
  const { preferred, others } = groupLabRows(labs, first.labs);
  const separator = (label: string) => ({ label, kind: vscode.QuickPickItemKind.Separator, value: undefined });
  const top =
    preferred.length === 0 ? [] : [separator(first.label), ...preferred, separator(vscode.l10n.t("other simulations"))];
  return pick<LabDescription | undefined>([...top, ...inSessionOrder(others, catalogue)], title);
}

export async function pickLabTarget(labs: readonly LabDescription[], title: string): Promise<LabTarget | undefined> {
  for (;;) {
    const lab = await pick(labRows(labs), title, 1);
    if (lab === undefined) return undefined;
    const scenario = await showPicker(scenarioRows(lab), lab.title, 2);
    if (scenario !== "back") return scenario && { lab: lab.id, scenario: scenario.value.id };
  }
}

async function pick<T>(rows: readonly QuickPickRow<T>[], title: string, step?: 1): Promise<T | undefined> {
  const chosen = await showPicker(rows, title, step);
  return chosen === "back" ? undefined : chosen?.value;
}

/** The second of two steps has a Back button. */
function showPicker<T>(
  rows: readonly QuickPickRow<T>[],
  title: string,
  step: 1 | 2 | undefined,
): Promise<QuickPickRow<T> | "back" | undefined> {
  const input = vscode.window.createQuickPick<QuickPickRow<T>>();
  input.items = rows;
  input.title = title;
  input.matchOnDescription = true;
  input.matchOnDetail = true;
  // The editor matches only the text that it shows, and only words in their order. It would also put a label that
  // matches by its initials before an exact short title.
  Object.assign(input, { sortByLabel: false });
  const choices = rows.filter((row) => !("kind" in row)); // without separators
  // The editor reports a choice by its position, which is meaningless until the editor has the latest order.
  let rankingsInFlight = 0;
  input.onDidChangeValue(async (query) => {
    const found = rankRows(choices, query).map((row) => ({ ...row, alwaysShow: rowMatches(row, query) }));
    const before = input.items;
    input.items = query.trim() === "" ? rows : found;
    if (input.items.every(({ value }, at) => value === before[at]?.value)) return;
    rankingsInFlight++;
    await editorRoundTrip().finally(() => rankingsInFlight--);
  });
  if (step) {
    input.step = step;
    input.totalSteps = 2;
  }
  if (step === 2) input.buttons = [vscode.QuickInputButtons.Back];
  return new Promise((settle) => {
    input.onDidTriggerButton(() => {
      settle("back");
      input.hide();
    });
    input.onDidAccept(() => {
      const bestMatch = input.items.find((row) => "alwaysShow" in row && row.alwaysShow);
      if (rankingsInFlight > 0 && !bestMatch) return;
      settle(rankingsInFlight > 0 ? bestMatch : input.selectedItems[0]);
      input.hide();
    });
    input.onDidHide(() => {
      settle(undefined);
      input.dispose();
    });
    input.show();
  });
}
