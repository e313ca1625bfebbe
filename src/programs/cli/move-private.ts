// `site --move-private` and `site --undo-move`: take a season's private text out of its files, or put it back.
import type { Audience } from "#reading/model/session";
import type { Doubt } from "#programs/site/publishing";
import { UsageError } from "./arguments";
import type { OptionValues } from "./options";
import { choose, isAttended } from "./prompt";

const loadPublisher = () => import("#programs/site/publishing");

const describe = ({ path, line, reason }: Doubt): string => `${path}:${line + 1}: ${reason}`;

/** Asks about one doubt, and writes the answer. Returns false if the person gives none. */
export async function askAbout(doubt: Doubt): Promise<boolean> {
  const { moves, public: asPublic } = doubt.answers();
  const options = [
    ...moves.map((move) => ({ ...move, label: `Make private: ${move.label.toLowerCase()}` })),
    ...(asPublic ? [{ ...asPublic, label: "This is public" }] : []),
  ];
  console.log(`\n${describe(doubt)}`);
  const answer = options.length === 0 ? undefined : await choose("Which is right?", options);
  answer?.write();
  return answer !== undefined;
}

async function move(folder: string, site: readonly string[], isDryRun: boolean): Promise<void> {
  const { certainMoves, describeMoves, doubtsInSeason, keepOutOfGit, movePrivateText, readFolders } =
    await loadPublisher();
  const find = (): Promise<readonly Doubt[]> => doubtsInSeason(folder, Date.now(), site);
  const moved = isDryRun ? certainMoves(await find()) : await movePrivateText(folder, Date.now(), site);
  console.log(moved.length === 0 ? `${folder} has nothing that can be moved without asking.` : describeMoves(moved));
  let left: readonly Doubt[] = (await find()).filter(({ answers }) => !answers().isCertain);
  while (left[0] && !isDryRun && isAttended() && (await askAbout(left[0]))) {
    // An answer may leave behind a line that belongs to the moved text.
    const leftovers = await movePrivateText(folder, Date.now(), site);
    if (leftovers.length > 0) console.log(describeMoves(leftovers));
    left = await find();
  }
  if (isDryRun) console.log("That is what would move. Nothing was written.");
  else for (const message of await keepOutOfGit(await readFolders([folder]))) console.error(message);
  if (moved.length > 0 && !isDryRun)
    console.log(`That text is now in ${folder}/members-only, which Git ignores. To put it back, use --undo-move.`);
  if (left.length === 0) return;
  console.log("These lines still stop publishing. Edit them, or run this in an interactive terminal to choose:");
  console.log(left.map(describe).join("\n"));
}

async function putBack(folder: string): Promise<void> {
  const { movedPassages, undoMove } = await loadPublisher();
  let passages = await movedPassages(folder);
  if (passages.length === 0) throw new Error(`${folder} has no moved text, so there is no move to undo.`);
  if (!isAttended()) {
    for (const { path, text } of await undoMove(folder))
      console.log(`Back in ${path}:\n${text.replace(/^/gm, "  ")}\n`);
    for (const { path } of await movedPassages(folder))
      console.log(`A passage of ${path} has no mark, so it stays private. To publish it, use an interactive terminal.`);
    return;
  }
  for (; passages.length > 0; passages = await movedPassages(folder)) {
    const options = passages.map((passage) => ({ ...passage, label: passage.path }));
    const passage = await choose("Which passage goes back in its file, where Git will see it?", options);
    if (!passage) return;
    passage.restore();
  }
}

export async function moveCommand(
  options: OptionValues,
  folders: readonly string[],
  audience: Audience | undefined,
): Promise<number> {
  if (folders.length === 0) throw new UsageError("Name the season's folder, such as sessions/spring-2027.");
  const isDryRun = options["dry-run"] === true;
  if (isDryRun && (options["undo-move"] || audience))
    throw new UsageError("A move's dry run takes neither --undo-move nor --audience.");
  const { readFolders, recordAudience, withBorrowedGuides } = await loadPublisher();
  // The audience decides whether the minutes move.
  if (audience) await recordAudience(await readFolders(folders), audience);
  if (options["undo-move"]) for (const folder of folders) await putBack(folder);
  else for (const folder of await withBorrowedGuides(folders)) await move(folder, folders, isDryRun);
  return 0;
}
