// `site --move-private` and `site --undo-move`: take a season's private text out of its files, or put it back.
import type { Audience } from "#reading/model/session";
import { UsageError } from "./arguments";
import type { OptionValues } from "./options";

export async function moveCommand(
  options: OptionValues,
  folders: readonly string[],
  audience: Audience | undefined,
): Promise<number> {
  if (folders.length === 0) throw new UsageError("Name the season's folder, such as sessions/spring-2027.");
  if (options["dry-run"]) throw new UsageError("A move has no dry run. To put the text back, use --undo-move.");
  const { movePrivateText, readFolders, recordAudience, undoMove, withBorrowedGuides } =
    await import("#programs/site/publishing");
  // The audience decides whether the minutes move.
  if (audience) await recordAudience(await readFolders(folders), audience);
  for (const folder of options["undo-move"] ? folders : await withBorrowedGuides(folders)) {
    if (options["undo-move"]) {
      undoMove(folder);
      console.log(`The text is back in the files of ${folder}.`);
      continue;
    }
    const moved = await movePrivateText(folder, Date.now(), folders);
    for (const { path, lines } of moved)
      console.log([`Moved from ${path}:`, ...lines.map((line) => `  ${line}`), ""].join("\n"));
    console.log(
      moved.length === 0
        ? `${folder} has nothing that can be moved automatically. If publishing still stops, edit the lines that it names.`
        : `The text is now in ${folder}/members-only. Git ignores that folder, so back it up, and give co-organisers a copy.\n` +
            `Publish again without --move-private, or put the text back with “idsrg site ${folder} --undo-move”.`,
    );
  }
  return 0;
}
