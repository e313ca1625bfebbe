// The author's page shades what has moved to the members-only folder. Words that start with "qq" are private, and
// those with "zz" are public.
import { expect, it } from "vitest";
import { checkGuide } from "#reading/guide-check/check-guide";
import { addNotes, readNotes } from "#reading/notes/notes";
import { renderPage } from "#reading/page/page";
import { viewKey } from "#reading/path/answer-notes";
import { composeNotebook, isWithheld } from "#reading/export/notebook";
import { composePage } from "#reading/path/compose-page";
import { renderPath } from "#reading/path/render-path";
import { isPrivateNote } from "#reading/publishing/privacy";
import { readSeason } from "#reading/season/read-season";
import { isSecret, wordsIn } from "#test/support/random-markdown";
import { movedFiles } from "#test/programs/site/moved-files";

const registry = { lab: () => undefined, ids: [] };
const source = `---
id: s1
number: 1
title: zz1zz
standfirst: qq2qq #private
groups: [{ id: g, title: Ours }]
readings:
  - { id: open, role: primary, kind: paper, authors: [], title: zz3zz, why: zz4zz }
  - id: qq5qq
    kind: paper
    authors: []
    role: primary
    title: qq6qq #private
---

zz7zz[^a]

### Mine

qq8qq #private

- qq9qq

$$qq10qq$$

::: more qq11qq
qq12qq
:::

### Ours

zz13zz

- zz14zz
  - qq15qq #private
- zz16zz

| zz17zz |
|-|
| qq18qq #private |
| zz19zz |

\`\`\`page
zz20zz
qq21qq #private
\`\`\`

### Sources

[^a]: qq22qq #private

## zz26zz

- [ ] zz27zz
  zz28zz
- [ ] qq29qq #private
  qq30qq
- [x] zz31zz
  zz32zz

<!-- reading: qq5qq -->
## qq33qq

qq34qq

## Discussion

::: point s1.g.1
qq23qq #private
:::

::: point s1.g.2 under=s1.g.1
qq24qq
:::

## Minutes

### qq23qq

qq25qq
`;

function seasonOf(text: string) {
  const { season } = readSeason(undefined, "club", movedFiles({ fileName: "1-a.md", source: text }), registry);
  return { season, session: season.sessions[0]! };
}

/** Returns the words inside and outside the shaded elements of the page, apart from its lists of what is below. */
function wordsOn(text: string): Record<"shaded" | "plain", readonly string[]> {
  const { season, session } = seasonOf(text);
  const html = renderPage(season, session, [], registry).replace(/<(nav|template)\b.*?<\/\1>/gs, "");
  const open: boolean[] = [];
  const texts = { shaded: "", plain: "" };
  for (const [, tag = "", words = ""] of html.matchAll(/(<[^>]*>)([^<]*)/g)) {
    if (tag.startsWith("</")) open.pop();
    else if (!/^<(?:br|hr|img|input)\b|\/>$/.test(tag)) open.push(tag.includes(' data-private=""'));
    texts[open.includes(true) ? "shaded" : "plain"] += words;
  }
  return { shaded: wordsIn(texts.shaded), plain: wordsIn(texts.plain) };
}

it.each(["\n", "\r\n"])("shades exactly the private words of a file whose lines end in %j", (ending) => {
  const { shaded, plain } = wordsOn(source.replaceAll("\n", ending));
  expect(shaded).toEqual(wordsIn(source).filter((word) => isSecret(word) && word !== "qq5qq"));
  expect(plain).toEqual(wordsIn(source).filter((word) => !isSecret(word)));
});

it("shades the title of a group that has no public question", () =>
  expect(wordsOn(source.replace("title: Ours", "title: qq35qq")).shaded).toContain("qq35qq"));

it("shades the private sections in the contents", () => {
  const { season, session } = seasonOf(source);
  const [contents = ""] = /<nav class="outline".*?<\/nav>/s.exec(renderPage(season, session, [], registry)) ?? [];
  expect(wordsIn(contents.match(/<li[^>]* data-private=.*?<\/li>/g)?.join("") ?? "")).toEqual(["qq33qq"]);
});

it("shades all of a private file", () =>
  expect(wordsOn(source.replace("number: 1", "number: 1\ntags: [private]")).plain).toEqual([]));

it("marks the questions to think over that are withheld", () => {
  const check = [
    "{ ask: a %%b%%, answer: c }",
    '{ ask: "d #private", answer: e }',
    "{ ask: f, answer: g, reading: qq5qq }",
  ].map((each) => `  - ${each}\n`);
  const { season, session } = seasonOf(source.replace("readings:", `check:\n${check.join("")}readings:`));
  const steps = renderPath(season, session, registry, "en").steps.filter((step) => step.part === "check");
  expect(steps.map(({ isPrivate }) => isPrivate === true)).toEqual([false, true, true]);
});

it("the guide check does not name a private reading", () => {
  const papers = new Map([["other", undefined as never]]);
  expect(checkGuide("", { ...seasonOf(source).session, body: "" }, papers, registry).scope).toContain(
    "Not compared with open or a private reading.",
  );
});

it.each([
  ["a related reading", "role: primary\n    title: qq6qq", "role: related\n    title: qq6qq"],
  ["a reading's plan", "qq6qq #private", "$&\n    plan: [{ read: §1 qq40qq, minutes: 5, text: qq41qq }]"],
  [
    "a reading's venue",
    "  - id: qq5qq",
    "  - id: b\n    role: related\n    kind: paper\n    authors: []\n    title: zz40zz\n    venue: qq41qq #private\n$&",
  ],
  ["the presenter and the place", "number: 1", "$&\npresenter: qq40qq #private\nwhere: qq41qq #private"],
  ["a comment in the title", "title: zz1zz", "$& %%qq40qq%%"],
  ["a comment in the place", "number: 1", "$&\nwhere: zz40zz <!-- qq41qq -->"],
  ["a comment in a reading", "title: zz3zz, why: zz4zz", "title: zz3zz, why: zz4zz %%qq40qq%%, note: a %%qq41qq%%"],
])("shades the private words of %s", (_, before, after) => {
  const text = source.replace(before, after);
  const { shaded, plain } = wordsOn(text);
  expect(plain.filter(isSecret)).toEqual([]);
  expect(shaded.toSorted()).toEqual(
    wordsIn(text)
      .filter((word) => isSecret(word) && word !== "qq5qq")
      .toSorted(),
  );
});

it("takes an unsaved answer to a private question for private", () => {
  const check = 'check:\n  - { ask: a, answer: b }\n  - { ask: "c #private", answer: d }\nreadings:';
  const { season, session } = seasonOf(source.replace("readings:", check));
  const path = composePage(renderPath(season, session, registry, "en"), {});
  const keys = [
    ...path.steps.filter(({ part }) => part === "check").map(({ id }) => id),
    viewKey(path.topics[0]!.questions[1]!),
  ];
  const { answers } = composeNotebook(path, [], { drafts: Object.fromEntries(keys.map((key) => [key, "Mine"])) });
  expect(answers.map(isWithheld)).toEqual([false, true, true]);
});

it("locks exactly the saved answers and remarks whose questions and sections are shaded", () => {
  const check = ["Why? %% a %%", "Why? #private", "Who? #private"].map((ask) => `  - ask: ${ask}\n    answer: b\n`);
  const fields = `${check.join("")}readings:`;
  const text = source.replace("readings:", `check:\n${fields}`);
  const { season, session } = seasonOf(`${text}\nWho?\n`);
  const steps = renderPath(season, session, registry, "en").steps.filter(({ part }) =>
    ["check", "read"].includes(part),
  );
  const notes = steps.map(({ id: answers }, at) => {
    const body = "Why?\n\nMine.";
    return {
      id: `n-${at}`,
      kind: "note",
      done: false,
      answers,
      target: { session: "s1" },
      body,
      created: "",
      modified: "",
    } as const;
  });
  const { markdown, anchors } = addNotes({ markdown: "", anchors: "" }, session, notes)!;
  const shaded = steps.map(({ isPrivate }) => isPrivate === true);
  expect(readNotes(markdown, anchors, session).notes.map(isPrivateNote)).toEqual(shaded);
  expect(steps.filter(({ isPrivate }) => isPrivate).map(({ part }) => part)).toEqual(
    expect.arrayContaining(["check", "read"]),
  );
  expect(shaded).toContain(false);
});

it("locks an answer that was saved before its question was tagged", () => {
  const asking = (ask: string) =>
    seasonOf(source.replace("readings:", `check:\n  - ask: "${ask}"\n    answer: zz\n$&`));
  const { season, session } = asking("zz?");
  const answers = renderPath(season, session, registry, "en").steps.find(({ part }) => part === "check")!.id;
  const note = {
    id: "n-1",
    kind: "note",
    done: false,
    answers,
    target: { session: "s1" },
    body: "zz?\n\nMine.",
    created: "",
    modified: "",
  } as const;
  const { markdown, anchors } = addNotes({ markdown: "", anchors: "" }, session, [note])!;
  const isLocked = (ask: string) => readNotes(markdown, anchors, asking(ask).session).notes.map(isPrivateNote);
  expect(["zz?", "zz? #private"].flatMap(isLocked)).toEqual([false, true]);
});

it("marks the evidence that is withheld from a public question", () => {
  const check = ['"a | b #private", c | d', 'a | b, "c | d #private", e | f'].map(
    (table, at) => `  - ask: q${at}\n    answer: a\n    table:\n      - ${table.replaceAll(", ", "\n      - ")}\n`,
  );
  const { season, session } = seasonOf(source.replace("readings:", `check:\n${check.join("")}readings:`));
  const steps = renderPath(season, session, registry, "en").steps.filter((step) => step.part === "check");
  expect(steps.map(({ evidence }) => evidence?.isPrivate === true)).toEqual([true, false]);
});

it("shades a comment in the standfirst, private advice on what to read next, and a private neighbour's title", () => {
  const fields = 'standfirst: zz2zz %% qq2qq %%\nnext:\n  - zz40zz\n  - "qq40qq #private"';
  const files = [
    { fileName: "1-a.md", source: source.replace("standfirst: qq2qq #private", `meeting: 2027-01-05\n${fields}`) },
    { fileName: "2-b.md", source: "---\nid: s2\nnumber: 2\nmeeting: 2027-01-12\ntitle: qq41qq\nprivate: true\n---\n" },
  ];
  const { season } = readSeason(undefined, "club", files.flatMap(movedFiles), registry);
  const html = renderPage(season, season.sessions[0]!, [], registry);
  const shaded = wordsIn(html.match(/ data-private=""[^>]*>[^<]*/g)?.join(" ") ?? "");
  expect(shaded).toEqual(expect.arrayContaining(["qq2qq", "qq40qq", "qq41qq"]));
  expect(shaded.filter((word) => !isSecret(word))).toEqual([]);
});
