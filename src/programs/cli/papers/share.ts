// `share`: lets assistants read papers, withdraws them, or lists them.
import { parse, resolve } from "node:path";
import { identifyPaper } from "#reading/papers/identity/identity";
import { isSamePath } from "#programs/wire/shared-paper";
import { UsageError } from "../arguments";
import type { OptionValues } from "../options";
import { readPdf } from "./read-pdf";
import { SharedPapers } from "./shared-papers";

export async function shareCommand({ stop }: OptionValues, names: readonly string[]): Promise<number> {
  const shared = new SharedPapers();
  if (names.length === 0) {
    if (stop) throw new UsageError('Name the papers to withdraw. "idsrg share" lists them.');
    const lines = shared.all().map(({ id, title, pdf }) => `${id}: ${title} (${pdf})`);
    console.log(lines.join("\n") || "No papers are shared.");
  }
  for (const name of names) console.log(stop ? withdraw(shared, name) : await share(shared, name));
  return 0;
}

async function share(shared: SharedPapers, path: string): Promise<string> {
  const content = await readPdf(path);
  const identity = identifyPaper(content.pages, { title: "", author: "" });
  const title = identity.title || parse(path).name;
  const id = shared.add({
    ...identity,
    title,
    authors: [...identity.authors],
    pdf: resolve(path),
    project: resolve(),
    content,
  });
  return `Assistants can now read the text of “${title}”. To include its figures, share it in the editor instead. To withdraw it: idsrg share --stop ${id}`;
}

function withdraw(shared: SharedPapers, name: string): string {
  const paper = shared.all().find(({ id, pdf }) => id === name || isSamePath(pdf, resolve(name)));
  if (!paper) throw new UsageError(`"${name}" is not shared. "idsrg share" lists the papers that are.`);
  shared.remove(paper);
  return `“${paper.title}” is no longer shared.`;
}
