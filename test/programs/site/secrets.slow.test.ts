// Plants a secret word in every private place of a season, and finds none in any file of its website.
import { readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { writeSeason } from "#programs/cli/write-season";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { importSource } from "#reading/importer/season/source";
import { audienceChange } from "#reading/session/season-file";
import { detailsFile } from "#reading/publishing/audience";
import { findContactDetails } from "#reading/publishing/contact-details";
import { readSeason } from "#reading/season/read-season";
import type { Audience } from "#reading/model/session";
import { prepareSite } from "#programs/site/publishing";
import { textsOf } from "#programs/site/check/review";
import { installationIn } from "#test/support/installation";
import { siteProject } from "#test/support/site-project";
import { moveLosingNothing } from "./publishable";

/** A word that ends in "qq" is secret, and one that ends in "zz" must be published. */
const plantedWord = /[a-z]+(?:qq|zz)\b/g;

const shapes = fc.record({
  table: fc.constantFrom("csv", "tsv", "md", "html"),
  column: fc.constantFrom("Notes", "Budget code", "Any remarks: tell us", "Status"),
  off: fc.constantFrom("Cancelled", "Postponed", "OFF"),
  tag: fc.constantFrom("#private", "#Private", "(#PRIVATE)"),
  newline: fc.constantFrom("\n", "\r\n"),
  minutes: fc.constantFrom("## Minutes", "# Minutes", "Minutes\n-------", "### Meeting minutes"),
  audience: fc.constantFrom<Audience | undefined>("public", "internal", undefined),
});
type Shape = typeof shapes extends fc.Arbitrary<infer T> ? T : never;

function schedule({ table, column, off }: Shape): string {
  const rows = [
    ["Date", "Paper", "Presenter", column, "Zoom", "Abstract"],
    ["2099-01-08", "Tides titlezz", "Member A", "columnqq is ill", "https://zoom.us/j/1?pwd=callqq", "chosenzz"],
    ["2099-01-15", "Lamps", "Member B", off, "", "clashes with reasonqq"],
    ["2099-01-22", "No meeting (holidayqq)", "", "dayoffqq", "", ""],
    ["2099-01-29", "Ferries", "Member C", "see https://wiki.example/linkqq", "", ""],
    ["", "", "", "footerqq", "", ""],
  ];
  const lines = (separator: string): string[] => rows.map((row) => row.join(separator));
  const pipes = lines(" | ").map((line) => `| ${line} |`);
  return {
    csv: lines(","),
    tsv: lines("\t"),
    md: ["# Club", "", "Welcome, prosezz.", "", ...pipes.toSpliced(1, 0, "|---|---|---|---|---|---|")],
    html: ["<h1>Club</h1><table>", ...lines("</td><td>").map((line) => `<tr><td>${line}</td></tr>`), "</table>"],
  }[table].join("\n");
}

function writtenFiles({ tag, minutes, audience }: Shape): Readonly<Record<string, string>> {
  const internal = audience === "internal" ? "zz" : "qq";
  return {
    "sessions/club/9-leases.md": `---
id: leases
number: 9
title: Leases
meeting: 2001-03-11T17:00:00Z
where: Room roomzz and https://calls.example/whereqq
standfirst: About fieldqq ${tag.replace(/[()]/g, "")}
readings:
  - { id: chubby, role: primary, kind: paper, title: Chubby, authors: [], file: ../../papers/secret.pdf }
groups: [{ id: members, title: Members }]
retired: [{ id: leases.members.9, text: Was it retiredqq? }]
---
## Plan

Bring textzz. <!-- commentqq -->

### Ours

An introductionqq.

A lineqq ${tag} and [a file](hidden.txt)
<!-- ${tag}
blockqq -->

### A list follows

- An itemqq ${tag}
  - nestedqq

    paragraphqq
- An itemzz

### About headingqq ${tag}

A sectionqq

\`\`\`
# codeqq
\`\`\`

Still in the sectionqq.

### Next afterzz

See the [rules](rules.md).

## Discussion

::: point leases.members.1 by="name${internal}"
Is this questionzz?
:::

::: point leases.members.2 by="askerqq" ${tag}
Is this pointqq?

An answerqq.
:::

::: point leases.members.6 ${tag}
Is this headerqq?
:::

${minutes}

We agreed on minutes${internal}.

- Our customer is customerqq ${tag}

<!-- point: leases.members.2 -->
#### Is this pointqq?

It is discussedqq.

#### Is this headerqq?

It is handwrittenqq.
`,
    "sessions/club/questions/leases.members.3.md": `::: point leases.members.3 by="filer${internal}"\nIs it filedzz?\n:::\n`,
    "sessions/club/questions/leases.members.4.md": `::: point leases.members.4\nIs it filedqq? ${tag}\n:::\n`,
    "sessions/club/about.md": `We are aboutzz.\n\n- The door code is aboutqq ${tag}\n`,
    "sessions/club/rules.md": `# Rules\n\nBe pagezz.\n\n## Ours\n\nBe pageqq ${tag}\n`,
    "sessions/club/hidden.txt": "attachmentqq",
    "notes/club/9-leases.md": "# Notes\n\n## Note ^n-1\n\nA noteqq\n",
    "papers/secret.pdf": "%PDF-1.4 pdfqq",
  };
}

function project() {
  const { root, out, write } = siteProject();
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, "sessions/club");
  const installation = installationIn(root);
  const prepare = () => prepareSite({ folders: [folder], out, installation });
  const plant = async (shape: Shape): Promise<string> => {
    const page = schedule(shape).replaceAll("\n", shape.newline);
    await writeSeason(importSource(root, `club.${shape.table}`, page), folder, ["Abstract"]);
    const files = writtenFiles(shape);
    for (const [path, text] of Object.entries(files)) write(path, text.replaceAll("\n", shape.newline));
    const season = readFileSync(join(folder, "season.md"), "utf8");
    if (shape.audience)
      write("sessions/club/season.md", audienceChange({ id: "", title: "" }, shape.audience).change(season));
    await moveLosingNothing(folder);
    return [page, ...Object.values(files)].join("\n");
  };
  return { out, write, prepare, plant };
}

const wordsIn = (text: string): string[] => [...new Set(text.toLowerCase().match(plantedWord))].toSorted();

it("publishes every public word and no secret one", { timeout: 120_000 }, async () => {
  await fc.assert(
    fc.property(shapes, async (shape) => {
      const { out, prepare, plant } = project();
      const planted = wordsIn(await plant(shape));
      const site = await prepare();
      await site.write();
      const paths = readdirSync(out, { recursive: true, encoding: "utf8" }).filter((path) =>
        statSync(join(out, path)).isFile(),
      );
      expect(paths).toEqual(expect.arrayContaining(["search.json", join("sessions/club/calendar.ics")]));
      // A calendar folds its lines, even within a word.
      const text = paths
        .map((path) => `${path} ${readFileSync(join(out, path), "latin1").replaceAll("\r\n ", "")}`)
        .join()
        .toLowerCase();
      const expected = planted.filter((word) => word.endsWith("zz"));
      expect(planted.filter((word) => text.includes(word))).toEqual(expected);
      expect(wordsIn(JSON.stringify(site.unseen)), "the organiser is shown the same words").toEqual(expected);
      // The import has moved the extra columns out of the season's texts, and kept them for the members.
      expect(readFileSync(join(out, "../sessions/club", detailsFile), "utf8")).toContain(`${shape.column}:`);
      expect(readFileSync(join(out, "index.html"), "utf8").match(/site-day-off/g)).toHaveLength(2);
    }),
    { seed: 74, numRuns: 8, endOnFailure: true },
  );
});

it("shows only the text that is new since the last publication ", async () => {
  const { write, prepare, plant } = project();
  await plant({ ...(await fc.sample(shapes, { seed: 1, numRuns: 1 }))[0]!, audience: "public" });
  await (await prepare()).write();
  expect((await prepare()).unseen).toEqual([]);
  const question = "Can a lease be renewed early?";
  write("sessions/club/questions/leases.members.5.md", `::: point leases.members.5\n${question}\n:::\n`);
  const picture = '```lab\nlab: raft\nscenario: split-vote\ncaption: "A split"\n```';
  write(
    "sessions/club/questions/leases.members.7.md",
    `::: point leases.members.7\nIs 2\\*f enough?\n\n${picture}\n:::\n`,
  );
  const { unseen } = await prepare();
  expect(unseen.flatMap(({ lines }) => lines)).toEqual([question, "Is 2*f enough?", "Picture: A split"]);
});

it("lists a new question with its author", async () => {
  const { write, prepare, plant } = project();
  await plant({ ...(await fc.sample(shapes, { seed: 1, numRuns: 1 }))[0]!, audience: "internal" });
  await (await prepare()).write();
  const texts = ["Is 2\\*f enough?", "Why a lease?\nAnd why so long?"];
  for (const [at, by] of ["Mei", "Ife"].entries())
    write(
      `sessions/club/questions/leases.members.${at + 7}.md`,
      `::: point leases.members.${at + 7} by="${by}"\n${texts[at]}\n:::\n`,
    );
  expect((await prepare()).unseen.flatMap(({ lines }) => lines)).toEqual([
    "Is 2*f enough? · Mei",
    "Why a lease?",
    "And why so long?",
    "Ife",
  ]);
});

it("reviews the prose in a session's front matter", () => {
  const source = `---
id: s1
number: 1
title: Leases
when: Soon
readings:
  - id: leases
    role: primary
    kind: paper
    title: Leases
    authors: []
    plan: [{ read: "the part on topiczz", text: marginzz, link: "https://wiki.corp/linkzz" }]
    since: [{ text: sincezz }]
    recap: [recapzz]
check: [{ ask: askzz, answer: answerzz, table: ["Who | headerzz", "Ada | cellzz"], caption: captionzz }]
route: [{ watch: paxos/one-leader, title: titlezz, text: lessonzz, result: resultzz }]
---
`;
  const { season } = readSeason(undefined, "club", [{ fileName: "1.md", source }], knownLabs);
  const reviewed = JSON.stringify(textsOf(season, ""));
  expect(new Set(reviewed.match(plantedWord))).toEqual(new Set(source.match(plantedWord)));
});

it("refuses to publish an attached file that repeats withheld text", async () => {
  const { out, write, prepare } = project();
  const secret = "We are going to cancel the contract";
  write(
    "sessions/club/1-a.md",
    `---\nid: a\nnumber: 1\ntitle: A\nwhen: soon\nreadings: []\n---\n[Log](log.txt)\n\n- ${secret} #private\n`,
  );
  write("sessions/club/log.txt", `Ada: ${secret}`);
  await moveLosingNothing(join(out, "../sessions/club"));
  await expect(prepare()).rejects.toThrow(/log\.txt:1: .*private elsewhere/);
});

it.each([
  ["Mail a.member@corp.example.com.", ["a.member@corp.example.com"]],
  ["Ring 020 7946 0000 or (555) 010-0199", ["020 7946 0000", "(555) 010-0199"]],
  ["See https://wiki.example.com/x and http://go/papers", ["https://wiki.example.com/x", "http://go/papers"]],
  ["On 07/01/2027 12:30, 2027-01-07, 1 000 000 000 writes, https://doi.org/10.1145/0123456789", []],
])("points out the contact details in “%s”", (text, details) => {
  expect(findContactDetails(text)).toEqual(details);
});
