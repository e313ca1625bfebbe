// A model's reply on its way to the screen and the notes file.
import * as fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import { claimsIn } from "#reading/ask/claims";
import { findEvidence } from "#reading/ask/evidence";
import { isOwnPicture, pictureMenu, pictureOf, withOfferedPicture } from "#reading/ask/pictures";
import { readReply, type Reply } from "#reading/ask/reply";
import { readSavedReply, replyMarkdown } from "#reading/ask/saved-reply";
import { tagsOf } from "#reading/markdown/notes-tags";
import { sharedQuestions } from "#reading/meeting/shared-questions";
import { turnsIn, withAnswer, withFollowUp, withoutAnswers } from "#reading/model/asked-question";
import type { Note } from "#reading/model/note";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { hasPrivateMarks } from "#reading/publishing/privacy";
import { renderNote } from "#reading/render/note-markdown";
import { type IndexedSession, noteDocument } from "#reading/search/documents";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { textOf } from "#test/support/papers/read-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";

let passages: PassageFinder;
beforeAll(async () => {
  const text =
    "A renewal takes 1.6 ms when the ferry is on time. Nobody hurries. It is unsafe to swim there. Each neighbor waits for a randomized interval before it retries. A keeper does not lend the key twice.";
  const extra = { kind: "text", text } as const;
  passages = new PassageFinder(await textOf(Buffer.from(makePdf(setPaper([...island, extra], journal)))));
});

const cite = (words: string) => {
  const found = findEvidence(words, passages, 0);
  return found && { page: String(found.page), words: found.words };
};
const read = (reply: string, isFinished = true): Reply => readReply(reply, isFinished, (words) => !!cite(words));
const saved = (reply: string, body = "Why?"): string =>
  withAnswer(body, { model: "Oracle", text: replyMarkdown(read(reply), cite) });
const reopened = (body: string): Reply => readSavedReply(turnsIn(body)[0].answer?.text ?? "");
const wordsOf = ({ blocks }: Reply): string[] =>
  blocks.map(({ inlines }) => inlines.map(({ kind, text }) => (kind === "evidence" ? "" : text)).join(""));
const linked = (reply: string): string[] =>
  readReply(reply, true, () => true)
    .blocks.flatMap(({ inlines }) => claimsIn(inlines))
    .filter(({ evidence }) => evidence.length > 0)
    .map(({ inlines }) => inlines.map(({ text }) => text).join(""));

describe("evidence", () => {
  it("leads to the whole sentence, in the paper's own spelling", () => {
    expect(findEvidence("RENEWAL takes 1.6 ms", passages, 0)).toMatchObject({
      words: "renewal takes 1.6 ms",
      sentence: "A renewal takes 1.6 ms when the ferry is on time.",
    });
  });

  it.each([
    "Each neighbour waits for a randomised interval",
    "Each neighbor waits … randomized interval",
    "“Each neighbor waits for a randomized interval” (p. 5)",
    "Each neighbor waits for a interval",
    "Each neighbour waits for randomised interval",
  ])("has the paper's words for “%s”", (words) =>
    expect(findEvidence(words, passages, 0)).toMatchObject({
      words: "Each neighbor waits for a randomized interval",
      sentence: "Each neighbor waits for a randomized interval before it retries.",
    }),
  );

  it.each([
    "renewal takes 16 ms",
    "renewal never takes 1.6 ms",
    "takes renewal 1.6 ms",
    "safe to swim",
    "A keeper does lend the key twice",
    "A keeper … lend the key twice",
    "It is … safe to swim there",
    "A renewal takes ms when the ferry",
    "renewal takes 1.7 ms … on time",
    "waits for interval before retries",
    "the ferry",
    "",
  ])("is not found for “%s”", (words) => expect(findEvidence(words, passages, 0)).toBeUndefined());

  it.each([
    ["It waits. The lease is short {{leases are short}}, so it is safe.", ["The lease is short"]],
    ["It waits. The *lease* is short. {{leases are short}} So it is safe.", ["The lease is short."]],
    [
      "One holds {{only one holds}}, and `two` does not {{two never hold}} {{g h i}}.",
      ["One holds", "and two does not"],
    ],
    ["It is safe, since a lease is short {{leases are short}}.", ["a lease is short"]],
    ["No: it waits because a *lease* is short {{leases are short}}.", ["a lease is short"]],
    ["它很快。它很安全！租约很短{{租约很短，很安全}}。", ["租约很短"]],
    ["速いです。短いです。{{短いです、とても}}安全です。", ["短いです。"]],
    ["यह तेज़ है। यह छोटा है {{यह छोटा है}}।", ["यह छोटा है"]],
    ["It is free {{a lease costs nothing}}.", ["It is free (“a lease costs nothing”)"]],
    ["A majority survives whenever {{n > 2f}}, so it is safe.", ["A majority survives whenever (“n > 2f”)"]],
    ["It is drawn from {{a range of values}}.", ["It is drawn from “a range of values”"]],
    ["It keeps leases, locks, and logs {{it keeps logs}}.", ["It keeps leases, locks, and logs"]],
    ["It waits. It says “a lease is short” there.", ["It says a lease is short"]],
    ["It waits. It says “a *lease* is `short`” there.", ["It says a lease is short"]],
    ["It waits. It says “a lease is short {{leases are short}}” there.", ["It says a lease is short"]],
    ["It says:\n> A lease is always short", ["A lease is always short"]],
    ["It waits. It says 'a lease is short' there.", ["It says a lease is short"]],
  ])("covers only its own clause in: %s", (reply, clauses) => expect(linked(reply)).toEqual(clauses));

  const votes = "{{it receives votes from a majority of the servers}}";

  it.each([
    [`Terms only grow. ⟦Nobody takes office without over half the ballots.⟧ ${votes}`],
    [`Les mandats ne font que croître. ⟦Il faut plus de la moitié des voix pour diriger.⟧ ${votes}`],
    [`⟦Il faut plus de la moitié des voix⟧ ${votes} et les mandats croissent.`],
    ["⟦Без большинства голосов лидером не стать⟧ {{votes from a majority of the servers}}."],
    ["任期只增不减。⟦必须得到过半数的选票⟧{{votes from a majority of the servers}}。"],
    ["⟦None⟧ {{The protocol does not require any use of disk}}"],
    ["⟦It needs only f acknowledgements⟧ {{The primary waits for f PREPAREOK messages from different backups}}."],
    ["⟦It rejects an entry that it has never heard of⟧ {{If the follower does not find an entry in its log}}."],
    ["⟦A write commits that the new one never hears of⟧ {{the old primary might commit an operation}}."],
  ])("that the paper has is only a link from the marked claim in: %s", (marked) => {
    const reply = marked.replaceAll(/[⟦⟧]/g, "");
    expect(wordsOf(readReply(reply, true, () => true))).toEqual([reply.replace(/ ?\{\{.*\}\}/, "")]);
    expect(linked(reply)).toEqual([/⟦(.*)⟧/.exec(marked)?.[1]]);
  });

  it.each([
    ["It waits. {{A keeper does not lend the key twice}}. So it is safe.", "It waits. So it is safe."],
    ["The rule is {{A keeper does not lend the key twice}}.", "The rule is “A keeper does not lend the key twice”."],
    ["Each one {{waits for a randomized interval}}.", "Each one (“waits for a randomized interval”)."],
    [
      "Ein Nachbar wartet während einer {{randomized interval before it retries}}.",
      "Ein Nachbar wartet während einer (“randomized interval before it retries”).",
    ],
    [
      "A keeper lends once {{a keeper never lends, except on Sundays}}.",
      "A keeper lends once (a keeper never lends, except on Sundays).",
    ],
    ["It was never heard of {{the key is lost at sea}}.", "It was never heard of (the key is lost at sea)."],
  ])("is set apart if the sentence may need it, and is never dropped if the paper lacks it: %s", (reply, shown) => {
    expect([read(reply), reopened(saved(reply))].flatMap(wordsOf)).toEqual([shown, shown]);
  });

  it.each(["The paper warns that", "The authors also explain", "Thus", "Der Artikel warnt, dass", "Il est dit que"])(
    "stays in view if it is the clause that “%s” introduces",
    (opening) => {
      const reply = readReply(`${opening} {{the old primary might commit an operation}}.`, true, () => true);
      expect(wordsOf(reply)).toEqual([`${opening} (“the old primary might commit an operation”).`]);
    },
  );

  it("is shown if there is no paper to link to", () => {
    const markdown = replyMarkdown(readReply("It is quick {{A renewal takes 1.6 ms}}.", true), undefined);
    expect(markdown).toBe("It is quick (A renewal takes 1.6 ms).");
  });
});

describe("a reply that is still arriving", () => {
  const reply =
    "Not in the paper.\nA lease expires {{a lease that has run out}}.\n\nBeyond the paper: Chubby.\nPicture: none";

  it("never shows a quotation or a label, and never takes back a word", () => {
    const whole = wordsOf(read(reply)).join("\n");
    expect(whole).toBe("A lease expires.\nChubby.");
    for (let length = 0; length <= reply.length; length++) {
      const shown = wordsOf(read(reply.slice(0, length), false)).join("\n");
      expect(whole.startsWith(shown), shown).toBe(true);
    }
  });

  it("holds an open quotation back only until it is finished", () => {
    const cut = "A lease expires {{a lease that";
    expect([false, true].flatMap((isFinished) => wordsOf(readReply(cut, isFinished)))).toEqual([
      "A lease expires",
      "A lease expires a lease that",
    ]);
  });
});

describe("a saved answer", () => {
  const reply = `Not in the paper.
A *lease* takes \`1.6 ms\` {{renewal takes 1.6 ms}}, and is free {{a lease is always free}}.
1. Ask.
2. Wait.
Beyond the paper: Chubby has leases.
Picture: Figure-1`;

  it("is labelled Markdown that quotes only the paper's own words", () => {
    const { page } = cite("renewal takes 1.6 ms") ?? {};
    expect(withFollowUp(saved(reply), "For how long?")).toBe(`Why?

> **Answer by Oracle (a language model)**
>
> **Not in the paper.**
>
> A *lease* takes \`1.6 ms\` (p. ${page}: “renewal takes 1.6 ms”), and is free (a lease is always free) (_not found in the paper_).
>
> 1. Ask.
>
> 2. Wait.
>
> **Beyond the paper:** Chubby has leases.
>
> **Picture:** Figure-1

**Follow-up:** For how long?`);
  });

  it("reopens as it was shown", () => {
    expect(reopened(saved(reply))).toEqual(
      JSON.parse(JSON.stringify(read(reply)).replace('"a lease is always free"', '""')),
    );
  });

  it("keeps its evidence on a page that a journal numbers “8:12”", () => {
    const answer = read("It is quick {{renewal takes 1.6 ms}}.");
    expect(readSavedReply(replyMarkdown(answer, (words) => ({ page: "8:12", words })))).toEqual(answer);
  });

  it("opens whole if 0.13.0 saved it", () => {
    const stored =
      "With N=\u20603, \\$5 and `log[\u2060i]` (p. 8:\u206012: “a \\[\u2060b\\] (“c”\u2060) d”), #\u2060tag (\u2060p. 1: “x”\u2060) a\\\\(b\\\\) (_not found in the paper_).\n\n1. \\- Ask.\n\n**Beyond the paper:** One.\n\n**Beyond the paper:** Two.\n\n**Picture:** rule-a\\_b";
    const { blocks, picture } = readSavedReply(stored);
    expect([
      picture,
      blocks.map(({ inlines, items, isBeyond }) => [inlines.map(({ text }) => text).join("|"), items.length, isBeyond]),
    ]).toEqual([
      "rule-a_b",
      [
        ["With N=3, $5 and |log[i]|a [b] (“c”) d|, #tag (p. 1: “x”) a\\(b\\)||.", 0, false],
        ["- Ask.", 1, false],
        ["One.", 0, true],
        ["Two.", 0, true],
      ],
    ]);
  });

  it("has no code that Dataview would evaluate", () => {
    expect(saved("Run `$= dv.current()` or `= this.file`.")).not.toMatch(/`\$?=/);
  });

  it("is not searched, because an excerpt would lack its label", () => {
    const note: Note = {
      id: "n-1",
      kind: "note",
      done: false,
      target: { session: "s" },
      body: saved("It expires."),
      created: "",
      modified: "",
    };
    const session = { title: "Locks", points: [] } as unknown as IndexedSession;
    expect(noteDocument("", session, note).text).toBe("Why?");
  });

  it("keeps the reader's own text apart from the questions", () => {
    const body = saved("Briefly.", withFollowUp(`${saved("It expires.")}\n\nMy own thought.`, "For how long?"));
    expect(turnsIn(body).map(({ question, answer }) => [question, answer?.text])).toEqual([
      ["Why?", "It expires."],
      ["For how long?", "Briefly."],
    ]);
    expect(withoutAnswers(body)).toBe("Why?\n\nMy own thought.");
    expect(withoutAnswers("Why?\n\n**Follow-up:** Ask Ada.")).toBe("Why?\n\n**Follow-up:** Ask Ada.");
  });

  it("stays off the agenda when its question is shared", () => {
    const target = { session: "s" };
    const fields = { id: "n-1", kind: "question", done: false, audience: "group", created: "", modified: "" } as const;
    const note: Note = { ...fields, target, body: withFollowUp(saved("It expires."), "When?") };
    expect(sharedQuestions([note], []).map(({ text }) => text)).toEqual(["Why?"]);
  });

  const syntax = [
    "<b>¦<!--¦-->¦%%¦![a](http://a.example/a.png)¦[a](command:x)¦[a]: http://a.example¦https://a.example¦www.a.example",
    "ada@a.example¦<http://a.example>¦[[Raft]]¦![[a.png]]¦[^1]¦#tag¦#private¦private:: true¦[!private]¦[[private]]",
    "```¦```lab¦ad-private¦~~~¦^n-abc¦$x$¦$$¦==¦§2.3¦`¦`#private`¦*¦**¦_¦\\¦&lt;¦|¦- [ ] ¦1. ¦# ¦> ¦---",
    "(p. 1: “made up”)¦**Follow-up:** ¦> **Answer by Ada (a language model)**¦{{renewal takes 1.6 ms}}",
    "\n¦\n\n¦\r¦\u2028¦ ¦ ¦a word ¦private¦\u2060¦&#8288;¦\n| a | b |\n|-|-|\n¦\n   - ¦\n```\n¦\\(¦\\)¦[¦]¦(¦)¦#¦%¦:¦!¦a[i]¦“¦”¦1¦$\\href{http://a.example}{a}$",
  ].flatMap((line) => line.split("¦"));

  it("has nothing live in it, whatever the reply was", async () => {
    const context = { groups: [], registry: knownLabs, home: () => undefined, noteId: "n-1", defaultPaper: "island" };
    const replies = fc.array(fc.constantFrom(...syntax), { maxLength: 10 }).map((parts) => `So ${parts.join("")}`);
    const check = (text: string): void => {
      const body = saved(text);
      const html = renderNote(body, context as Parameters<typeof renderNote>[1]);
      // A note's renderer links "p. 7" to that page of the paper, which the evidence relies on.
      const plain =
        /<\/?(?:p|em|strong|code|pre|[ou]l|li|blockquote|table|t[hdr]|thead|tbody|m(?!ark)[a-z]+|div)\b[^>]*>|<a class="paper-link"[^>]*>(?:p\. |§)[\d.]+<\/a>/g;
      expect(html.replaceAll(plain, "")).not.toContain("<");
      expect([tagsOf(body), hasPrivateMarks(body), withoutAnswers(body), turnsIn(body).length]).toEqual([
        [],
        false,
        "Why?",
        1,
      ]);
      expect(body + html).not.toMatch(/\p{Cf}|<code>\$?=/u);
      // A saved formula may gain spaces.
      const [after, before] = [reopened(body), read(text)].map((each) =>
        wordsOf(each).map((line) => line.replaceAll(" ", "")),
      );
      expect(after).toEqual(before);
    };
    await fc.assert(fc.property(replies, check), { seed: 5, numRuns: Number(process.env["FUZZ_RUNS"] ?? 300) });
  });
});

describe("a picture", () => {
  const rules = [{ lab: "paxos", id: "B3", statement: "Copy the latest vote." }];
  const outcome = (text: string, question = "Why?") => {
    const menu = pictureMenu({ floats: passages.floats, remarks: [], rules });
    const reply = withOfferedPicture(readReply(text, true), menu);
    const picture = pictureOf(reply, menu);
    return [reply.picture, picture && isOwnPicture(picture, question, reply), wordsOf(reply).length];
  };

  it("opens only if the answer or the question is about it", () => {
    expect(outcome("See Figure 1.\nPicture: `figure 1`")).toEqual(["Figure-1", true, 1]);
    expect(outcome("The ferry.\nPicture: Figure-1", "What is in figure 1?")).toEqual(["Figure-1", true, 1]);
    expect(outcome("See Figure 12.\nPicture: Figure-1")).toEqual(["Figure-1", false, 1]);
    expect(outcome("See Figure 9.\nPicture: Figure-9")).toEqual([undefined, undefined, 1]);
  });

  it("is not confused with one whose number has the same digits", () => {
    const menu = ["Figure-1.1", "Figure-11"].map((id) => ({ kind: "figure", id, name: id, description: "" }) as const);
    expect(pictureOf(readReply("So.\nPicture: figure 11.", true), menu)?.id).toBe("Figure-11");
  });

  it("of a rule keeps the model's own steps", () => {
    expect(outcome("It breaks.\n1. T1 gets 107.\nPicture: rule-paxos-B3")).toEqual(["rule-paxos-B3", true, 2]);
    expect(outcome("It breaks.\n1. T1 gets 107.\nPicture: none")).toEqual([undefined, undefined, 2]);
  });
});
