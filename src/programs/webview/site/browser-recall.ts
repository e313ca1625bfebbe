// Finds the questions with which a session opens on a website. They come from the earlier session's own page.
import type { FullPath } from "#reading/path/path";
import { questionsToRecall, recallAnswer } from "#reading/path/recall";
import type { pathCoreContract } from "#programs/wire/path";
import type { RpcHandlers } from "#programs/wire/rpc";
import { siteDataId, siteDataSchema } from "#programs/wire/site";
import type { BrowserProgress } from "./browser-progress";

type Handlers = Pick<RpcHandlers<typeof pathCoreContract>, "recall" | "recalled">;

export const recallHandlers = (root: string, progress: BrowserProgress): Handlers => ({
  recall: async () => {
    const last = progress.lastGuide();
    if (!last) return {};
    const page = new DOMParser().parseFromString(await (await fetch(root + last.session)).text(), "text/html");
    const json = page.querySelector<HTMLElement>(".session-header")?.dataset["path"];
    const data = siteDataSchema.safeParse(JSON.parse(page.getElementById(siteDataId)?.textContent ?? "null")).data;
    // The session may have left the site.
    if (json === undefined || data?.page !== "session") return {};
    const path = JSON.parse(json) as FullPath;
    const questions = questionsToRecall(path, last.progress, (lab) => !Object.hasOwn(data.code, lab));
    return questions.length > 0 ? { recall: { session: last.session, title: path.title, questions } } : {};
  },
  recalled: ({ session, prediction, choice }) => progress.changeIn(session, [recallAnswer(prediction, choice)]),
});
