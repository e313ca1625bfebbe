// From a session and a PDF to the stops of its meeting, what each shows, and its recap.
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { AgendaQuestion } from "#reading/meeting/agenda";
import { citingDetour, detourTo } from "#reading/meeting/detour";
import { leftOverFrom } from "#reading/meeting/left-over";
import { writeMinutes } from "#reading/minutes/write-minutes";
import { sharedQuestionId } from "#reading/model/point-header";
import { noMinutes } from "#reading/minutes/minutes";
import { type Position, stageAt, stepBack, stepForward, stopAfter } from "#reading/meeting/moves";
import { asDiscussed } from "#reading/meeting/proceedings";
import { questionKey } from "#reading/model/question-key";
import { recapOf } from "#reading/meeting/public-recap";
import { carriedOver, withAsker } from "#reading/meeting/recap";
import { recapMessage } from "#reading/chat/message-format";
import { acceptedIds, arranged, withStopAdded, withStopsDropped, withStopMoved } from "#reading/meeting/arrangement";
import { agendaAt } from "#reading/meeting/agenda-at";
import { agendaOf } from "#reading/meeting/render-agenda";
import { editionWarning, type Material, spareStops, runningOrder, viewsOf } from "#reading/meeting/running-order";
import { sharedQuestions } from "#reading/meeting/shared-questions";
import { placeSpot, type ReadPaper, spanSpot } from "#reading/meeting/spots";
import { parseLine, placeNamedIn, splitLastMinute, withMinute } from "#reading/meeting/typed-line";
import type { PdfBox } from "#reading/model/pdf-box";
import { findText } from "#reading/papers/quotations/find-text";
import { firstLook } from "#reading/papers/plans/first-look";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { buildPaperText, type PaperText } from "#reading/papers/text/paper-text";
import { PassageFinder } from "#reading/papers/quotations/passages";
import type { TextPiece } from "#reading/papers/text/text-piece";
import { askedOf, standardQuestions } from "#reading/path/steps";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { readSeason } from "#reading/season/read-season";
import { shippedCatalogue, shippedSeason } from "#test/programs/host/fixtures/shipped-catalogue";
import { textOf } from "#test/support/papers/read-pdf";
import { slipway, slipwayAbstract } from "#test/support/papers/slipway";

const read = (text: PaperText): ReadPaper => ({
  passages: new PassageFinder(text),
  labels: inferPageLabels(text, undefined),
});
const paper = read(await textOf(slipway(2)));
const run = { target: { lab: "raft", scenario: "figure-8" } };
const orderOf = (questions: readonly AgendaQuestion[], more: Partial<Material> = {}) =>
  runningOrder({ questions, paper, reading: "p", runs: [{ place: "Figure 2", ...run }], askedAt: {}, ...more });
const labelsOf = (...input: Parameters<typeof orderOf>) => orderOf(...input).map(({ label }) => label);
const asked = (by: string, text: string, passage?: string): AgendaQuestion => ({ id: by, by, text, passage });
const quotation = "Each shard is a Raft group [2], so the seal is just one more entry in its log.";
const fromGuide: AgendaQuestion = {
  id: "guide.1",
  by: "guide",
  text: "What can go wrong?",
  answerHtml: "Much",
  run,
};

it("finds the passage of a shared question that quotes a formula", () => {
  const around = { prefix: "", suffix: "", start: 0, printed: quotation };
  const citation = { reading: "p", page: "133", quotation: "Each shard is [formula] in its log.", around };
  const blank = { id: "n-1", done: false, target: { session: "s1" }, created: "", modified: "" };
  const shared = sharedQuestions([{ ...blank, kind: "question", body: "Why?", audience: "group", citation }], []);
  const stop = orderOf(shared).find(({ text }) => text === "Why?");
  expect([stop?.spot?.text, stop?.question?.passage]).toEqual([quotation, citation.quotation]);
});

it("carries over a point on a shared question without that question's words", () => {
  const front = "---\nid: s\nnumber: 1\ntitle: S\n---\n";
  const question = { id: sharedQuestionId("n-1"), text: "Is the SECRET round rare?" };
  const source = writeMinutes(front, { question, base: noMinutes, text: "Open: measure on hot keys", answered: false });
  const [session] = readSeason(undefined, "club", [{ fileName: "1.md", source }], knownLabs).season.sessions;
  expect(leftOverFrom(publicSession(session!))?.open.map(withAsker)).toEqual([
    "measure on hot keys (on “A question from a member’s notes”)",
  ]);
});

/** A page with a heading, some prose and a caption for each of `figures`. */
const pageOf = (heading: string, figures: readonly number[]) =>
  [
    heading,
    ...Array<string>(7).fill("The replicas agree on each entry before any of them applies it."),
    heading.endsWith("Consistency")
      ? "We chose to serve stale reads from any replica that is up."
      : "That is all that there is to say about any of these entries.",
    ...figures.map((number) => `Figure ${number}: A drawing.`),
  ].map((text, at) => {
    const height = at === 0 ? 14 : 10;
    return {
      text,
      endsLine: true,
      x: 72,
      y: 720 - 12 * at - (at > 0 ? 12 : 0) - 60 * Math.max(at - 8, 0),
      width: text.length * 5,
      height,
      font: at === 0 ? "bold" : "roman",
    };
  });

describe("the running order", () => {
  it("puts figures and members' questions in the paper's order, and then the guide's", () => {
    const questions = [fromGuide, asked("C", "Why?"), asked("B", "Is fig 2 fair?"), asked("A", "How?", quotation)];
    const labels = ["To begin", "A asks", "Figure 1", "B asks", "Figure 3", "C asks", "From the guide", "Recap"];
    expect(labelsOf(questions)).toEqual(labels);
  });

  it("shows a figure where the text first cites it, if it is printed further on", () => {
    const passage = "As we have just seen in Figure 1, the second version replaces the first.";
    const [heading, first, second, ...rest] = pageOf("1 Versions", [1]);
    const cites = { ...first!, text: "Consider the example in Figure 1, which has three versions of an object." };
    const text = buildPaperText([[heading!, cites, second!, { ...rest[0]!, text: passage }, ...rest.slice(1)]]);
    const labels = labelsOf([fromGuide, asked("A", "How?", passage)], { paper: read(text) });
    expect(labels.slice(1, 3)).toEqual(["Figure 1", "A asks"]);
  });

  it("puts members' questions first if there is no guide", () => {
    const labels = labelsOf([asked("C", "Why?"), asked("A", "How?", quotation)]);
    expect(labels.slice(0, 5)).toEqual(["To begin", "A asks", "C asks", "The idea", "Figure 1"]);
  });

  it("gives a chapter a book club's questions, each section once, and members' questions in their sections", () => {
    const chapter = read(buildPaperText(["1 Trees", "2 Paths", "3 Flows"].map((title) => pageOf(title, []))));
    const questions = [asked("C", "Why?"), asked("B", "Why negative edges (p. 2)?"), asked("A", "Is §1 right?")];
    const stops = orderOf(questions, { paper: chapter, noun: "chapter" });
    const sections = ["§1", "A asks", "§2", "B asks", "§3", "C asks"];
    expect(stops.map(({ label }) => label)).toEqual(["To begin", ...sections, "The hard parts", "To end", "Recap"]);
    expect(stops.map(({ heading }) => heading).join()).not.toMatch(/earlier solutions|evidence/);
    expect(standardQuestions.map((each) => askedOf(each, "chapter")).join()).not.toMatch(/earlier solutions|evidence/);
  });

  it("shows a passage with the question about the idea", () => {
    expect(orderOf([]).find(({ label }) => label === "The idea")?.spot).toBeDefined();
  });

  it("skips an article's decorative picture, names the other by its section, and offers its code", () => {
    const section = (title: string, leadIn: string, number: number) =>
      pageOf(title, [number]).map((piece, at) => ({
        ...piece,
        ...{ 0: { heading: 1 }, 8: { text: leadIn }, 9: { text: `Figure ${number}.` } }[at],
      }));
    const code = pageOf("Probing", []).map((piece, at) => ({
      ...piece,
      ...(at === 0 ? { heading: 1 } : { text: `probe(${at});`, codeGap: "\n" }),
    }));
    const article = read(
      buildPaperText([section("Pigeons", "Nobody likes that.", 1), section("Buckets", "We insert a key:", 2), code]),
    );
    const stops = orderOf([], { paper: article }).filter(({ kind }) => kind === "paper");
    expect(stops).toMatchObject([{ label: "Picture in “Buckets”", heading: "We insert a key" }]);
    const spares = spareStops({ paper: article, reading: "p", runs: [] }, stops);
    expect(spares.map(({ label }) => label)).toEqual(["Picture in “Pigeons”", "Code in “Probing”"]);
    expect(labelsOf([], { paper: article, added: [spares[1]!.id] })).toContain("Code in “Probing”");
  });

  it.each([
    ["In the section why nothing is copied, is that true?", "§ Why nothing is copied"],
    ["Is “Buckets” right?", "§ Buckets"],
    ["What does the buckets section mean? (§ Buckets)", "§ Buckets"],
    ["Are buckets not slow, as it's said?", undefined],
    ["Who is counting ferries at night?", undefined],
  ])("places “%s” in an article under %s", (text, where) => {
    const pages = ["Counting ferries at night", "Buckets", "Why nothing is copied"].map((title) =>
      pageOf(title, []).map((piece, at) => (at === 0 ? { ...piece, heading: 1 } : piece)),
    );
    const stops = orderOf([asked("A", text)], { paper: read(buildPaperText(pages)), noun: "article" });
    expect(stops.find(({ id }) => id === "A")?.spot?.where).toBe(where);
    expect(stops[0]?.spot?.where).toBe("§ Opening");
  });

  it("shows what each heading names", () => {
    const [opening, passage, figure, question] = orderOf([
      asked("A", "How?", quotation),
      asked("B", "Is fig 2 fair?"),
      fromGuide,
    ]);
    expect(opening?.spot?.text.slice(-20)).toBe(slipwayAbstract.slice(-20));
    expect([passage?.spot?.text, passage?.spot?.where]).toEqual([quotation, "§2, page 133"]);
    expect([figure?.heading, figure?.spot?.figure?.name]).toEqual(["Writes are relayed during the copy", "Figure 1"]);
    expect([question?.spot?.figure?.name, question?.run]).toEqual(["Figure 2", run]);
    expect(placeSpot(paper, "§3")?.text).toMatch(/^3 Evaluation/);
  });

  it.each([
    asked("A", "Is Figure 9 fair?"),
    asked("A", "Why?", "Words that the paper does not have anywhere in it."),
    asked("A", "Why?", "The old owner keeps serving requests while its successor loads"),
    { ...asked("A", "Is Figure 2 fair?"), reading: "another" },
  ])("gives %j no spot and no run", (question) => {
    expect(orderOf([question]).find(({ id }) => id === "A")).toMatchObject({ spot: undefined, run: undefined });
  });

  it("puts a question from the floor after its stop, on the same stage but without its run", () => {
    const at = "paper.p.figure-2";
    const stops = orderOf([asked("A", "Why?"), asked("B", "How?")], { askedAt: { why: at, how: at } }).filter(
      ({ kind }) => kind !== "standard",
    );
    expect(stops.slice(1, 4).map(({ id, spot, run: own }) => [id, spot?.figure?.name, own])).toEqual([
      [at, "Figure 2", run],
      ["A", "Figure 2", undefined],
      ["B", "Figure 2", undefined],
    ]);
  });

  it("gives a question from the floor no passage of another question", () => {
    const stops = orderOf([asked("A", "How?", quotation), { id: "draft-1", text: "Why?" }], { askedAt: { why: "A" } });
    expect(stops.find(({ id }) => id === "draft-1")).toMatchObject({ label: "From the floor", spot: undefined });
  });

  it("asks the same standard questions with sections, with pages and with no PDF", async () => {
    const around = (...labels: string[]) => [
      "To begin",
      "The idea",
      ...labels,
      "The price",
      "The evidence",
      "To end",
      "Recap",
    ];
    expect(labelsOf([], { paper: undefined })).toEqual(around());
    expect(labelsOf([], { paper: read(buildPaperText([[], []])) })).toEqual(around("Page 2"));
    expect(labelsOf([])).toEqual(around("Figure 1", "Figure 2", "Figure 3"));
  });

  it("keeps a long paper to an hour, has a stop for a section without figures only if it makes a claim, and offers the other figures", () => {
    const titles = ["Introduction", "Design", "Consistency", "Evaluation", "Deployment", "Related Work"];
    const long = read(
      buildPaperText(
        titles.map((title, at) => pageOf(`${at + 1} ${title}`, { 1: [1, 2], 3: [3, 4, 5, 6, 7, 8, 9] }[at] ?? [])),
      ),
    );
    expect(firstLook(long.passages.paper).figures).toHaveLength(9);
    for (const [questions, count, isSectionShown] of [
      [[], 4, true],
      [[fromGuide], 3, false],
    ] as const) {
      const stops = orderOf(questions, { paper: long });
      const labels = stops.flatMap(({ kind, label }) => (kind === "paper" ? label : []));
      expect([labels.length, labels.includes("§3")]).toEqual([count, isSectionShown]);
      expect(labels).not.toContain("§5");
      expect(labels.slice(0, 2)).toEqual(["Figure 1", "Figure 2"]);
      const others = spareStops({ paper: long, reading: "p", runs: [] }, stops);
      expect([...stops, ...others].filter(({ spot }) => spot?.figure)).toHaveLength(9);
    }
  });

  it("shows a tall figure whole, then all of it in close-ups, and then its run", () => {
    const figure = orderOf([asked("A", "Is fig 2 fair?")]).find(({ id }) => id === "A")!;
    const stop = { ...figure, spot: { ...figure.spot!, box: { left: 0, right: 400, top: 420, bottom: 100 } } };
    const seen: unknown[] = [];
    let position: Position = { step: 0 };
    for (let move; (move = stepForward(stop, [], position)); position = move.to) {
      const { spot, run: shown } = stageAt(stop, [], move.to);
      seen.push([move.label, shown ?? [spot?.focus?.top, spot?.focus?.bottom]]);
    }
    expect(seen).toEqual([
      ["Look closer", [420, 250]],
      ["Further down", [270, 100]],
      ["Run it", run],
      ["Play the rest", run],
    ]);
    expect(stepForward(figure, [], { step: 0 })?.label).toBe("Run it");
    const { detour } = detourTo({ paper, runs: [] }, { kind: "jump", place: "Figure 1" });
    expect(stageAt(stop, [], { step: 1, detour }).spot?.figure?.name).toBe("Figure 1");
    expect(stageAt(stop, [], stepBack({ step: 1, detour })!).run).toEqual(run);
  });

  it("keeps the presenter's changes when a question arrives", () => {
    const guide = { figures: ["Figure 2"] };
    const stops = orderOf([fromGuide], { guide });
    const moved = withStopMoved({}, stops, stops[2]!, 1);
    const changes = withStopAdded(withStopsDropped(moved, ["meeting.problem"]), "paper.p.figure-3");
    const later = orderOf([fromGuide, asked("A", "Why?")], { guide, added: acceptedIds(changes) });
    const labels = (arrangement: typeof changes) => arranged(later, arrangement).map(({ label }) => label);
    expect(labels(changes)).toEqual(["From the guide", "Figure 2", "Figure 3", "A asks", "Recap"]);
    expect(labels(withStopAdded(changes, "meeting.problem"))[0]).toBe("To begin");
  });

  it("opens each built-in guide's meeting with its design, and takes Dynamo's figures from its guide", () => {
    const agendas = shippedCatalogue().flatMap(({ season, sessions }) =>
      sessions.flatMap(({ session }) =>
        session.closing ? [] : agendaOf(publicSeason(season), publicSession(session), knownLabs, false),
      ),
    );
    const opensWith = ({ questions, papers: [first] }: (typeof agendas)[number]) =>
      orderOf(questions, { paper: undefined, guide: first?.guide })[0]?.design?.pointsHtml.length;
    expect(
      agendas.filter((agenda) => agenda.papers.length > 0 && !opensWith(agenda)).map(({ title }) => title),
    ).toEqual([]);
    const headlineOf = (session: string) =>
      agendas.find(({ id }) => id === session)?.papers[0]?.guide?.design?.scene.headline;
    expect(["s1", "s2", "s3"].map(headlineOf)).toEqual([
      "Four claims",
      "Six sentences, and none to spare",
      "Four failures at once, and the photo arrives",
    ]);
    const dynamo = agendas.find(({ id }) => id === "dynamo")!;
    expect(dynamo.papers[0]?.guide?.figures).toEqual(expect.arrayContaining(["Table 1", "Figure 2", "Figure 3"]));
    expect(dynamo.questions.find(({ text }) => text.includes("percentile"))?.figure).toBe("Figure 4");
  });

  it("warns of another edition only for the figure that differs", () => {
    const note = "Numbers follow the long version. A draft has a different Figure 12.";
    expect(editionWarning(note, "Figure 12")).toMatch(/edition of the paper\. A draft has a different Figure 12\.$/);
    expect(editionWarning(note, "Figure 1")).toBeUndefined();
  });

  it.each([
    ["an answer's run", fromGuide, [], "subject"],
    ["a run that waits", { ...fromGuide, run: { ...run, waits: true } }, [], "run"],
    ["a member's run", { ...asked("A", "Why?"), run }, [], "run"],
    ["a member's chart", { ...asked("A", "Why?"), run }, ["raft"], "subject"],
  ] as const)("reveals %s last", (_, question, charts, first) => {
    const stop = orderOf([question]).find(({ id }) => id === question.id)!;
    expect(viewsOf(stop, charts)).toEqual([
      { shows: first, isRevealed: false },
      { shows: "run", isRevealed: true },
    ]);
  });
});

describe("an article's meeting", () => {
  const prose = Array<string>(4).fill("The replicas agree on each entry before any of them applies it to the state.");
  const code = (text: string) => ({ text, codeGap: "\n", height: 9, width: 5.4 * text.length });
  const heading = (text: string, depth: number) => ({ text, heading: depth, height: 15, gap: 30 });
  const label = (text: string) => ({ text, width: 40, gap: 24 });
  const caption = (text: string) => ({ text, height: 8.5, width: 35, gap: 300 });
  type Line = string | (Partial<TextPiece> & { readonly text: string; readonly gap?: number });
  function page(...lines: readonly Line[]): readonly TextPiece[] {
    let y = 780;
    return lines
      .map((line) => (typeof line === "string" ? { text: line } : line))
      .map(({ gap = 15, ...line }) => {
        y -= gap;
        return { x: 28, y, width: 338, height: 11.5, font: "f", endsLine: true, ...line };
      });
  }
  const listing = ["void lock() {", "ticket = next.add(1,", "relaxed);", "wait(ticket);", "}"].map(code);
  const article = read(
    buildPaperText([
      page(
        heading("Costs", 1),
        ...prose,
        heading("Atomics", 1),
        "Almost any processor has some type of locking3 instruction, as we know.4 It is slow.",
        ...prose,
        ...listing,
        heading("Sleeping", 2),
        "Rather than spinning, these locks ask the system to put the thread to sleep.",
        ...prose,
        ...listing,
        heading("Advice", 1),
        ...prose,
      ),
      page(...prose, label("Skylake"), caption("Figure 1."), label("Graviton"), caption("Figure 2.")),
    ]),
  );
  const stopsOf = (...questions: readonly AgendaQuestion[]) => orderOf(questions, { paper: article, noun: "article" });
  const spotOf = (text: string, passage?: string) =>
    stopsOf(asked("Ana", text, passage)).find(({ id }) => id === "Ana")?.spot;

  it.each([
    ['He says "Almost any processor has some type of locking" - does RISC-V?', /^Almost any .* locking/],
    ["Is there always “some type of locking instruction?”", /^some type of locking3 instruction$/],
    ["Why “instruction, as we know. It is slow”?", /^instruction, .* slow$/],
    ["Is it “a wholly different kind of lock”?", /^none$/],
    ["Must “the replicas agree on each entry”?", /^none$/],
  ])("shows the passage that %j quotes, if there is just one", (text, shown) =>
    expect(spotOf(text)?.text ?? "none").toMatch(shown),
  );

  it.each([
    ["Is it safe?", "§ Atomics"],
    ["Is it safe? (§ Sleeping)", "§ Sleeping"],
  ])("shows repeated code for %j in %s", (text, where) =>
    expect(spotOf(text, "```\nticket = next.add(1, relaxed);\n```")?.where).toBe(where),
  );

  it("lights the whole listing around a match", () => {
    const [match] = findText(article.passages, "next.add");
    const { box, focus } = spanSpot(article, match!)!;
    const { lines } = article.passages.paper;
    const linesIn = ({ top, bottom }: PdfBox) =>
      lines.filter((line) => line.page === 1 && line.top - 5 < top && line.top - 5 > bottom).map(({ text }) => text);
    expect(linesIn(box!)).toEqual(listing.map(({ text }) => text));
    expect(linesIn(focus!)).toEqual(["ticket = next.add(1,"]);
  });

  it("shows nothing from under another heading at a section's stop", () =>
    expect(stopsOf().find(({ label }) => label === "Atomics")?.spot?.where).toBe("§ Atomics"));

  it("shows each section's picture or code", () => {
    const spotAt = (name: string) => stopsOf().find(({ label }) => label === name)?.spot;
    expect(spotAt("Atomics")?.text).toBe(listing.map(({ text }) => text).join(" "));
    expect(spotAt("Advice")?.figure?.name).toBe("Figure 1");
  });

  it("shows one picture for a figure, with the label above it", () => {
    const figures = ["Figure 1", "Figure 2"].map((name) => placeSpot(article, name)?.figure);
    expect(figures.map((figure) => figure?.content.map(({ text }) => text))).toEqual([["Skylake"], ["Graviton"]]);
  });
});

describe("the bottom line", () => {
  it.each([
    ["fig 3", { kind: "jump", place: "Figure 3" }],
    ["Table IV", { kind: "jump", place: "Table IV" }],
    ["§4.2", { kind: "jump", place: "§4.2" }],
    ["p 7", { kind: "jump", place: "p. 7" }],
    ["/lease", { kind: "find", query: "lease" }],
    ["@Mei Why not?", { kind: "question", text: "Why not?", by: "Mei" }],
    ["mei lin: why not?", { kind: "question", text: "why not?", by: "Mei Lin" }],
    ["Mei: why not?", { kind: "question", text: "why not?", by: "Mei Lin" }],
    ["@Dana Lee: why not?", { kind: "question", text: "why not?", by: "Dana Lee" }],
    ["Dana Lee asks: why not?", { kind: "question", text: "why not?", by: "Dana Lee" }],
    ["Vector Clocks: why not?", { kind: "question", by: "" }],
    ["Problem: why not?", { kind: "question", text: "Problem: why not?", by: "" }],
    ["Open: is a majority enough?", { kind: "minutes" }],
    ["Still open: why?", { kind: "minutes" }],
    ["To do: ask Mei why not?", { kind: "minutes" }],
    ["Action: who reruns it?", { kind: "minutes" }],
    ["Open leases: why not?", { kind: "question" }],
    ["Mei: agreed", { kind: "minutes", text: "Mei: agreed" }],
    ["fig 3 is unfair", { kind: "minutes" }],
    ["4 2 1", { kind: "minutes" }],
  ])("reads %j", (text, expected) => expect(parseLine(text, false, ["Mei Lin"])).toMatchObject(expected));

  it.each([
    ["Why, in section 5.2?", "§5.2"],
    ["Is it over in 4.4 seconds?", undefined],
    ["What if p2 crashes?", undefined],
    ["Is the table I saw stable 3 times?", undefined],
    ["Is it like Figure 3 of [12]?", undefined],
  ])("finds the place in %j", (text, place) => expect(placeNamedIn(text)).toBe(place));

  it.each([
    ["To do: redraw it\n", "Figure 7", "To do: redraw it (Figure 7)"],
    ["fig 7 is unfair", "Figure 7", "fig 7 is unfair"],
    ["Unfair", "“Figure 7”, 1 of 2", "Unfair"],
  ])("files %j during a detour to %s as %j", (text, label, filed) => expect(citingDetour(text, { label })).toBe(filed));

  it("splits off the last minute with its private parts", () =>
    expect(splitLastMinute("- one\n- two #private\n  - three\n")).toEqual({
      rest: "- one",
      last: "- two #private\n  - three",
    }));

  it("adds to earlier minutes without changing them", () =>
    expect(withMinute("Earlier\n", "one\n\n- two")).toBe("Earlier\n- one\n- two"));
});

describe("a session's agenda", () => {
  const front = (number: number, more = "") =>
    `---\nid: s${number}\nnumber: ${number}\ntitle: Paper ${number}\nmeeting: 2031-01-0${number}\n${more}---\n`;
  const source = `${front(1, "groups: [{ id: members, title: Members }, { id: own, title: Own }]\n")}
::: point s1.own.1
What can go wrong?

It votes *twice* ([more](https://example.org)).[^a]

Details.

*And in your system?*

[Try it: two leaders](lab:raft/disk-lost#two-leaders)

[^a]: A source.
:::

::: point s1.members.1 by="Mei"
Why?

> At most 2\\*f fail.
:::

## Minutes

<!-- point: paper.p.figure-1 -->
### Figure 1: A 2\\*f

- Unfair
- To do: Noor: measure it
`;
  const files = [source, front(2, "presenter: Noor\n")].map((text, at) => ({
    fileName: `${at + 1}-s.md`,
    source: text,
  }));
  const { season } = readSeason(undefined, "club", files, knownLabs);
  const agenda = agendaOf(publicSeason(season), publicSession(season.sessions[0]!), knownLabs, true);

  it("carries each answer, follow-up and quotation, without links", () => {
    expect(agenda.questions).toMatchObject([
      { answerHtml: "<p>It votes <em>twice</em> (more).</p>", followUpHtml: "And in your system?" },
      { passage: "At most 2*f fail." },
    ]);
  });

  it.each([
    ["[Try it](lab:raft/retry)", "retry"],
    ["See [this](lab:raft/retry).", "retry"],
    ["See [this](lab:raft/split-vote).\n\n[Try it: a retry](lab:raft/retry)", "retry"],
    ["See [this](lab:raft/retry).\n\n[Try it on a related case: a tie](lab:raft/split-vote)", "split-vote"],
  ])("gives a question with %j the run %s", (links, scenario) => {
    const file = { fileName: "1-s.md", source: source.replace(/^\[Try it.*/m, links) };
    const { season: club } = readSeason(undefined, "club", [file], knownLabs);
    expect(
      agendaOf(publicSeason(club), publicSession(club.sessions[0]!), knownLabs, true).questions[0]?.run?.target
        .scenario,
    ).toBe(scenario);
  });

  it("tells an author that a link's words no longer keep its run off the screen", () => {
    const messagesFor = (link: string): readonly string[] => {
      const file = { fileName: "1-s.md", source: source.replace(/^\[Try it.*/m, link) };
      return readSeason(undefined, "club", [file], knownLabs).sessions[0]!.problems.map(({ message }) => message);
    };
    const advice = expect.stringContaining('put "wait" in its title');
    expect(messagesFor("[Try it on a related case](lab:raft/retry)")).toContainEqual(advice);
    expect(messagesFor('[Try it on a related case](lab:raft/retry "wait")')).not.toContainEqual(advice);
  });

  it.each([
    ["- Open: nobody knew", ["Why? (Mei)", "What can go wrong?"]],
    ["- Nobody knew; still open", ["Why? (Mei)", "What can go wrong?"]],
    ["- The lock is kept while the session is still open.", []],
    ["- Opened a ticket", []],
  ])("after the minutes %j, leaves %j open", (text, open) => {
    const stops = orderOf([asked("Mei", "Why?"), fromGuide]).filter(
      ({ question, kind }) => question ?? kind === "recap",
    );
    expect(recapOf(stops, [], () => ({ text, answered: false })).open.map(withAsker)).toEqual(open);
  });

  it("carries over what was marked open and what was never shown, but not what was only talked about", () => {
    const stops = orderOf(["Answered", "Talked", "Tasked", "Unseen"].map((name) => asked(name, `${name}?`)));
    const typed: Record<string, string> = {
      Answered: "- By a no-op\n- Open: is the no-op required",
      Tasked: "- To do: look it up",
      "meeting.general": "- Open: the next paper",
    };
    const recap = recapOf(stops, [], (id) =>
      asDiscussed({ text: typed[id] ?? "", answered: false }, ["Answered", "Talked", "Tasked"].includes(id)),
    );
    expect(carriedOver(recap).map(withAsker)).toEqual([
      "is the no-op required (on “Answered?”)",
      "the next paper",
      "Unseen? (Unseen)",
    ]);
    expect(recapMessage(agenda, recap, () => undefined)).toContain(
      "Talked asks: Talked?\n• Discussed, without minutes",
    );
    expect(recap.actions).toEqual(["look it up"]);
    expect(recap.concluded.find(({ id }) => id === "Tasked")?.lines).toEqual(["Discussed, with a task to do"]);
  });

  it("resumes an interrupted stop after the questions from the floor, and then passes over them", () => {
    const stops = orderOf([fromGuide, asked("Gus", "And etcd?")], {
      askedAt: { [questionKey("And etcd?")]: "guide.1" },
    });
    const at = stops.findIndex(({ id }) => id === "guide.1");
    const interruption = { stop: "guide.1", position: { step: 0, closeUp: 1 }, questions: ["Gus"] };
    expect(stopAfter(stops, at, undefined)?.stop.id).toBe("Gus");
    expect(stopAfter(stops, at + 1, interruption)).toEqual({ stop: stops[at], position: interruption.position });
    expect(stopAfter(stops, at, interruption)).toEqual({ stop: stops[at + 2] });
  });

  it("offers the guide's run for the section that a member asks about", () => {
    const { season: classics } = shippedSeason("classics");
    const raft = publicSession(classics.sessions.find(({ id }) => id === "raft")!);
    const { guide } = agendaOf(publicSeason(classics), raft, knownLabs, true).papers[0]!;
    const stop = orderOf([asked("Eli", "I got lost in section 6")], { guide }).find(({ id }) => id === "Eli");
    expect(stop?.run?.target).toMatchObject({ lab: "raft-figures", scenario: "joint" });
  });

  it("dates the recap of a season that is over today, and announces no meeting that has passed", () => {
    const recapAfter = (days: number): string => {
      const held = agendaAt({ ...agenda, group: "Club" }, Date.parse(agenda.meeting!) + days * 86_400_000);
      return recapMessage(
        held,
        recapOf([], [], () => noMinutes),
        () => undefined,
      );
    };
    expect(recapAfter(1)).toMatch(/^Recap: Paper 1 \(Club, 1 January\).*Next, on /s);
    expect(recapAfter(365 + 40)).toMatch(/^Recap: Paper 1 \(Club, [^)]*February[^)]*\)\n\nEnd of the recap\.$/);
  });

  it("ends in a recap of the minutes, even if the PDF is not open", () => {
    const stops = orderOf(agenda.questions, { paper: undefined });
    const recap = recapOf(stops, agenda.minuted, (id) => agenda.minutes[id] ?? noMinutes);
    expect(recapMessage({ ...agenda, group: "Club" }, recap, (id) => `/${id}`).split("\n\n")).toEqual([
      "Recap: Paper 1 (Club, 1 January)",
      "Figure 1: A 2*f\n• Unfair",
      "To do\n• Noor: measure it",
      "Still open\n• Mei asks: Why?\nAbout: “At most 2*f fail.”",
      "End of the recap. The session's page is /s1",
      expect.stringMatching(/^Next, on Thursday,? 2 January: Paper 2, led by Noor\nRead it and ask a question: \/s2$/),
    ]);
    expect(recapMessage({ ...agenda, publishesMinutes: true }, recap, (id) => id)).toContain("minutes will be at s1");
  });
});
