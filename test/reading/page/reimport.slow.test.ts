// A group keeps editing its page and re-importing it. After each import, every note is either on its own discussion
// point or reported as lost, and never on another point.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles, type SeasonFile } from "#reading/importer/session-files";
import { matchesSeason } from "#reading/importer/merge/match-sessions";
import { addNote, type NoteFileContents, readNotes } from "#reading/notes/notes";
import type { Season, Session } from "#reading/model/session";
import { findQuote } from "#reading/anchors/anchors";
import { searchableText } from "#reading/anchors/searchable-text";
import { pageWords } from "#reading/anchors/page-words";
import { renderPage } from "#reading/page/page";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";

interface Group {
  readonly title: string;
  readonly points: readonly string[];
}
interface Meeting {
  readonly title: string;
  readonly groups: readonly Group[];
}

const groupOf = ({ title, points }: Group): string => [title, ...points.map((point) => `- ${point}`)].join("\n");
const pageOf = (sessions: readonly Meeting[]): string =>
  [
    "# Club",
    ...sessions.map(({ title, groups }, at) =>
      [`## Session ${at + 1}: ${title}`, "**Questions and Discussion Points:**", ...groups.map(groupOf)].join("\n\n"),
    ),
  ].join("\n\n");

function read(files: readonly SeasonFile[]): Season {
  const [season, ...sessions] = files;
  return readSeason(
    season?.text,
    "club",
    sessions.map(({ name, text }) => ({ fileName: name, source: text })),
    known,
  ).season;
}

const imported = (page: string, before?: Season): Season => read(seasonFiles(readGroupPage(page, "club"), before));

const flexible = ["Is tuning enough?", "Which features would a model need?", "Could it adapt?"];
const pointsOf = (season: Season): readonly (readonly [string, string])[] =>
  season.sessions.flatMap(({ points }) => points.map(({ id, text }) => [id, text] as const));

describe("point ids on re-import", () => {
  const first = imported(pageOf([{ title: "Storage", groups: [{ title: "Flexibility", points: flexible }] }]));
  const again = (points: readonly string[], title = "Flexibility"): readonly (readonly [string, string])[] =>
    pointsOf(imported(pageOf([{ title: "Storage", groups: [{ title, points }] }]), first));

  it("keeps existing ids when a point is inserted, and gives the new point a fresh id", () => {
    expect(again(["What is new?", ...flexible]).map(([id]) => id)).toEqual([
      "s1.flexibility.4",
      "s1.flexibility.1",
      "s1.flexibility.2",
      "s1.flexibility.3",
    ]);
  });

  it("keeps ids when points are reordered or reworded, or their group is renamed", () => {
    expect(
      again(["Could it adapt?", "Is tuning really enough?", flexible[1] ?? ""], "Adaptation").map(([id]) => id),
    ).toEqual(["s1.flexibility.3", "s1.flexibility.1", "s1.flexibility.2"]);
  });

  it("never reuses a deleted point's id, and restores it if the point returns", () => {
    const less = imported(
      pageOf([{ title: "Storage", groups: [{ title: "Flexibility", points: flexible.slice(0, 2) }] }]),
      first,
    );
    expect(less.sessions[0]?.retired).toEqual([{ id: "s1.flexibility.3", text: "Could it adapt?" }]);
    const more = imported(
      pageOf([
        {
          title: "Storage",
          groups: [{ title: "Flexibility", points: [...flexible.slice(0, 2), "Who pays for it all?"] }],
        },
      ]),
      less,
    );
    expect(pointsOf(more)[2]).toEqual(["s1.flexibility.4", "Who pays for it all?"]);
    const back = imported(pageOf([{ title: "Storage", groups: [{ title: "Flexibility", points: flexible }] }]), more);
    expect(pointsOf(back)[2]).toEqual(["s1.flexibility.3", "Could it adapt?"]);
  });
});

describe("sessions on re-import", () => {
  const meeting = (title: string): Meeting => ({
    title,
    groups: [{ title: "Points", points: [`What is ${title} for?`] }],
  });
  const first = imported(pageOf([meeting("Storage"), meeting("Clocks"), meeting("Votes")]));

  it("keeps file names and ids when a session is inserted", () => {
    const facts = (season: Season): unknown =>
      season.sessions.map(({ fileName, id, number }) => [fileName, id, number]);
    expect(
      facts(imported(pageOf([meeting("Queues"), meeting("Storage"), meeting("Clocks"), meeting("Votes")]), first)),
    ).toEqual([
      ["1-queues.md", "s1-2", 1],
      ["1-storage.md", "s1", 2],
      ["2-clocks.md", "s2", 3],
      ["3-votes.md", "s3", 4],
    ]);
  });

  it("recognises a renamed page by its sessions, and rejects an unrelated page", () => {
    expect(
      matchesSeason(readGroupPage(pageOf([meeting("Storage"), meeting("Clocks"), meeting("Raft")]), "notes"), first),
    ).toBe(true);
    expect(matchesSeason(readGroupPage(pageOf([meeting("Trees"), meeting("Hashes")]), "notes"), first)).toBe(false);
  });
});

const subjects = [
  "leases",
  "queues",
  "logs",
  "quorums",
  "clocks",
  "shards",
  "caches",
  "locks",
  "snapshots",
  "leaders",
  "timeouts",
  "replicas",
];
const verbs = ["cost", "gain", "forget", "promise", "hide", "repair"];
const stories = [
  "in a region without power",
  "when the network is split",
  "for a small team",
  "after many years",
  "if nobody looks",
  "under the load of a holiday",
];
/** Deliberately similar sentences: half of the words are common to all of them. */
const sentence = fc
  .tuple(
    fc.constantFrom(...subjects),
    fc.constantFrom(...verbs),
    fc.constantFrom(...stories),
    fc.constantFrom(...subjects),
  )
  .map(([a, b, c, d]) => `What do ${a} ${b} ${c}, and what do ${d} say to it?`);
const group = fc.record({
  title: fc.constantFrom("Costs", "Failures", "Time", "People", "Proofs"),
  points: fc.uniqueArray(sentence, { minLength: 1, maxLength: 6 }),
});
const groups = fc.uniqueArray(group, { minLength: 1, maxLength: 3, selector: ({ title }) => title });
const edit = fc.record({
  kind: fc.constantFrom("add", "delete", "swap", "reword", "rename", "move"),
  group: fc.nat(),
  at: fc.nat(),
  to: fc.nat(),
  text: sentence,
  word: fc.constantFrom("really", "still", "today"),
});

/** A point with an identity, `who`, that stays the same through all edits. */
interface Traced {
  text: string;
  readonly who: number;
}
interface Living {
  title: string;
  readonly points: Traced[];
}
type Edit = typeof edit extends fc.Arbitrary<infer T> ? T : never;

/** A one-session page that applies random edits and tracks the identity of each point. */
class LivingPage {
  readonly groups: readonly Living[];
  /** Every wording that each point has had. */
  readonly said = new Map<number, Set<string>>();
  #who = 0;

  constructor(groups: readonly Group[]) {
    this.groups = groups.map(({ title, points }) => ({
      title,
      points: points.map((text) => ({ text, who: this.#who++ })),
    }));
    this.#hear();
  }

  get points(): readonly Traced[] {
    return this.groups.flatMap(({ points }) => points);
  }

  get text(): string {
    return pageOf([
      {
        title: "Storage",
        groups: this.groups.map(({ title, points }) => ({ title, points: points.map(({ text }) => text) })),
      },
    ]);
  }

  edit({ kind, group: of, at, to, text, word }: Edit): void {
    const own = this.groups[of % this.groups.length];
    if (own === undefined) return;
    const { points } = own;
    const one = points[at % Math.max(1, points.length)];
    if (kind === "add") points.splice(to % (points.length + 1), 0, { text, who: this.#who++ });
    else if (kind === "rename") own.title = `${own.title} again`;
    else if (one && kind === "delete") points.splice(points.indexOf(one), 1);
    else if (one && kind === "reword") one.text = one.text.replace(/^What (?:\w+ )?do/, `What ${word} do`);
    else if (one && kind === "swap") points.splice(to % points.length, 0, ...points.splice(points.indexOf(one), 1));
    else if (one) this.groups[to % this.groups.length]?.points.push(...points.splice(points.indexOf(one), 1));
    this.#hear();
  }

  #hear(): void {
    for (const { who, text } of this.points) this.said.set(who, (this.said.get(who) ?? new Set()).add(text));
  }
}

const at = "2026-01-01T00:00:00Z";

/** Adds a note to each point, with the point's id as its body. */
function notesOn(session: Session): NoteFileContents {
  return session.points.reduce(
    (texts: NoteFileContents, { id }) => {
      const note = {
        id: `n-${id.replaceAll(".", "-")}`,
        kind: "note" as const,
        done: false,
        body: id,
        at,
        target: { session: "s1", point: id },
      };
      const change = addNote(texts, session, note);
      return change.kind === "changed" ? change.texts : texts;
    },
    { markdown: "", anchors: "" },
  );
}

describe("point notes on re-import", () => {
  it("keeps each note on its own point or reports it as lost, after random edits", async () => {
    let kept = 0;
    let lost = 0;
    await fc.assert(
      fc.property(groups, fc.array(edit, { minLength: 1, maxLength: 5 }), (first, edits) => {
        const page = new LivingPage(first);
        let season = imported(page.text);
        const ids = new Map(page.points.map(({ who }, index) => [season.sessions[0]?.points[index]?.id ?? "", who]));
        const notes = notesOn(season.sessions[0] as Session);
        for (const each of edits) {
          page.edit(each);
          season = imported(page.text, season);
        }
        const session = season.sessions[0] as Session;
        const written = pageWords(renderPage(season, session, [], known));
        for (const { body, target } of readNotes(notes.markdown, notes.anchors, session).notes) {
          expect(
            target.point !== undefined || target.quote !== undefined,
            "a lost note has words to be listed with",
          ).toBe(true);
          const found =
            target.point === undefined && target.quote
              ? findQuote(searchableText(written.text), target.quote)
              : undefined;
          const span = found?.kind === "found" ? found.span : undefined;
          const place = span
            ? written.blocks.find(({ start, end }) => start <= span.start && span.end <= end)?.point
            : target.point;
          const stands = page.points[session.points.findIndex(({ id }) => id === place)];
          if (stands === undefined) {
            lost++;
            continue;
          }
          kept++;
          // To a user, a point that has one of the original point's wordings is the same point.
          const own = ids.get(body) ?? -1;
          expect(stands.who === own || page.said.get(own)?.has(stands.text), `${body} stands at “${stands.text}”`).toBe(
            true,
          );
        }
      }),
      { numRuns: Number(process.env["FUZZ_RUNS"] ?? 100) },
    );
    expect(kept).toBeGreaterThan(5 * lost);
  }, 600_000);
});
