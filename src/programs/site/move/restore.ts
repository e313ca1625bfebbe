// Puts a passage that was moved to the members-only folder back in its file.
import { join, relative, sep } from "node:path";
import { ideasFileName } from "#reading/ideas/idea";
import { membersOnlyFolder, movedTextFileOf } from "#reading/publishing/audience";
import { findDoubts, passesGate } from "#reading/publishing/gate";
import { restorablePassages } from "#reading/season/moved-text";
import { writeTexts } from "../check/doubts";
import { listFilesUnder, readTextSync } from "../files";
import { isInSessions } from "../read/season-layout";
import { finishInterruptedChange } from "../write/write-files";

export interface MovedPassage {
  /** The file that the passage has left. */
  readonly path: string;
  readonly text: string;
  /** Whether the passage would stop publishing again. Any other becomes public as soon as it is back. */
  readonly isMarked: boolean;
  /** Throws if either file has changed since it was read, so list the passages again after each call. */
  readonly restore: () => void;
}

function passagesFrom(folder: string, fileName: string): readonly MovedPassage[] {
  const store = movedTextFileOf(fileName);
  const source = readTextSync(join(folder, fileName));
  const moved = readTextSync(join(folder, store));
  if (source === undefined || moved === undefined) return [];
  return restorablePassages(source, moved).map(({ text, restored }) => ({
    path: join(folder, fileName),
    text,
    // A comment or a label is no mark once it is back in a listing.
    isMarked: !passesGate(text) && findDoubts(restored().text).length > findDoubts(source).length,
    restore() {
      if (readTextSync(join(folder, store)) !== moved)
        throw new Error(`${join(folder, store)} has changed. Try again.`);
      const after = restored();
      const texts = new Map([
        [fileName, after.text],
        [store, after.moved === "" ? undefined : after.moved],
      ]);
      writeTexts({ folder, fileName, source }, texts);
    },
  }));
}

export async function movedPassages(folder: string): Promise<readonly MovedPassage[]> {
  finishInterruptedChange(folder);
  const ignored = join(folder, membersOnlyFolder);
  const names = (await listFilesUnder(ignored))
    .map((path) => relative(ignored, path).split(sep).join("/"))
    .filter((name) => /\.(?:md|txt|csv|tsv)$/i.test(name))
    .map((name) => name.replace(/^(minutes\/.*)\.private(\.md)$/i, `${membersOnlyFolder}/$1$2`));
  return [
    ...names.flatMap((name) => passagesFrom(folder, name)),
    ...(isInSessions(folder) ? passagesFrom(join(folder, ".."), ideasFileName) : []),
  ];
}

/** Puts back only the passages that would stop publishing again. */
export async function undoMove(folder: string): Promise<readonly MovedPassage[]> {
  const passage = (await movedPassages(folder)).find(({ isMarked }) => isMarked);
  passage?.restore();
  return passage ? [passage, ...(await undoMove(folder))] : [];
}
