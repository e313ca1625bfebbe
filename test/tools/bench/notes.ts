// `npm run bench notes` uses 10,000 notes on the six sessions. It measures parsing, anchoring, indexing and searching
// them, and the time from Enter until a session and its notes are painted in a real editor.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { known as knownIn, readerFrame } from "#test/e2e/panels";
import { startDrivenEditor, writeFiles } from "#test/editor/session";
import { findVsix } from "#test/editor/vsix";
import { closeWorkbench, openWorkbench } from "#test/editor/workbench";
import { findQuote, quoteOf } from "#reading/anchors/anchors";
import { searchablePage, SearchIndex } from "#reading/finding";
import { addNotes, type NewNote, readNotes } from "#reading/notes/notes";
import { noteKinds } from "#reading/model/note";
import { readSeason, renderPage } from "#reading/typesetting";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { readerHostContract } from "#programs/wire/reader";
import { runCommand } from "#test/editor/drive";

const total = 10_000;
const folder = join(process.cwd(), "sessions/summer-2021");
const files = readdirSync(folder)
  .filter((name) => /^\d/.test(name))
  .map((fileName) => ({ fileName, source: readFileSync(join(folder, fileName), "utf8") }));
const { season, sessions } = readSeason(
  readFileSync(join(folder, "season.md"), "utf8"),
  "summer-2021",
  files,
  knownLabs,
);
const words = [
  "ballot",
  "lease",
  "quorum",
  "clock",
  "gossip",
  "why",
  "does",
  "this",
  "hold",
  "after",
  "a",
  "crash",
  "of",
  "the",
  "reader",
];

/** Generates deterministic notes on passages throughout a session. */
function notesOn(at: number, page: ReturnType<typeof searchablePage>): readonly NewNote[] {
  const { session } = sessions[at] as (typeof sessions)[number];
  return Array.from({ length: Math.ceil(total / sessions.length) }, (_, index): NewNote => {
    const start = Math.floor((((index * 7919) % 9973) / 9973) * (page.text.length - 100));
    const body = Array.from(
      { length: 12 },
      (_each, word) => words[(index * 31 + word * word * 7 + at) % words.length],
    ).join(" ");
    const cut = (from: number, to: number): string => page.text.slice(Math.max(0, start + from), start + to);
    const quote = { exact: cut(0, 60), prefix: cut(-32, 0), suffix: cut(60, 92), start };
    return {
      id: `n-${at}x${index}`,
      kind: noteKinds[index % noteKinds.length] ?? "note",
      done: index % 8 === 3,
      body: `${body} #tag${index % 40} ${index}`,
      target: { session: session.id, quote },
      created: "2030-01-01T00:00:00Z",
      modified: "2030-01-01T00:00:00Z",
    };
  });
}

function timed<T>(what: string, aim: string, work: () => T): T {
  const started = performance.now();
  const result = work();
  print(what, performance.now() - started, aim);
  return result;
}

function print(what: string, ms: number, aim = ""): void {
  console.log(`${what.padEnd(62)}${ms.toFixed(1).padStart(9)} ms${aim === "" ? "" : `   aim ${aim}`}`);
}

const pages = sessions.map(({ session, problems }) => searchablePage(renderPage(season, session, problems, knownLabs)));
const texts = sessions.map(
  ({ session }, at) =>
    addNotes({ markdown: "", anchors: "" }, session, notesOn(at, pages[at] as (typeof pages)[number])) ?? {
      markdown: "",
      anchors: "",
    },
);
const bytes = texts.reduce((sum, { markdown, anchors }) => sum + markdown.length + anchors.length, 0);
console.log(`${total} notes on ${sessions.length} sessions, ${(bytes / 1e6).toFixed(1)} MB of Markdown and anchors\n`);

const notes = timed("reading all of them", "", () =>
  sessions.map(({ session }, at) => readNotes(texts[at]?.markdown ?? "", texts[at]?.anchors ?? "", session).notes),
);
timed("finding the passages of all of them, the texts as they were", "", () =>
  notes.forEach((own, at) =>
    own.forEach(({ target }) => {
      const page = pages[at];
      if (page && target.quote) findQuote(page.searched, target.quote);
    }),
  ),
);
timed("handing a session's notes to its page, validated", "", () =>
  readerHostContract.ready.result.shape.notes.parse(JSON.parse(JSON.stringify(notes[1]))),
);
timed("quoting a passage", "", () =>
  quoteOf((pages[1] as (typeof pages)[number]).searched, { start: 5000, end: 5060 }),
);
const index = new SearchIndex();
timed("building the search, once", "", () =>
  sessions.forEach(({ session }, at) =>
    index.update(session.id, session, pages[at] as (typeof pages)[number], notes[at] ?? []),
  ),
);
const queries = [
  "b",
  "ba",
  "ballot",
  "quorum crash",
  "balot",
  "#tag7",
  "lease gossip clock",
  "why does this hold",
  "zzz",
  "majority of priests",
  "the",
  "reader 4321",
];
for (const query of queries) index.search(query); // warm up, as the earlier keystrokes would have
const times = queries
  .map((query) => {
    const started = performance.now();
    index.search(query);
    return { query, ms: performance.now() - started };
  })
  .toSorted((one, other) => one.ms - other.ms);
print(`a search, median of ${queries.length}`, times[Math.floor(times.length / 2)]?.ms ?? 0, "50");
print(`the slowest search (“${times.at(-1)?.query ?? ""}”)`, times.at(-1)?.ms ?? 0, "50");

interface Clocked {
  entered?: number;
}

const entered = (page: Page): Promise<number> =>
  page.evaluate(() => (window as unknown as Clocked).entered ?? Number.NaN);

/** Measures the time from the Enter that opens Session 2 to its first paint and its first note. */
async function inEditor(runs: number): Promise<void> {
  const editor = await startDrivenEditor({ vsix: findVsix() });
  const painted: number[] = [];
  const noted: number[] = [];
  try {
    const own = Object.fromEntries(
      sessions.flatMap(({ session }, at) => {
        const stem = `notes/summer-2021/${session.fileName.replace(/\.md$/, "")}`;
        return [
          [`${stem}.md`, texts[at]?.markdown ?? ""],
          [`${stem}.anchors.json`, texts[at]?.anchors ?? ""],
        ];
      }),
    );
    const workspace = writeFiles(join(editor.folder, "workspace"), own);
    const workbench = await openWorkbench(editor.browser, editor.server, {
      folder: workspace,
      prepare: async (context) => {
        await context.addInitScript(() => {
          const now = (): number => performance.timeOrigin + performance.now();
          window.addEventListener(
            "keydown",
            ({ key }) => {
              if (key === "Enter") (window as unknown as Clocked).entered = now();
            },
            { capture: true },
          );
        });
      },
    });
    await knownIn(workbench.page);
    for (let run = 0; run < runs; run++) {
      await workbench.page.waitForTimeout(700); // lets the previous run or the editor's start-up finish
      await runCommand(workbench.page, "View: Close All Editors");
      await runCommand(workbench.page, "IDSRG Reader: Open Session…", "Archeology");
      const frame = await readerFrame(workbench.page);
      const paint = await frame.waitForFunction(() => {
        const [first] = performance.getEntriesByName("first-contentful-paint");
        return first && performance.timeOrigin + first.startTime;
      });
      await frame.locator(".note").first().waitFor();
      const drawnAt = await frame.evaluate(() => performance.timeOrigin + performance.now());
      const from = await entered(workbench.page);
      painted.push(Number(await paint.jsonValue()) - from);
      noted.push(drawnAt - from);
    }
    await closeWorkbench(workbench, editor.server);
  } finally {
    await editor.close();
  }
  const median = (values: readonly number[]): number =>
    values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
  print(
    `a session with ${notes[1]?.length ?? 0} notes: from Enter to its paint, median of ${runs}`,
    median(painted),
    "300",
  );
  print("the same, until its notes stand there", median(noted), "600");
  print("the first of these, in an editor just started: its paint", painted[0] ?? Number.NaN);
  print("and its notes", noted[0] ?? Number.NaN);
}

await inEditor(9);
