// Tells the progress store which PDF each reading has, so that progress follows a PDF from one title to another.
import * as vscode from "vscode";
import { pathReadings } from "#reading/path/steps";
import { Queue } from "#programs/wire/queue";
import type { SessionEntry } from "../catalogue";
import type { CoreServices } from "../core";
import { sizeIn } from "./fingerprint";
import type { PaperFiles } from "./paper-files";
import type { ReadingFingerprints } from "./reading-fingerprints";
import type { SessionReading } from "./same-paper";
import { memoize } from "#base/maps";
import { pdfKeyOf } from "#reading/path/same-pdf";

const papersIn = (entry: SessionEntry): readonly SessionReading[] =>
  pathReadings(entry.session).map(({ id }) => ({ entry, reading: id }));

const describeReadings = memoize(({ session, season }: SessionEntry): string =>
  JSON.stringify(
    session.readings.map((each) => [
      each.id,
      each.title,
      each.file,
      each.link,
      pdfKeyOf(each, "any", { session, season }),
    ]),
  ),
);

export function followProgressByPdf(
  { library, paperProgress, log }: Pick<CoreServices, "library" | "paperProgress" | "log">,
  paperFiles: Pick<PaperFiles, "all" | "onDidChange">,
  fingerprints: ReadingFingerprints,
): vscode.Disposable {
  const queue = new Queue();
  const inTurn = (work: () => Promise<void>): void =>
    void queue.run(work).catch((error: unknown) => log.warn(`Progress was not linked to its PDF: ${String(error)}`));
  /** By session URI, its readings as they were last compared with `knownSizes`. Each keystroke reloads a season. */
  const compared = new Map<string, string>();
  let knownSizes = "";
  const isStale = (entry: SessionEntry): boolean => compared.get(entry.uri) !== describeReadings(entry);

  const survey = async (): Promise<void> => {
    const entries = await library.openable();
    // Papers that were started before their PDF was recorded come first, so that the others can find them.
    for (const paper of entries.filter((entry) => !entry.pdf && isStale(entry)).flatMap(papersIn))
      if (paperProgress.lacksPdf(paper)) await fingerprints.of(paper);
    const known = entries.filter(isStale).flatMap(papersIn);
    await paperProgress.setPdfs(
      known.map((paper) => ({ ...paper, fingerprint: fingerprints.known(paper)[0] })),
      "keep",
    );
    const sizes = new Set(paperProgress.pdfKeys().map(sizeIn));
    if ([...sizes].join() !== knownSizes) compared.clear();
    knownSizes = [...sizes].join();
    const stale = entries.filter(isStale);
    for (const entry of stale) compared.set(entry.uri, describeReadings(entry));
    const withFiles = sizes.size === 0 ? [] : await paperFiles.all(stale.filter(({ pdf }) => !pdf));
    const found = withFiles.map(async (paper) => ({
      ...paper,
      fingerprint: (await fingerprints.of(paper, sizes))[0] ?? "",
    }));
    await paperProgress.setPdfs(await Promise.all(found), "keep");
  };

  const recordPdfsOf = async (entry: SessionEntry): Promise<void> => {
    const before = paperProgress.pdfKeys().length;
    const found = papersIn(entry).map(async (paper) => ({ ...paper, fingerprint: (await fingerprints.of(paper))[0] }));
    await paperProgress.setPdfs(await Promise.all(found), "replace");
    if (paperProgress.pdfKeys().length !== before) await survey();
  };

  return vscode.Disposable.from(
    library.onDidRead(() => inTurn(survey)),
    paperFiles.onDidChange(() =>
      inTurn(() => {
        compared.clear();
        return survey();
      }),
    ),
    paperProgress.onDidAdvance((entry) => inTurn(() => recordPdfsOf(entry))),
  );
}
