// Arranges the guides, the ideas and the simulations on the Library page, a shelf for each topic.
import { addToGroup } from "#base/maps";
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { type LabDescription, labSummaries } from "#simulations/descriptions";
import { keywordsOf } from "#simulations/lab-keywords";
import type { Idea } from "#reading/ideas/idea";
import { simulationsByTopic } from "#reading/library-topics";
import { formatPlainCitation } from "#reading/model/citation";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { outlineOf } from "#reading/path/outline";
import type { PathProgress } from "#reading/path/progress";
import type { LibraryCard, Shelf } from "#programs/wire/library";
import type { Catalogue, SessionEntry } from "./catalogue";
import { posterLabOf, posterNameOf, type Posters } from "./posters";
import { readingStatus } from "./reading-state";
import type { LabIndex } from "./simulations/known-labs";
import { simulationKeywords } from "./session-picks";
import { topicsOf } from "./topics";

export function paperShelves(
  catalogue: Catalogue,
  pathIn: (entry: SessionEntry) => PathProgress,
  posters: Posters,
): Shelf[] {
  return topicsOf(catalogue).map(({ title, summary, questions, papers }) => {
    const statuses = papers.map(({ entry, reading }) => readingStatus(entry.session, pathIn(entry), reading.id));
    const next = statuses.includes("done") ? statuses.findIndex((status) => status !== "done") : -1;
    const cards = papers.map(({ name, entry, reading, answers }, at): LibraryCard => {
      const status = statuses[at] ?? "new";
      const progress = { new: at === next && "Read next", started: "In progress", done: "Read" }[status];
      const chosen = { chosen: [reading.id] };
      const lab = posterLabOf(entry, chosen, posters);
      const about = outlineOf(entry.session).summary ?? "";
      const nicknames = resolvePaper(reading).known?.names ?? [];
      return {
        title: name,
        detail: [reading.year, progress].filter(Boolean).join(" · "),
        line: (reading.role === "choose-one" && reading.why) || about,
        hasSimulation: entry.labs.length > 0,
        tooltip: formatPlainCitation(reading),
        keywords: [reading.title, ...reading.authors, ...nicknames, about, ...keywordsOf(lab ?? "")].join(" "),
        answers: [...answers],
        poster: posterNameOf(entry, chosen, posters),
        status,
        target: { kind: "paper", session: entry.uri, reading: reading.id },
      };
    });
    return { title, summary, cards, questions: [...questions] };
  });
}

export function ideaShelves(ideas: readonly Idea[]): Shelf[] {
  const byTopic = new Map<string, LibraryCard[]>();
  for (const { id, title, topic = "Other ideas", summary, text, names, clip, guide } of ideas)
    addToGroup(byTopic, topic, {
      title,
      detail: summary,
      tooltip: summary,
      keywords: names.map((name) => name.text).join(" "),
      idea: { id, text, notice: clip?.notice, hasGuide: guide !== undefined },
    });
  return [...byTopic].map(([title, cards]) => ({ title, summary: "", cards }));
}

/** Lists each simulation once: the workspace's first, then by topic, and last those that belong to no guide. */
export function simulationShelves(labs: LabIndex, posters: Posters): Shelf[] {
  const builtIn = withoutParts(labs.all.filter((lab) => !labs.workspace.includes(lab)));
  const cardOf = (lab: LabDescription): LibraryCard => {
    const isBuiltIn = builtIn.includes(lab);
    const { paper = "", summary = "" } = (isBuiltIn && labSummaries[lab.id]) || {};
    return {
      title: lab.title,
      detail: summary,
      tooltip: [summary, paper].filter(Boolean).join("\n\n"),
      keywords: simulationKeywords(lab, labs.all),
      poster: isBuiltIn && Object.hasOwn(posters, lab.id) ? lab.id : undefined,
      target: { kind: "simulation", lab: lab.id },
    };
  };
  return [
    { title: "In this workspace", summary: "Your own simulations.", labs: labs.workspace },
    ...simulationsByTopic(builtIn),
  ].flatMap(({ labs: some, ...shelf }) => (some.length === 0 ? [] : [{ ...shelf, cards: some.map(cardOf) }]));
}
