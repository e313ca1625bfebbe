// Takes a member's question from a session's page to the agenda, to the organiser or to the clipboard.
import * as vscode from "vscode";
import { stringOrEmpty } from "#base/json";
import { questionMessage } from "#reading/chat/message-format";
import { publicQuestion } from "#reading/publishing/public-question";
import { textAround } from "#reading/publishing/withheld-passages";
import { writePlaceLink } from "#programs/wire/link-text";
import type { askHostContract } from "#programs/wire/meeting";
import { deliverQuestion } from "#programs/wire/question-url";
import type { RpcHandlers } from "#programs/wire/rpc";
import { exists } from "../../platform/files";
import { agendaSessions } from "../../library/agenda-sessions";
import { type SessionEntry, isGroupSeason } from "../../library/catalogue";
import type { SessionLibrary } from "../../library/library";
import { addQuestionsTo } from "../../library/session-file";
import { sessionWebLink } from "../../library/web-links";
import type { CoreServices } from "../../library/core";

export type AskDependencies = Pick<CoreServices, "library" | "memory" | "linkBase">;

const authorKey = "questions.author";

export const askHandlers = (
  { library, memory, linkBase }: AskDependencies,
  page: () => SessionEntry,
): RpcHandlers<typeof askHostContract> => ({
  group: async () => {
    const entry = await meetingFor(library, page());
    const { origin, season, session } = entry;
    // An exported brief repeats the name.
    const { short, group, title } = season.publicVersion ?? season;
    return {
      name: isGroupSeason(entry) || session.meeting ? short || group || title : undefined,
      ask: season.ask,
      canAddToAgenda: isGroupSeason(entry),
      isRepository: origin === "workspace" && (await isInRepository(entry)),
      member: stringOrEmpty(memory.get(authorKey)),
    };
  },
  sendQuestion: async ({ route, ...question }) => {
    const entry = await meetingFor(library, page());
    const { season, seasonName, session } = entry;
    await memory.update(authorKey, question.by);
    const shown = publicQuestion(question, textAround(session, season));
    if (route === "agenda") {
      await addQuestionsTo(library, entry, [shown]);
      const outcome = (await isInRepository(entry))
        ? vscode.l10n.t("Added to your copy of “{0}”. Commit and push the new file to share it.", session.title)
        : vscode.l10n.t("Added to “{0}”. It reaches the website when that is next published.", session.title);
      return { outcome };
    }
    const pageUrl =
      sessionWebLink(entry) ?? writePlaceLink(linkBase, { kind: "session", id: session.id, season: seasonName });
    const outcome = await deliverQuestion(questionMessage(shown, pageUrl), {
      destination: route === "copy" ? undefined : season.ask,
      sessionTitle: session.title,
      copy: (text) => vscode.env.clipboard.writeText(text),
      // A string keeps its percent-encoding, which a Uri would not. The editor may prompt, so this does not wait.
      open: (url) => void vscode.env.openExternal(url as unknown as vscode.Uri),
    });
    return { outcome };
  },
});

/** Looks for a repository in the season's folder and in every folder above it. */
async function isInRepository({ folder }: SessionEntry): Promise<boolean> {
  const uri = vscode.Uri.parse(folder, true);
  const candidates = uri.path.split("/").map((_, up) => vscode.Uri.joinPath(uri, "../".repeat(up), ".git"));
  return (await Promise.all(candidates.map(exists))).includes(true);
}

/** A question on a shipped guide goes to the group's session on that paper, preferably the next one. */
async function meetingFor(library: SessionLibrary, entry: SessionEntry): Promise<SessionEntry> {
  if (entry.origin === "pdf" || isGroupSeason(entry)) return entry;
  const reading = agendaSessions(await library.catalogue()).filter(({ guides }) =>
    guides.includes(`${entry.season.id}/${entry.session.id}`),
  );
  const found = reading.find(({ isNext }) => isNext) ?? reading.at(-1);
  return (found && (await library.session(found.uri))) ?? entry;
}
