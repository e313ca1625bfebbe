// `site`: publishes seasons as a static website.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { audiences } from "#reading/model/session";
import type { PreparedSite, PublishRequest } from "#programs/site/publishing";
import { UsageError } from "./arguments";
import { commandUsage } from "./help";
import { askAbout, moveCommand } from "./move-private";
import type { OptionValues } from "./options";
import { isAttended, prompt } from "./prompt";

function printList(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log([heading, ...lines.map((line) => `  - ${line}`), ""].join("\n"));
}

/** A season with fewer sessions is published within seconds. */
const sessionsPerReport = 100;

function printProgress(done: number, total: number): void {
  if (done % sessionsPerReport === 0) console.error(`Prepared ${done} of ${total} sessions…`);
}

const confirm = async (question: string): Promise<boolean> => /^y(?:es)?$/i.test(await prompt(`${question} [y/N]`));

/** In an interactive terminal, asks about each doubt. An answer edits a file, so the seasons are then read again. */
async function prepareAsking(request: PublishRequest, mayAsk: boolean): Promise<PreparedSite> {
  const { DoubtError, prepareSite } = await import("#programs/site/publishing");
  try {
    return await prepareSite(request);
  } catch (error) {
    const doubt = mayAsk && error instanceof DoubtError && error.doubts[0];
    if (!doubt || !(await askAbout(doubt))) throw error;
    return prepareAsking(request, mayAsk);
  }
}

export async function siteCommand(options: OptionValues, folders: readonly string[]): Promise<number> {
  const { out, serve, workflow } = options;
  const audience = audiences.find((each) => each === options.audience);
  if (options.audience !== undefined && !audience) throw new UsageError("--audience must be public or internal.");
  if (options["move-private"] || options["undo-move"]) return moveCommand(options, folders, audience);
  if (out === undefined || out === "")
    throw new UsageError(`Name the website's folder with --out.\n${commandUsage("site")}`);
  const publisher = await import("#programs/site/publishing");
  const { recordAudience, startPreviewServer, workflowPath } = publisher;
  const request = {
    folders,
    out,
    audience,
    runsSimulations: options["run-simulations"],
    installation: join(__dirname, ".."),
  };
  const site = await prepareAsking(request, isAttended() && !options["dry-run"]);
  const objection = await publisher.objectionToPages(".", site.audience);
  if (workflow && objection !== undefined) throw new Error(`${objection} Nothing was written.`);
  printList(site.audience === "internal" ? "Goes on the internal site:" : "Will be public:", site.published);
  printList("Not on the website:", site.withheld);
  for (const { place, lines } of site.unseen) printList(`New text (${place}):`, lines);
  for (const { place, lines } of site.leaving) printList(`Leaves the website (${place}):`, lines);
  for (const warning of site.warnings) console.error(warning);
  if (options["dry-run"]) {
    console.log("Nothing was written.");
    return 0;
  }
  const question = site.unseen.length > 0 ? "Include the new text in the website?" : "Take this off the website?";
  if (isAttended() && site.unseen.length + site.leaving.length > 0 && !(await confirm(question))) {
    console.log("Nothing was written.");
    return 1;
  }
  if (audience) await recordAudience(site.seasons, audience);
  console.log(await site.write({ onProgress: printProgress }));
  if (workflow) {
    await publisher.writeWorkflow(".", folders, out);
    console.log(
      `Wrote ${workflowPath}. Commit it with ${out}, and set the repository's Pages source to GitHub Actions.`,
    );
  } else if (objection === undefined && existsSync(".git") && !existsSync(workflowPath)) {
    console.log("To deploy the site to GitHub Pages on every push, run this command again with --workflow.");
  }
  for (const message of await publisher.keepOutOfGit(site.seasons)) console.error(message);
  // The server keeps the process running.
  console.log(
    serve ? `Preview: ${(await startPreviewServer(out)).url} (Ctrl+C to stop)` : "To preview it, add --serve.",
  );
  return 0;
}
