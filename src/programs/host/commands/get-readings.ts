// Downloads the readings of a season that are not on this computer, and reports on each.
import * as vscode from "vscode";
import { mayNeedSubscription } from "#reading/papers/identity/pdf-url";
import { isArticle } from "#reading/model/reading-kind";
import type { DownloadFailure } from "#programs/wire/paper-file";
import { describeDownloadError } from "../library/download/download-messages";
import { downloadReading, sourcesOf } from "../library/download/download-reading";
import { editorNetwork } from "../library/download/editor-network";
import { describeCauses, type DownloadOptions } from "../library/download/fetch-file";
import { HostPacer } from "../library/download/host-pacer";
import { homeSeason } from "../library/featured-session";
import { type MissingReading, missingReadings } from "../library/papers/missing-readings";
import { readingLabel } from "../library/session-names";
import { escapeIcons } from "../library/session-picks";
import { withTypesetter } from "../panels/identify-pdfs";
import { executeCommand } from "../platform/commands";
import { openExternal } from "../platform/open-external";
import { seasonNameOf } from "./command-subject";
import type { FeatureServices } from "./services";

interface Outcome extends MissingReading {
  readonly failure: DownloadFailure | undefined;
}

interface Batch {
  readonly outcomes: readonly Outcome[];
  readonly failedHosts: HostPacer["failedHosts"];
}

/** The folders of the seasons that are being downloaded. */
const inProgress = new Set<string>();

export async function getReadings(services: FeatureServices, subject: unknown): Promise<void> {
  const catalogue = await services.library.catalogue();
  const name = seasonNameOf(subject);
  const season =
    name === undefined
      ? homeSeason(catalogue, Date.now())
      : catalogue.find((each) => each.folder === name || each.season.title === name);
  if (!season) throw new Error(vscode.l10n.t("Season not found."));
  const missing = await missingReadings(season, services.paperFiles);
  if (inProgress.has(season.folder)) return;
  if (missing.length === 0)
    return void vscode.window.showInformationMessage(vscode.l10n.t("You have all of this season's readings."));
  inProgress.add(season.folder);
  const batch = await downloadAll(services, missing).finally(() => inProgress.delete(season.folder));
  // An article's progress tab takes the place of Start here.
  if (name === undefined) void executeCommand("startHere", "if empty");
  await report(services, batch, missing.length);
}

/** Returns the outcomes up to a cancellation. */
async function downloadAll(services: FeatureServices, missing: readonly MissingReading[]): Promise<Batch> {
  // An article needs a tab for a moment, which should not interrupt a reader who has moved on.
  const queue = missing.toSorted(
    (one, other) => Number(isArticle(other.reading.kind)) - Number(isArticle(one.reading.kind)),
  );
  const title = vscode.l10n.t("Getting the readings");
  return vscode.window.withProgress(
    { location: vscode.ProgressLocation.Notification, title, cancellable: true },
    async (progress, token) => {
      const cancellation = new AbortController();
      const { signal } = cancellation;
      token.onCancellationRequested(() => cancellation.abort());
      const { pace, failedHosts } = new HostPacer(signal);
      const options = { ...editorNetwork(), signal, pace, progress: () => {}, isUnseen: true };
      const outcomes: Outcome[] = [];
      for (const [index, each] of queue.entries()) {
        const message = vscode.l10n.t("{0} ({1} of {2})", nameOf(each), index + 1, queue.length);
        progress.report({ message, increment: index === 0 ? 0 : 100 / queue.length });
        const failure = await download(services, each, options, () => cancellation.abort());
        if (!failure || !signal.aborted) outcomes.push({ ...each, failure });
        if (signal.aborted) break;
      }
      return { outcomes, failedHosts };
    },
  );
}

async function download(
  { log, paperFiles, resources }: FeatureServices,
  { entry, reading }: MissingReading,
  options: DownloadOptions,
  cancel: () => void,
): Promise<DownloadFailure | undefined> {
  // An earlier session may have had the same paper or book.
  if (await paperFiles.existing(entry, reading.id)) return undefined;
  const sources = sourcesOf(entry.session, reading);
  if (sources.length === 0) return { said: vscode.l10n.t("The session has no link for it."), remedy: "choose" };
  const onFailure = (error: unknown): void => log.info(describeCauses(error));
  try {
    const bytes = await withTypesetter(resources, (typesetter) =>
      downloadReading(reading, sources, { ...options, onFailure, typesetter }),
    );
    await paperFiles.storeDownload(entry, reading.id, bytes);
    return undefined;
  } catch (error) {
    // Closing an article's progress tab stops the rest too.
    if (error instanceof vscode.CancellationError) cancel();
    return describeDownloadError(error, isArticle(reading.kind) ? "article" : "paper");
  }
}

/** A notification would turn Markdown in a title into a link, even one that runs a command. */
const nameOf = ({ reading }: MissingReading): string => readingLabel(reading).replaceAll("[", "(").replaceAll("]", ")");

const namedMax = 8;

const namesOf = (outcomes: readonly Outcome[]): string =>
  [
    ...outcomes.slice(0, namedMax).map(nameOf),
    ...(outcomes.length > namedMax ? [vscode.l10n.t("{0} more", outcomes.length - namedMax)] : []),
  ].join(" · ");

function describeFailedHosts(failures: Batch["failedHosts"]): readonly string[] {
  const hosts = [...failures.keys()];
  const busy = hosts.filter((host) => failures.get(host)?.problem === "busy");
  const silent = hosts.filter((host) => !busy.includes(host));
  return [
    busy.length > 0
      ? vscode.l10n.t("Skipped {0} after a “busy” reply, so try again in a few minutes.", busy.join(", "))
      : [],
    silent.length > 0 ? vscode.l10n.t("Skipped {0} after getting no reply.", silent.join(", ")) : [],
  ].flat();
}

async function report(services: FeatureServices, { outcomes, failedHosts }: Batch, wanted: number): Promise<void> {
  const arrived = outcomes.filter(({ failure }) => !failure);
  const failed = outcomes.filter(({ failure }) => failure);
  const summary = [
    outcomes.length < wanted && vscode.l10n.t("Cancelled."),
    arrived.length === 0
      ? vscode.l10n.t("No reading arrived.")
      : vscode.l10n.t("Got {0} of {1}: {2}.", arrived.length, wanted, namesOf(arrived)),
    failed.length > 0 && vscode.l10n.t("Could not get {0}.", namesOf(failed)),
    ...(failed.length > 0 ? describeFailedHosts(failedHosts) : []),
  ]
    .filter(Boolean)
    .join(" ");
  if (failed.length === 0) void vscode.window.showInformationMessage(summary);
  else await offerAddresses(services, summary, failed);
}

/** Opens a chosen reading's address in the browser, and its page, which takes the saved file. Then offers the rest. */
async function offerAddresses(services: FeatureServices, message: string, failed: readonly Outcome[]): Promise<void> {
  if (!(await vscode.window.showWarningMessage(message, vscode.l10n.t("Show the Addresses")))) return;
  const rows = failed.map((outcome) => ({
    label: escapeIcons(nameOf(outcome)),
    description: escapeIcons(addressOf(outcome) ?? ""),
    detail: escapeIcons(outcome.failure?.said ?? ""),
    outcome,
  }));
  const title = vscode.l10n.t("Select a reading to get in your browser");
  const chosen = (await vscode.window.showQuickPick(rows, { title, ignoreFocusOut: true }))?.outcome;
  if (!chosen) return;
  await services.papers.open(chosen.entry, chosen.reading.id);
  const address = addressOf(chosen);
  if (address !== undefined) await openExternal(address);
  const rest = failed.filter((each) => each !== chosen);
  if (rest.length > 0) await offerAddresses(services, vscode.l10n.t("Still to get: {0}.", namesOf(rest)), rest);
}

/** Prefers a free copy. Offers no address that is dead, or that the download itself has refused. */
function addressOf({ entry, reading, failure }: Outcome): string | undefined {
  if (failure?.remedy !== "retry") return failure?.link;
  const urls = sourcesOf(entry.session, reading).flat();
  return urls.find((url) => !mayNeedSubscription(url)) ?? urls[0];
}
