// A paper's commentary on its way from a model's reply to the file and the pane, and the requests that ask for it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { briefMarkdown, type CommentarySetting, readCommentaryReply, writeRemark } from "#reading/ask/commentary-reply";
import { commentaryRequests } from "#reading/ask/commentary-request";
import { pictureMenu } from "#reading/ask/pictures";
import { isRequest } from "#reading/ask/request";
import { runningOrder } from "#reading/meeting/running-order";
import { renderPage } from "#reading/page/page";
import { undatedSession } from "#reading/papers/identity/paper-session";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { hasPrivateMarks } from "#reading/publishing/privacy";
import {
  commentaryAsGuide,
  deletedPassages,
  renderCommentary,
  withAddition,
  withoutRemark,
} from "#reading/remarks/commentary-file";
import { locateRemarks } from "#reading/remarks/locate-remarks";
import { quotationOf, type Remarks } from "#reading/remarks/remark";
import { remarksProblems } from "#reading/remarks/remarks-problems";
import { readSeason } from "#reading/season/read-season";
import { prepareSite } from "#programs/site/publishing";
import { installationIn } from "#test/support/installation";
import { ferryPdf, ferryTitle } from "#test/support/papers/ferry";
import {
  ferryBrief,
  ferryRemarks,
  ferryReply,
  hostileLines,
  hostileRemark,
} from "#test/support/papers/ferry-commentary";
import { sessionOnFerry } from "#test/support/papers/ferry-folder";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { textOf } from "#test/support/papers/read-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";
import { folderWith } from "#test/programs/site/publishable";

const labels = { labelOf: String };
let setting: CommentarySetting;
beforeAll(async () => {
  const passages = new PassageFinder(await textOf(ferryPdf()));
  const figures = pictureMenu({ floats: passages.floats, remarks: [], rules: [] });
  const steps = ["1 Introduction", "2.1 Sealing", "3 Evaluation"].map((name) => name.split(" "));
  setting = { passages, labels, figures, steps: steps.map(([number, title]) => ({ number, title })) };
});

const header = { title: ferryTitle, guessed: undefined, paper: "title:ferry", pdf: undefined, model: "Oracle" };
const session = undatedSession("own", 1, { title: ferryTitle });
const { season } = readSeason(undefined, "pdfs", [], knownLabs);

function fileOf(text: string, isFinished = true, before = ""): string {
  const { brief = "", remarks } = readCommentaryReply(text, isFinished);
  const written = remarks.flatMap((source) => writeRemark(source, setting) ?? []);
  return withAddition(before, header, { brief: briefMarkdown(brief, setting), remarks: written, isFinished });
}

const shown = (file: string): Remarks => renderCommentary(file, { season, session, reading: "own" }, knownLabs);
const titlesIn = (file: string) => shown(file).remarks.map(({ scene }) => scene.headline);
const titles = ["Why not agree at once?", "Why seal a segment?", "What falls to 32 ms?"];

/** Returns the elements and the pictures that plain text, a claim's evidence and a place in the paper do not need. */
function liveParts({ remarks, brief }: Remarks): readonly string[] {
  const html = remarks.flatMap(({ paragraphs, walkthrough }) => [
    ...paragraphs,
    ...walkthrough.map((step) => step.html),
  ]);
  const inert =
    /^<(?:\/\w+|em|code|strong|br|m(?!ark)[a-z]+[^<>]*|span class="evidence" data-page="\d" data-words="The log outlives its harbours"|a class="paper-link"[^<>]*)>$/;
  return [
    ...([...html, ...(brief?.paragraphs ?? [])].join("").match(/<[^>]*>/g) ?? []).filter((tag) => !inert.test(tag)),
    ...remarks.flatMap(({ scene }) => (scene.cue.kind === "title" && scene.switches.length === 0 ? [] : scene.id)),
  ];
}

describe("a reply", () => {
  it("becomes ordinary remarks, labelled as drafted, under their sections and at their passages", () => {
    const { remarks } = shown(fileOf(ferryReply));
    expect(remarks).toMatchObject([
      { step: "read:own/1", isDrafted: true, page: "1", scene: { headline: titles[0], cue: { kind: "title" } } },
      { step: "read:own/2.1", scene: { cue: { kind: "paper", reading: "own", name: "Figure 1" } } },
      { step: "read:own/3", text: "The latency during a crossing." },
    ]);
    expect(remarks[1]?.walkthrough).toHaveLength(2);
    expect(locateRemarks({ remarks }, setting.passages).map(({ span }) => setting.passages.plainText(span))[1]).toBe(
      "A sealed segment never accepts another entry, whoever asks. A lease lasts twelve seconds",
    );
  });

  it("links a claim only if the paper has its evidence", () => {
    const { brief } = shown(fileOf(ferryReply));
    expect([brief?.isDrafted, brief?.paragraphs.length]).toEqual([true, 4]);
    expect(brief?.paragraphs[0]).toContain('data-page="1" data-words="The log is divided into segments">Offices share');
    expect(brief?.paragraphs[3]).toMatch(/^<strong>What to doubt:<\/strong> [^<]*\(<em>not found in the paper/);
  });

  it("keeps every whole remark and no half one, wherever it is cut off", () => {
    const whole = shown(fileOf(ferryReply)).remarks;
    for (let length = 0; length <= ferryReply.length; length += 7) {
      const text = ferryReply.slice(0, length);
      const count = Math.max(text.split("Remark:").length - 2 + Number(text.endsWith("commentary")), 0);
      expect(shown(fileOf(text, false)).remarks).toEqual(whole.slice(0, count));
    }
    expect(titlesIn(fileOf(ferryReply.slice(0, ferryReply.indexOf("during a crossing"))))).toEqual(titles.slice(0, 2));
  });

  it("is read despite a chat's preamble, numbers, emphasis and line endings", () => {
    const dressed = `Certainly! Here it is.\n\n${ferryReply}\nAnything else?`
      .replaceAll("Remark:", "### Remark 2:")
      .replaceAll(/^(Passage|Idea|Picture):/gm, "**$1:**")
      .replaceAll("\n", "\r\n");
    expect(fileOf(dressed)).toBe(fileOf(ferryReply));
  });

  it("loses only the remarks that are malformed, or whose passage is absent or ambiguous", () => {
    const bad = [
      "Remark: No passage?\nText.\n",
      "Remark: No text?\nPassage: The log is divided into segments\n",
      "Remark: Absent?\nPassage: Nothing like this is in the paper\nText.\n",
      "Remark: Ambiguous?\nPassage: The harbour master keeps a record of every crossing\nText.\n",
    ];
    expect(titlesIn(fileOf(ferryReply.replace("Remark:", `${bad.join("")}Remark:`)))).toEqual(titles);
  });

  it("is placed although the first word of its passage is miscopied", () => {
    expect(titlesIn(fileOf(ferryRemarks[1].replace("A sealed", "Any sealed")))).toEqual([titles[1]]);
  });

  it("makes no callout of a title", () => {
    const file = fileOf(ferryRemarks[1].replace("Why seal a segment?", "!private"));
    expect([titlesIn(file), hasPrivateMarks(file)]).toEqual([["!private"], false]);
  });

  it("is filed under none of a plan's own words, which may be private", () => {
    const headingIn = (title: string) =>
      writeRemark(ferryRemarks[1].trim(), { ...setting, steps: [{ number: "2.1", title }] })?.heading;
    expect(["Sealing", "Sealing, which we copied #private"].map(headingIn)).toEqual(["§2.1 Sealing", "§2.1"]);
  });

  it("makes nothing live, hidden or private", async () => {
    const words = fc.constantFrom(...hostileLines.flatMap((line) => line.split(/(?<=[ \](){}!*`])/)), "*", '"', "#");
    const lines = fc.array(words, { maxLength: 12 }).map((parts) => parts.join(""));
    const check = (line: string): void => {
      const file = fileOf(`Idea: So. ${line}\n${hostileRemark(line)}End of commentary`);
      const remarks = shown(file);
      expect([remarks.remarks.length, liveParts(remarks), hasPrivateMarks(file)]).toEqual([1, [], false]);
    };
    await fc.assert(fc.property(lines, check), { examples: hostileLines.map((line) => [line]), numRuns: 150, seed: 1 });
  });
});

describe("the file", () => {
  it("grows as remarks arrive, keeps the reader's corrections, and ignores a repeated addition", () => {
    const begun = fileOf(ferryBrief + ferryRemarks[0] + ferryRemarks[1], false);
    const corrected = begun.replace("sell tickets", "sell fares").replaceAll("\n", "\r\n");
    const rest = ferryRemarks[1] + ferryRemarks[2];
    const finished = fileOf(rest, true, corrected);
    expect([begun, finished].map((text) => text.includes("unfinished: true"))).toEqual([true, false]);
    expect(finished).toBe(fileOf(ferryReply).replace("sell tickets", "sell fares").replaceAll("\n", "\r\n"));
    expect(fileOf(rest, true, finished)).toBe(finished);
  });

  it("records the passages of deleted remarks until it is finished", () => {
    const file = fileOf(ferryReply, false);
    const remarks = shown(file).remarks.slice(1);
    const without = remarks.reduce((text, { id }) => withoutRemark(text, id, knownLabs), file);
    expect(deletedPassages(without)).toEqual(remarks.map(({ fragments }) => quotationOf(fragments)));
    expect(fileOf("", true, without)).not.toContain("deleted");
  });

  it.each([0, 1, 2])("loses only remark %i when that is deleted", (at) => {
    const file = fileOf(ferryReply);
    const { remarks, brief } = shown(file);
    const without = withoutRemark(file, remarks[at]!.id, knownLabs);
    expect(shown(without)).toMatchObject({ remarks: remarks.toSpliced(at, 1), brief });
    expect(withoutRemark(without, remarks[at]!.id, knownLabs)).toBe(without);
  });
});

describe("a shared commentary", () => {
  const guideOf = (file: string) => commentaryAsGuide(file, "ferry", session.readings[0]!);

  it("is a guide folder without a mistake, and without what the reader has tagged private", () => {
    const file = fileOf(ferryReply)
      .replace("cannot add to it.", "SECRET #private")
      .replace("for a while.", "SECRET #private");
    expect([shown(file).brief?.isPrivate, shown(file).remarks.map(({ isPrivate }) => isPrivate)]).toEqual([
      true,
      [undefined, true, undefined],
    ]);
    expect(JSON.stringify(guideOf(file))).not.toContain("SECRET");
    const { guide, remarks } = guideOf(fileOf(ferryReply));
    const files = [
      { fileName: "guide.md", source: guide },
      { fileName: remarks.path, source: remarks.text },
    ];
    const parsed = readSeason(undefined, "ferry", files, knownLabs);
    const [{ session: own, problems } = { session, problems: ["no session"] }] = parsed.sessions;
    expect([...problems, ...remarksProblems(parsed.season, own, knownLabs)]).toEqual([]);
  });

  it("lacks the whole of a remark that has a comment, and has the others unchanged", () => {
    const file = fileOf(ferryReply);
    const without = withoutRemark(file, shown(file).remarks[1]!.id, knownLabs);
    expect(guideOf(file.replace("cannot add to it.", "cannot %%Ann%% add to it.")).remarks).toEqual(
      guideOf(without).remarks,
    );
  });

  it.each([
    ["an open comment", "cannot add to it.", "cannot add to it. %%"],
    ["a range", "cannot add to it.", "cannot add to it.\n\n<!-- BEGIN PRIVATE -->"],
    ["a list of tags at its end", /$/, "\n#papers #private\n"],
    ["a tagged heading", /^## §.*/m, "$& #private"],
  ])("stops at %s, and names its line", (_, words, marked) => {
    const file = fileOf(ferryReply).replace(words, marked);
    const { stop, remarks } = guideOf(file);
    expect([file.split("\n")[stop?.line ?? 0], remarks.text.trim()]).toEqual([
      expect.stringMatching(/%%|private/i),
      "",
    ]);
  });

  it("shows the paper in brief on its page, even when it is no longer labelled as drafted", () => {
    const { guide, remarks } = guideOf(fileOf(ferryReply));
    const files = [
      { fileName: "guide.md", source: guide.replace("drafted: assistant\n", "") },
      { fileName: remarks.path, source: remarks.text },
    ];
    const { season, sessions } = readSeason(undefined, "ferry", files, knownLabs);
    const page = renderPage(season, sessions[0]!.session, [], knownLabs);
    expect([page.includes("in a storm"), page.includes("Drafted")]).toEqual([true, false]);
  });

  it("gives the meeting its reasons to doubt, unless they are private", () => {
    const stopsOf = (file: string) =>
      JSON.stringify(
        runningOrder({ ...shown(file), questions: [], paper: undefined, reading: "own", runs: [], askedAt: {} }),
      );
    const file = fileOf(ferryReply);
    expect(stopsOf(file)).toContain("in a storm");
    expect(stopsOf(file.replace("in a storm", "in a storm #private"))).not.toContain("in a storm");
  });

  it("is empty if the front matter makes the file private, as each remark then is", () => {
    const file = fileOf(ferryReply).replace("model:", "tags: [private]\nmodel:");
    expect(shown(file).remarks.map(({ isPrivate }) => isPrivate)).toEqual([true, true, true]);
    expect(guideOf(file).remarks.text.trim()).toBe("");
  });

  it("reaches the website labelled as drafted, with nothing live", async () => {
    const hostile = `Idea: ${hostileLines.join(" ")}\n${hostileLines.map(hostileRemark).join("")}End of commentary`;
    const { guide, remarks } = guideOf(fileOf(hostile));
    const root = folderWith({
      "sessions/club/season.md": "---\nid: club\ntitle: Club\naudience: public\n---\n",
      "sessions/club/7.md": sessionOnFerry().replace("title: ferry", `title: "${ferryTitle}"`),
      "sessions/ferry/guide.md": guide,
      [`sessions/ferry/${remarks.path}`]: remarks.text,
    });
    const out = join(root, "site");
    await (
      await prepareSite({ folders: [join(root, "sessions/club")], out, installation: installationIn(root) })
    ).write();
    const published = (
      JSON.parse(readFileSync(join(out, "sessions/club/night.remarks.json"), "utf8")) as { r1: Remarks }
    ).r1;
    expect([published.brief, ...published.remarks].map((each) => each?.isDrafted)).toEqual([
      true,
      ...hostileLines.map(() => true),
    ]);
    expect(liveParts(published)).toEqual([]);
  });
});

describe("the requests", () => {
  const requestsFor = async (room: number, from = 0) => {
    const references = [
      { kind: "heading", text: "References" },
      { kind: "text", text: "[1] A. Zqauthor. On ferries. 1998." },
    ] as const;
    const body = island.filter((block) => !("text" in block && /^(References|\[\d)/.test(block.text)));
    const paper = await textOf(Buffer.from(makePdf(setPaper([...body, ...references], journal))));
    const subject = { title: "Locks</title>", paper, labels, figures: [], from, needsBrief: from === 0 };
    return { paper, requests: commentaryRequests(subject, room) };
  };
  const casesIn = (text: string) => text.replaceAll(/\s*(?:\[p\. \d+\])?\s+/g, " ").match(/in case \d+/g) ?? [];
  const ownPart = (text: string) =>
    /\[Your remarks start here\]\n([^]*)\[Your remarks end here\]/.exec(text)?.[1] ?? "";

  it("are one for a paper that fits, without its references", async () => {
    const { requests = [] } = await requestsFor(Infinity);
    expect(
      requests.map(({ text }) => [/Idea:[^]*Remark:/.test(text), text.includes("Zqauthor"), isRequest(text)]),
    ).toEqual([[true, false, true]]);
    expect(requests[0]?.text.match(/<\/title>/g)).toHaveLength(1);
  });

  it("go section by section through a paper that does not fit, and miss nothing", async () => {
    const room = 16_000;
    const { paper, requests: [brief, ...parts] = [] } = await requestsFor(room);
    expect([brief?.isExcerpt, brief?.text.includes("Remark:"), parts.length > 2]).toEqual([true, false, true]);
    expect([brief!, ...parts].filter(({ text }) => text.length > room)).toEqual([]);
    expect(casesIn(parts.map(({ text }) => ownPart(text)).join(""))).toEqual(casesIn(paper.text));
    for (const { end } of parts.slice(0, -1)) expect(paper.text.slice(end, end + 12)).toMatch(/^\s*\d(\.\d)? [A-Z]/);
  });

  it("go on from the last remark, and are refused if too little would fit", async () => {
    const { paper, requests = [] } = await requestsFor(Infinity, 9000);
    expect(requests.map(({ text }) => text.includes("Idea:"))).toEqual([false]);
    expect(casesIn(ownPart(requests[0]!.text))).toEqual(casesIn(paper.text.slice(9000)));
    expect((await requestsFor(7000)).requests).toBeUndefined();
  });
});
