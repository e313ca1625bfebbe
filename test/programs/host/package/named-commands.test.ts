// The palette lists each command that the manual names while it has something to act on, and only then.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import strings from "../../../../package.nls.json";

const root = join(import.meta.dirname, "../../../..");
const manual = ["docs", "docs/reference"]
  .flatMap((folder) => readdirSync(join(root, folder)).map((name) => join(folder, name)))
  .concat("README.md")
  .filter((path) => path.endsWith(".md"))
  .map((path) => readFileSync(join(root, path), "utf8").replaceAll("’", "'"))
  .join("\n");

interface Contributions {
  readonly commands: readonly { readonly command: string; readonly title: string; readonly category: string }[];
  readonly menus: Record<"commandPalette" | "view/item/context", readonly { command: string; when: string }[]>;
}

const { commands, menus }: Contributions = JSON.parse(readFileSync(join(root, "package.json"), "utf8")).contributes;
const titles: Readonly<Record<string, string>> = strings;
const ours = commands
  .filter(({ category }) => category !== "%category.simulation%")
  .map(({ command, title, category }) => ({
    command,
    title: titles[title.replaceAll("%", "")]!,
    category: titles[category.replaceAll("%", "")]!,
  }));

type Context = Readonly<Record<string, string | boolean>>;

/** Evaluates the part of the editor's language for `when` clauses that the palette's conditions use. */
function holds(when: string, context: Context): boolean {
  const matched = when.replaceAll(/(\w+) =~ \/(\S+)\/(?=$|[ )])/g, (_, key: string, pattern: string) =>
    String(new RegExp(pattern).test(String(context[key] ?? ""))),
  );
  const reduced = matched.replace(/\(([^()]*)\)/, (_, inner: string) => String(holds(inner, context)));
  if (reduced !== when) return holds(reduced, context);
  const isTrue = (term: string): boolean => {
    if (term.startsWith("!")) return !isTrue(term.slice(1));
    const [key = "", value] = term.split(" == ");
    return value === undefined ? key === "true" || Boolean(context[key]) : context[key] === value.replaceAll("'", "");
  };
  return when.split(" || ").some((terms) => terms.split(" && ").every(isTrue));
}

const listedIn = (context: Context): readonly string[] =>
  ours
    .filter(({ command }) =>
      holds(menus.commandPalette.find((each) => each.command === command)?.when ?? "true", context),
    )
    .map(({ title }) => title);

const guide = { "idsrg.sessionOpen": true, activeWebviewPanelId: "idsrg.reader" };
const paper = { ...guide, "idsrg.paperInFront": true, "idsrg.hasNotes": true };
const ownPaper = { ...paper, "idsrg.standalonePaperInFront": true, activeWebviewPanelId: "idsrg.paper" };
const group = { "idsrg.hasSeason": true };
const situations: readonly Context[] = [
  {},
  guide,
  paper,
  ownPaper,
  { ...ownPaper, "idsrg.viewedPaperInFront": true },
  { ...guide, "idsrg.simulationBeside": true },
  { ...guide, ...group, "idsrg.ownSession": true },
  { ...group, resourcePath: "/club/sessions/club/1.md", editorLangId: "markdown", "idsrg.canBePrivate": true },
  { resourceFilename: "mine.lab.ts" },
  { activeCustomEditorId: "idsrg.run" },
  { "idsrg.notesFiltered": true },
  { "idsrg.versionInFront": true },
];

/** These act on one note or one simulation, so the manual sends the reader to its row in the sidebar. */
const onRows = ["Attach to Closest Passage", "Open to the Side", "Open Note in File", "Delete Note…"];

it("finds every command that the manual names by that name", () => {
  const named = ours.filter(({ title }) => manual.includes(`**${title}**`));
  const listed = new Set(situations.flatMap(listedIn));
  const unlisted = named.filter(({ title }) => !listed.has(title));
  expect(named.length).toBeGreaterThan(30);
  expect(unlisted.map(({ title }) => title).filter((title) => !onRows.includes(title))).toEqual([]);
  expect(menus["view/item/context"].map(({ command }) => command)).toEqual(
    expect.arrayContaining(unlisted.map(({ command }) => command)),
  );
});

it("lists only the commands that need nothing to act on, while nothing is open", () => {
  expect(listedIn({}).toSorted()).toEqual(
    [
      "Start Here",
      "Open Library",
      "Open Session…",
      "Continue Reading",
      "Run Simulation…",
      "Check an Operation History…",
      "Search Sessions, Simulations and Notes…",
      "Open Paper",
      "Get the Season's Readings",
      "Open a PDF…",
      "Open a Web Article…",
      "Stop Sharing a Paper…",
      "Show Earlier Versions of Notes…",
      "Choose Where Notes Are Saved…",
      "Schedule…",
      "Write a Simulation…",
      "Open Saved Run…",
      "Open Link…",
      "Import Papers…",
      "Open My Group's Folder…",
    ].toSorted(),
  );
});

// The palette sorts its rows with localeCompare, which puts a space before a colon.
it("starts with the five commands that a newcomer needs", () => {
  const rows = ours.map(({ category, title }) => `${category}: ${title}`).toSorted((a, b) => a.localeCompare(b));
  expect(rows.slice(0, 5).map((row) => row.split(": ")[1])).toEqual([
    "Continue Reading",
    "New Note",
    "Open Session…",
    "Run Simulation…",
    "Start Here",
  ]);
});

it.each([
  ["an assistant's", "Annotate with Your Assistant", paper],
  ["a member's", "Ask the Group…", { ...guide, ...group }],
  ["a guide writer's", "Check Guide Against Paper", paper],
  ["a programmer's", "Open Simulation Source…", { ...guide, "idsrg.simulationBeside": true }],
  ["a paper's", "Copy Citation", paper],
  ["a run's", "Check Properties…", { ...guide, "idsrg.simulationBeside": true }],
  ["an organiser's", "Update Website", group],
  ["an author's", "Add Simulation to Session…", { ...guide, ...group, "idsrg.ownSession": true }],
])("keeps %s commands out of a guide's palette", (_, title, context) => {
  expect([listedIn(guide).includes(title), listedIn(context).includes(title)]).toEqual([false, true]);
});

/** Whether the query can be spelt from the beginnings of some of the words, in order. */
function matchesInitials(query: string, [word, ...rest]: readonly string[]): boolean {
  if (query === "" || word === undefined) return query === "";
  const continuesAfter = (length: number): boolean =>
    query.startsWith(word.slice(0, length)) && matchesInitials(query.slice(length), rest);
  return Array.from({ length: word.length + 1 }, (_, length) => length).some(continuesAfter);
}

// The palette matches inside a word, as "raft" does in "Draft", and by initials, as "gfs" does in "Go Forward in
// Session". It lists our commands above the simulations.
it("has no command whose title matches a simulation's name", () => {
  const names = commands
    .filter(({ category }) => category === "%category.simulation%")
    .map(({ title }) => (titles[title.replaceAll("%", "")] ?? title).replaceAll(/^\d\. | \(.*/g, "").toLowerCase());
  expect(names).toContain("raft");
  const matching = (title: string): readonly string[] =>
    names.filter((name) => title.includes(name) || matchesInitials(name, `idsrg reader ${title}`.split(/\W+/)));
  expect(matching("go forward in session")).toEqual(["gfs"]);
  expect(ours.flatMap(({ title }) => matching(title.toLowerCase()).map((name) => [name, title]))).toEqual([]);
});
