// Pasted messages become questions with the right authors and sessions.
import { describe, expect, it } from "vitest";
import { questionMessage } from "#reading/chat/message-format";
import { parsePastedMessages } from "#reading/chat/pasted-messages";
import { placeNamedIn } from "#reading/meeting/typed-line";
import { publicQuestion } from "#reading/publishing/public-question";
import { additionsOf, type Paste, reviewMessages } from "#programs/webview/meeting/paste/review";
import type { AgendaSession } from "#programs/wire/meeting";

const url = "https://example.org/idsrg/sessions/summer-2021/s4.html";
const page = "summer-2021/s4";
const questionsIn = (text: string) => parsePastedMessages(text, ["Ife"]).filter((each) => each.kind === "question");
const summary = (text: string) => questionsIn(text).map((each) => [each.text, each.by, each.page]);

it("shows where the lines of quoted code end, and reads them back as code", () => {
  const passage = "```\nif done {\n  return // again\n}\n```";
  const message = questionMessage(publicQuestion({ text: "Why?", by: "Mei", passage }), url);
  expect(message).toContain("“if done { ↵ return // again ↵ }”");
  expect(questionsIn(message)).toMatchObject([{ passage: "```\nif done {\nreturn // again\n}\n```" }]);
});

it.each([
  ["Is it safe?\n```\nx = a ? b : c;\n```", "Is it safe?", "```\nx = a ? b : c;\n```"],
  ["```yaml\n- one\n\n- two\n```\nWhy two?", "Why two?", "```\n- one\n\n- two\n```"],
  ["Is it safe? ```lock\nunlock```", "Is it safe?", "```\nlock\nunlock\n```"],
  ["Why does ```lock()``` wait?", "Why does `lock()` wait?", undefined],
  ["Why this\n```\na()\n```\nand not\n```\nb()\n```", "Why this and not `b()`", "```\na()\n```"],
  ["> It waits.\nWhy?\n```\na()\n```", "Why? `a()`", "It waits."],
  ["Who?\n```\nto(tom@example.org)\n```", "Who?", "```\nto\n```"],
  ["```\na()\n```", "`a()`", undefined],
  ["Why ``` here?", "Why ``` here?", undefined],
])("keeps the code in the chat's message %j as code", (message, text, passage) => {
  const found = questionsIn(`Tom Becker  12:03 PM\n${message}`);
  expect(found.map((each) => [each.by, each.text, each.passage])).toEqual([["Tom Becker", text, passage]]);
});

describe("parsePastedMessages", () => {
  it.each([
    [
      "the form's message",
      questionMessage(publicQuestion({ text: "Why\nwait?", by: "Mei" }), url),
      [["Why wait?", "Mei", page]],
    ],
    [
      "a name as typed",
      questionMessage(publicQuestion({ text: "Why?", by: 'A "Q" <b>B</b>' }), url),
      [["Why?", 'A "Q" <b>B</b>', page]],
    ],
    ["a message without a name", questionMessage(publicQuestion({ text: "Why?", by: "" }), url), [["Why?", "", page]]],
    ["a message that a chat put on one line", `Why — really? — Mei, ${url}`, [["Why — really?", "Mei", page]]],
    ["a wrapped signature with CRLF", `Why?\r\n— Mei,\r\n<${url}>\r\n`, [["Why?", "Mei", page]]],
    ["a quoted message", `> Why?\n> — Mei, ${url}`, [["Why?", "Mei", page]]],
    [
      "a link from the editor",
      "Why?\n— Mei, vscode://idsrg.reading-group/session?id=s4&season=summer-2021",
      [["Why?", "Mei", page]],
    ],
    [
      "an email",
      `From: "Mei Li" <mei@example.org>\nSubject: Question\n\nHi all,\n\nWhy? Mail mei@example.org\n\n${url}\n\nThanks,\nMei`,
      [["Why? Mail", "Mei Li", page]],
    ],
    ["a metric that is no address", "Why report only mAP@0.5?", [["Why report only mAP@0.5?", "", undefined]]],
    ["an email from a bare address", "From: mei@example.org\n\nWhy?", [["Why?", "", undefined]]],
    [
      "a question with context",
      `I read §4.\n\nWhy?\n\nIt seems slow.\n— Mei, ${url}`,
      [["I read §4. Why? It seems slow.", "Mei", page]],
    ],
    [
      "an unsigned question before a signed one",
      `How?\n\nWhy?\n— Mei, ${url}`,
      [
        ["How?", "", undefined],
        ["Why?", "Mei", page],
      ],
    ],
    [
      "chat lines",
      "[21:04] Ife: How?\n26/12/2026, 21:05 - Jonas: Why: cost?",
      [
        ["How?", "Ife", undefined],
        ["Why: cost?", "Jonas", undefined],
      ],
    ],
    [
      "chat headers",
      "Ife  9:04 PM\nHow?\nJonas — Today at 21:05\nWhy?",
      [
        ["How?", "Ife", undefined],
        ["Why?", "Jonas", undefined],
      ],
    ],
    [
      "a list, in which only a known or marked name is one",
      "- Ife: How?\n- Raft: why?\n- @Dana Lee: When?",
      [
        ["How?", "Ife", undefined],
        ["Raft: why?", "", undefined],
        ["When?", "Dana Lee", undefined],
      ],
    ],
  ])("reads %s", (_, text, expected) => expect(summary(text)).toEqual(expected));

  it("splits bare questions at the end of each line", () => {
    expect(summary("Why?\nHow?\nWhen\nexactly?").map(([text]) => text)).toEqual(["Why?", "How?", "When exactly?"]);
  });

  it("keeps the passage that a question quotes", () => {
    expect(questionsIn(`Mei\n  9:40 AM\n> commit\n> wait\n\nWhy?\n— Mei, ${url}`)).toMatchObject([
      { text: "Why?", passage: "commit wait" },
    ]);
  });
});

describe("reviewMessages", () => {
  const session = (name: string, more: Partial<AgendaSession> = {}): AgendaSession => ({
    uri: name,
    names: [name],
    guides: [],
    season: "",
    number: 1,
    title: "",
    isNext: false,
    isOver: false,
    links: [],
    chapters: [],
    questions: [],
    hasMinutes: false,
    members: [],
    ...more,
  });
  const sessions = [
    session("autumn/s4", { isNext: true, guides: ["classics/raft"] }),
    session(page, { questions: ["Old?"] }),
  ];
  const rowsOf = (text: string, changes: Paste["changes"] = {}) =>
    reviewMessages(parsePastedMessages(text), sessions, changes);
  const review = (text: string, changes?: Paste["changes"]) =>
    rowsOf(text, changes).map((row) => [row.session?.uri, row.isTicked]);

  it("files a question by its season and session, or by the guide that a session reads", () => {
    expect(review(`A?\n— Mei, ${url}\nB?\n— Ife, https://example.org/guides/classics/raft.html#x`)).toEqual([
      [page, true],
      ["autumn/s4", true],
    ]);
  });

  it("skips what is on the agenda or earlier in the batch", () => {
    expect(
      review(
        ["old", "New?", "new ?"]
          .map((text) => questionMessage(publicQuestion({ text: text, by: "Mei" }), url))
          .join("\n"),
      ),
    ).toEqual([
      [page, false],
      [page, true],
      [page, false],
    ]);
  });

  it.each(["+44 20 7946 0958", "(212) 555-0142", "0171/3920045"])("holds back a message with %s", (number) => {
    const rows = rowsOf(questionMessage(publicQuestion({ text: `I am ill. Call ${number}.\n\nWhy?`, by: "Mei" }), url));
    expect(rows.map((row) => [row.doubt, row.isTicked])).toEqual([[expect.stringContaining(number), false]]);
  });

  it.each(["2027-01-19", "1998-2001", "10 000 000", "99.99999", "arXiv:1608.06696", "10.1145/279227.279229"])(
    "does not take %s for a telephone number",
    (number) =>
      expect(review(questionMessage(publicQuestion({ text: `Why ${number}?`, by: "Mei" }), url))).toEqual([
        [page, true],
      ]),
  );

  it("sends a question without a link to the next meeting, whatever the others link to", () =>
    expect(review(`A?\n— Mei, ${url}\nWhy?`)).toEqual([
      [page, true],
      ["autumn/s4", true],
    ]));

  it("moves one row, even one that links to a meeting", () => {
    const changes = { "1 a": { session: "autumn/s4" }, "1 b": { session: page }, "1 how": { session: page } };
    expect(review(`A?\n— Mei, ${url}\nB?\n— Mei, ${url.replace("s4", "s9")}\nWhy?\nHow?`, changes)).toEqual([
      ["autumn/s4", true],
      [page, true],
      ["autumn/s4", true],
      [page, true],
    ]);
  });

  const book = "https://example.org/book.pdf";
  const weeks = [
    session("past", { isOver: true, links: [book], chapters: [{ first: "11", last: "11" }] }),
    session("next", { isNext: true, links: [book], chapters: [{ first: "12", last: "12" }] }),
    session("graphs", { links: [book], chapters: [{ first: "13", last: "14" }] }),
    session("blog", { links: ["https://example.org/blog/stream.html", "https://arxiv.org/abs/1608.06696"] }),
  ];
  it.each([
    ["For next week's chapter 13: when would you use it?", "graphs"],
    ["Is ch. 14 right?", "graphs"],
    [`In ${book}, Chapter 13, why?`, "graphs"],
    [`In ${book}, why?`, "next"],
    ["Is this the heap of chapter 11?", "next"],
    ["Does chapter 13 replace chapter 12?", "next"],
    ["Is chapter 130 a typo?", "next"],
    ["about https://example.org/blog/stream.html - is it free?", "blog"],
    ["Is it free (http://www.example.org/blog/stream.html?utm_source=chat#sharding)?", "blog"],
    ["Is <https://arxiv.org/pdf/1608.06696|this> like chapter 13?", "blog"],
    ["Is https://example.org/blog/stream.html.old or https://example.org/ch13 better?", "next"],
  ])("files “%s” by the reading that it names", (text, uri) =>
    expect(reviewMessages(parsePastedMessages(text), weeks, {}).map((row) => row.session?.uri)).toEqual([uri]),
  );

  const numbered = ["past", "next", "graphs", "blog"].map((uri, at) =>
    session(uri, { number: at + 1, isOver: at === 0, isNext: at === 1, chapters: weeks[at]!.chapters }),
  );
  it.each([
    ["For session 4: is it free?", "blog"],
    ["A question for meeting #4: is this like chapter 13?", "blog"],
    ["For session 1: is it free?", "next"],
    ["Why does the lease for session 4 expire?", "next"],
  ])("files “%s” by the number of its meeting", (text, uri) =>
    expect(reviewMessages(parsePastedMessages(text), numbered, {}).map((row) => row.session?.uri)).toEqual([uri]),
  );

  it("sends a question to the first meeting that is not over, in a season without dates", () => {
    const undated = [session("held", { isOver: true }), session("coming"), session("last")];
    expect(reviewMessages(parsePastedMessages("Why?"), undated, {})[0]?.session?.uri).toBe("coming");
  });

  it.each([
    ["can we move to room 4?", false],
    ["Could we get a bigger room?", false],
    ["Is there room for a second leader?", true],
  ])("tells arrangements from questions: %s", (text, isTicked) => expect(review(text)[0]?.[1]).toBe(isTicked));

  it("adds only the questions of a chat that has each name and time on a line of its own", () => {
    const chat = [
      "Member A\n  10:02 AM\nWhy wait?\n:+1:\n3\n",
      "Member B\n  10:05 AM\nI'll be late\n  10:06 AM\nDo we run pre-vote?\n\n2 replies\nView thread\n",
      "Member C\n  11:15 AM\njoined #paper-club.",
      "Member D\n  11:40 AM\nTwo things:\n1. What about reads?\n2. Who uses it?",
      "Member E\n  11:50 AM\nWhich is safe?\n1. Two votes\n2. Three votes",
    ];
    expect(additionsOf(rowsOf(chat.join("\n"))).questions.map(({ by, text }) => `${by}: ${text}`)).toEqual([
      "Member A: Why wait?",
      "Member B: Do we run pre-vote?",
      "Member D: What about reads?",
      "Member D: Who uses it?",
      "Member E: Which is safe? Two votes Three votes",
    ]);
  });

  it("gives each message of a week's chat one line, and ticks those about the paper", () => {
    const chat = [
      "Member F\n  10:15 AM\nis anyone ordering lunch?\n10:16\nI didn't get the refill thing in 4.4, would love to go over it\n",
      "Member G\n:palm_tree:  10:31 AM\nCan't make it today, sorry\n",
      `Member H\n  11:02 AM\nWhy clocks?\n— Member H, ${url.replace("s4", "s9")}\n11:04\nAnd Redis?\nOr Postgres? (edited) `,
    ];
    const rows = rowsOf(chat.join("\n"));
    expect(
      rows.map(({ message, isTicked }) => message.kind === "question" && [message.by, message.text, isTicked]),
    ).toEqual([
      ["Member F", "is anyone ordering lunch?", false],
      ["Member F", "I didn't get the refill thing in 4.4, would love to go over it", true],
      ["Member G", "Can't make it today, sorry", false],
      ["Member H", "Why clocks?", false],
      ["Member H", "And Redis? Or Postgres?", true],
    ]);
    expect(placeNamedIn(additionsOf(rows).questions[0]!.text)).toBe("§4.4");
  });

  it("makes a question of each line that stands alone, and ticks neither replies nor scheduling", () => {
    const chat = [
      "Member A\n  9:14 AM\nWhy wait?\nIs it for the lease?\n",
      "Second B\n  9:20 AM\nTwo from me:\nHow is the timeout chosen?\nWhat if it is too short? (edited) \n",
      "Third C\n  9:31 AM\ncan we push to 12:30? I have an interview\n9:32\nWho votes?\nWhen does a term start?\n",
      "Fourth D\n  9:35 AM\n@Member A because S5 can still win in Figure 8, does that make sense?\n",
      "Fifth E\n  9:40 AM\n@Presenter can a leader skip an index?",
    ];
    expect(additionsOf(rowsOf(chat.join("\n"))).questions.map(({ text }) => text)).toEqual([
      "Why wait? Is it for the lease?",
      "How is the timeout chosen?",
      "What if it is too short?",
      "Who votes?",
      "When does a term start?",
      "@Presenter can a leader skip an index?",
    ]);
  });

  it("ticks neither last week's questions nor a reminder, and keeps a presenter's aside out of the recap", () => {
    const chat = [
      "Ana\n  9:01 AM\nWhy five?\n9:02\nRecap: Time\nAna asks: Why five?\n• Cheap\n9:03\nBob is ill",
      `9:04\nEnd of the recap. ${url}\n9:05\nToday at two: ${url}\n9:06\nNext, on page 5, why a lease?`,
    ];
    const { questions, recaps } = additionsOf(rowsOf(chat.join("\n")));
    expect(questions.map(({ text }) => text)).toEqual(["Next, on page 5, why a lease?"]);
    expect(recaps).toEqual([{ session: page, topics: [{ text: "Why five?", by: "Ana", lines: ["Cheap"] }] }]);
  });

  it("checks a question as it was edited or ticked", () => {
    const changes = {
      "1 why": { text: "Old?", isTicked: true, session: page },
      "1 how": { isTicked: false },
      "1 leases": { isTicked: true },
    };
    const rows = rowsOf("Why?\nHow?\nWho? #private\n— Ada\nLeases", changes);
    expect(additionsOf(rows).questions.map(({ text }) => text)).toEqual(["Leases"]);
  });

  it.each([
    ["whole", `End of the recap. The minutes will be at ${url}`, [[page, true]]],
    ["cut short", "", [["autumn/s4", false]]],
  ])("ticks a recap only if it is whole: %s", (_, end, expected) =>
    expect(review(`Recap: Time\n\nMei asks: Why?\n• Because\n\n${end}`)).toEqual(expected),
  );
});
