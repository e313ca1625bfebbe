// Publishes Markdown as a website, for the tests that check what comes out.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { type Doubt, DoubtError } from "#programs/site/check/doubts";
import { prepareSite } from "#programs/site/publish";
import { installationIn } from "#test/support/installation";
import { season, session } from "./club-folder";
import { choiceAmong, folderWith, moveLosingNothing } from "./publishable";

/** `body` is the text of the first session, from line 10. The paths of `others` start from the season's folder. */
export function website(body: string, others: Readonly<Record<string, string | Uint8Array>> = {}) {
  const files = Object.entries({ "season.md": season(), "1-a.md": session(1, body), ...others });
  const root = folderWith(Object.fromEntries(files.map(([name, text]) => [join("sessions/club", name), text])));
  const [folder, out] = [join(root, "sessions/club"), join(root, "site")];
  const installation = installationIn(root);
  const prepare = () => prepareSite({ folders: [folder], out, installation });
  const read = (path: string): string => readFileSync(join(out, path), "utf8");
  const doubts = (): Promise<readonly Doubt[]> =>
    prepare().then(
      () => [],
      (error: unknown) => (error instanceof DoubtError ? error.doubts : Promise.reject(error as Error)),
    );
  return {
    root,
    folder,
    out,
    prepare,
    read,
    doubts,
    /** `words` are the marker words on the site, such as SECRET and PLAIN1. */
    async publish() {
      const site = await prepare();
      await site.write();
      const paths = readdirSync(out, { recursive: true, encoding: "utf8" });
      const text = paths.flatMap((path) => (statSync(join(out, path)).isFile() ? read(path) : [])).join(" ");
      return { ...site, text, words: [...new Set(text.match(/SECRET|PLAIN\d/g))].toSorted() };
    },
    /** For a season that was written for 0.13. */
    async publishAfterMove() {
      await moveLosingNothing(folder);
      return this.publish();
    },
    /** Gives the same answer to every doubt, one at a time, as the editor does. Returns the texts that it showed. */
    async answer(choice: "private" | "public"): Promise<readonly string[]> {
      const answers = (await doubts())[0]?.answers();
      const answer = choice === "public" ? answers?.public : choiceAmong(answers?.moves ?? []);
      answer?.write();
      return answer ? [answer.text, ...(await this.answer(choice))] : [];
    },
    /** Runs Move Private Text, and checks that it loses no word. */
    move: () => moveLosingNothing(folder),
  };
}
