// The reader's invented and crossed-out rules and their wrong guesses, as lists for their exported notebook.
import { withFullStop } from "#base/text";
import type { ExportedNotebook } from "#reading/export/export-notebook";
import { writeRunLink } from "#programs/wire/link-text";
import { byHand, mishapTitles } from "./mishap-lists";
import type { Mishaps } from "./mishaps";

export async function exportedMishaps({
  invented,
  crossedOut,
  wrongGuesses,
}: Mishaps): Promise<ExportedNotebook["lists"]> {
  const broken = crossedOut
    .filter(({ isPrivate }) => !isPrivate)
    .map(async ({ lab, rule, statement, ownRun, failure }) => ({
      context: [rule.section, `Without “${statement}”`].filter(Boolean).join(" · "),
      text: [failure && withFullStop(failure.harm), ownRun && byHand].filter(Boolean).join(" "),
      link: await writeRunLink("", failure?.run ?? { lab: lab.id, off: [rule.id] }),
    }));
  const wrong = wrongGuesses.map(async ({ asked, said, why, run }) => ({
    context: asked,
    text: `${said} ${why}`,
    link: run && (await writeRunLink("", run)),
  }));
  const repairs = invented.map(({ rule, text, detail }) => ({
    context: rule?.section ?? "",
    text: `${text} ${detail}`,
  }));
  return [
    { title: mishapTitles.invented, items: repairs },
    { title: mishapTitles.crossedOut, items: await Promise.all(broken) },
    { title: mishapTitles.wrongGuesses, items: await Promise.all(wrong) },
  ];
}
