// A season's folder with a file of remarks, whose public words are PLAIN1 and PLAIN2 and whose private one is SECRET.
import { join } from "node:path";
import { remarkOn, remarksPath, sessionSource } from "#test/reading/remarks/annotated";
import { folderWith } from "./publishable";

export const first = `## Introduction\n\n${remarkOn("First words", "PLAIN1")}`;
export const last = remarkOn("Last words", "PLAIN2");
export const secret = remarkOn("SECRET words", "SECRET text of some considerable length", "lab:none");
export const named = secret.replace("A headline", "SECRET headline");

export function folderOf(remarks: string | Uint8Array, session = sessionSource, others = {}): string {
  const season = "---\nid: club\ntitle: Club\naudience: public\n---\n";
  const files = Object.entries({ "season.md": season, "1-a.md": session, [remarksPath]: remarks, ...others });
  return join(
    folderWith(Object.fromEntries(files.map(([name, text]) => [`sessions/club/${name}`, text]))),
    "sessions/club",
  );
}

export const wordsIn = (text: string): readonly string[] => [...new Set(text.match(/SECRET|PLAIN\d/g))].toSorted();
