// Untidy replies on their way to the pane and the file.
import { render } from "preact";
import { beforeAll, describe, expect, it, vi } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { briefMarkdown, readCommentaryReply, writeRemark } from "#reading/ask/commentary-reply";
import { findEvidence } from "#reading/ask/evidence";
import { withOfferedPicture } from "#reading/ask/pictures";
import { readReply, type Reply } from "#reading/ask/reply";
import { readSavedReply, replyMarkdown } from "#reading/ask/saved-reply";
import { tagsOf } from "#reading/markdown/notes-tags";
import { turnsIn, withAnswer } from "#reading/model/asked-question";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { hasPrivateMarks } from "#reading/publishing/privacy";
import { locateRemarks } from "#reading/remarks/locate-remarks";
import { parseRemarks } from "#reading/remarks/parse-remarks";
import { renderNote } from "#reading/render/note-markdown";
import type { AnswerSource } from "#programs/webview/session/ask/answer-source";
import { AnswerText } from "#programs/webview/session/ask/answer-text.tsx";
import type { EvidenceVisit } from "#programs/webview/session/ask/evidence-visit";
import { ferryPdf } from "#test/support/papers/ferry";
import { ferryReply } from "#test/support/papers/ferry-commentary";
import * as replies from "#test/support/papers/model-replies";
import { moreAnswers, moreCommentaries } from "#test/support/papers/more-model-replies";
import { textOf } from "#test/support/papers/read-pdf";
import { openPage } from "../page";
import { settle } from "../user";

const answers = { ...replies.answers, ...moreAnswers };
const commentaries = { ...replies.commentaries, ...moreCommentaries };

let passages: PassageFinder;
beforeAll(async () => void (passages = new PassageFinder(await textOf(ferryPdf()))));

const labels = { labelOf: String };
const context = { groups: [], registry: knownLabs, home: () => undefined, noteId: "n-1" };
const find = (words: string) => findEvidence(words, passages, 0);
const replyTo = (name: string): Reply =>
  readReply(answers[name]!.replaceAll(/[⟦⟧]/g, ""), true, (words) => find(words) !== undefined);
const menu = [
  { kind: "rule", id: "rule-paxos-B3", description: "", rule: { lab: "paxos", id: "B3", statement: "" } },
] as const;

function noteWith(reply: Reply): string {
  const text = replyMarkdown(withOfferedPicture(reply, menu), (words) => {
    const found = find(words);
    return found && { page: String(found.page), words: found.words };
  });
  return withAnswer("Why?", { model: "Oracle", text });
}

const reopened = (note: string): Reply => readSavedReply(turnsIn(note)[0].answer?.text ?? "");

function show(reply: Reply): HTMLElement {
  const root = document.createElement("div");
  const source = { pdf: { labels }, find } as unknown as AnswerSource;
  render(
    <AnswerText
      reply={reply}
      paper={{ source, visit: {} as EvidenceVisit }}
      showSteps={undefined}
      basis={undefined}
      isWriting={false}
      isUnfinished={false}
    />,
    root,
  );
  for (const ours of root.querySelectorAll("small, .answer-note")) ours.remove();
  return root;
}

const inertTag = /^(?:div|p|b|em|strong|span|code|pre|[ou]l|li|br|blockquote|table|thead|tbody|t[hdr]|m(?!ark)[a-z]+)$/;
const liveTagsIn = (html: string): readonly string[] =>
  (html.match(/(?<=<)\w+/g) ?? []).filter((tag) => !inertTag.test(tag));
const lettersOf = (text: string): string => text.replaceAll(/[^\p{L}\p{N}]/gu, "");

describe("an answer", () => {
  it.each(Object.entries(answers))("keeps its words, and is inert, with %s", (name, written) => {
    openPage();
    const expected = lettersOf(written.replaceAll(/⟦[^⟧]*⟧|<br>/g, "").replaceAll(/^ *[1-9]\. /gm, ""));
    const note = noteWith(replyTo(name));
    for (const { textContent, innerHTML } of [replyTo(name), reopened(note)].map(show))
      expect([lettersOf(textContent), liveTagsIn(innerHTML)]).toEqual([expected, []]);
    expect([liveTagsIn(renderNote(note, context)), tagsOf(note), hasPrivateMarks(note)]).toEqual([[], [], false]);
    // Persian spelling needs its non-joiner.
    expect(note).not.toMatch(/(?!\u200c)[\p{Cf}\p{Co}]/u);
  });

  it("nests its lists, and keeps a listing's indentation in the pane and in the note", () => {
    openPage();
    const nested = show(reopened(noteWith(replyTo("three levels of list"))));
    const textsOf = (selector: string) => [...nested.querySelectorAll(selector)].map(({ textContent }) => textContent);
    expect([textsOf("ul ul ul > li"), textsOf("ul > li > ol > li")]).toEqual([
      ["Every few seconds."],
      ["The lease ends.", "Bob seals."],
    ]);
    const note = noteWith(replyTo("a listing in a step"));
    expect(note).toContain(">    if now > lease.end:\n>        seal(log[i])  # final\n");
    expect(show(reopened(note)).querySelector("li pre")?.textContent).toBe(
      "if now > lease.end:\n    seal(log[i])  # final",
    );
  });

  it("does not take an alert for a quotation of the paper", () => {
    expect(noteWith(replyTo("an alert"))).not.toContain("not found");
  });

  it("links the claims in a table's cells", () => {
    openPage();
    expect(
      show(reopened(noteWith(replyTo("a table with evidence")))).querySelector("td [role=link]")?.textContent,
    ).toBe("Sealed ");
  });

  it("typesets each way of writing a formula, but no link in one", async () => {
    openPage();
    const reply = readReply(
      "So $a^2$, \\(b_1\\), $ c+1 $ and $\\href{https://evil.example}{d}$:\n$$e$$\n\\[ f=1 \\]",
      true,
    );
    const root = await settle(() => show(reopened(noteWith(reply))));
    await settle(vi.dynamicImportSettled);
    const formulas = [...root.querySelectorAll("math")].map((each) => [each.textContent, each.getAttribute("display")]);
    expect(formulas).toEqual([
      ["a2", null],
      ["b1", null],
      ["c+1", null],
      ["e", "block"],
      ["f=1", "block"],
    ]);
  });

  it("is saved so that a search of the file finds its names", () => {
    expect(noteWith(replyTo("names that look like syntax"))).toContain("With N=3, log[i] and next_index (§2.1) give");
  });

  it.each(["reasoning with a listing in it", "reasoning in a quotation", "reasoning in channels"])(
    "never shows %s while it arrives",
    (name) => {
      const text = answers[name]!.replaceAll(/[⟦⟧]/g, "");
      for (let length = 20; length < answers[name]!.indexOf("⟧"); length++)
        expect(readReply(text.slice(0, length), false).blocks, text.slice(0, length)).toEqual([]);
    },
  );
});

describe("a commentary", () => {
  function saved(text: string) {
    const setting = { passages, labels, figures: [], steps: [] };
    const { brief = "", remarks } = readCommentaryReply(text, true);
    const written = remarks.map((source) => writeRemark(source, setting)?.markdown);
    const file = ["## In brief", briefMarkdown(brief, setting), "## Remarks", ...written].join("\n\n");
    const parsed = parseRemarks(file, { id: "paper", title: "" }, context);
    expect([liveTagsIn(JSON.stringify(parsed.remarks)), hasPrivateMarks(file)]).toEqual([[], false]);
    const placed = locateRemarks(parsed, passages).map(({ remark, span }) => [
      remark.scene.headline,
      passages.plainText(span),
      remark.text,
    ]);
    return { placed, brief: parsed.brief?.paragraphs };
  }
  const {
    JSON: json = "",
    "labels in Chinese": chinese = "",
    "labels in French": french = "",
    ...others
  } = commentaries;

  it.each(Object.entries(others))("keeps every remark, and is inert, with %s", (_, text) => {
    const { placed, brief } = saved(text);
    expect(placed).toEqual([
      [
        "Why not agree at once?",
        expect.stringMatching(/^We believe.*offices$/),
        expect.stringMatching(/^Because an office.*survives such cuts\.$/),
      ],
      [
        "Why seal a segment?",
        expect.stringMatching(/^A sealed.*seconds$/),
        expect.stringMatching(/^So that a former.*her segment\.$/s),
      ],
      [
        "What falls to 32 ms?",
        expect.stringMatching(/^On 1,790.*shows$/),
        expect.stringMatching(/^The latency during a crossing\./),
      ],
    ]);
    expect(brief).toHaveLength(4);
  });

  it("is found by its passages if its labels are translated, but not in JSON", () => {
    expect([chinese, french, json].map((text) => saved(text).placed.length)).toEqual([3, 3, 0]);
  });

  it.each(["a greeting and a farewell", "section headings between remarks", "drafts before a lone closing tag"])(
    "gives its remarks before it has finished, with %s",
    (name) => expect(readCommentaryReply(commentaries[name]!, false).remarks).toHaveLength(3),
  );

  it.each(["\n", " ", " \n"])("is read at once although the model got stuck on %j", (gap) => {
    const text = ferryReply.replace("add to it.", `add to${gap.repeat(80_000 / gap.length)}it.`);
    const start = performance.now();
    expect(saved(text).placed).toHaveLength(3);
    expect(performance.now() - start).toBeLessThan(3000);
  });

  it.each(Object.entries(commentaries))("takes no remark back while it arrives with %s", (_, text) => {
    const whole = readCommentaryReply(text, true).remarks;
    for (let length = 0; length < text.length; length += 11) {
      const { remarks } = readCommentaryReply(text.slice(0, length), false);
      expect(remarks).toEqual(whole.slice(0, remarks.length));
    }
  });
});
