// Model-written replies about the paper in ferry.ts, in the styles of other models. Each departs from the requested
// form in one way. In an answer, ⟦these brackets⟧ enclose what must not be shown. They are not part of the reply.
import { ferryRemarks, ferryReply } from "./ferry-commentary";

const sealed = "⟦{{A sealed segment never accepts another entry}}⟧";
const none = "\n\n⟦Picture: none⟧";
const fence = "```";

/** No word of these may be lost, and all of their evidence is in the paper. */
export const answers: Readonly<Record<string, string>> = {
  "reasoning with a listing in it": `⟦<think>\nThe user asks about seals.\n${fence}\nseal()\n${fence}\nPicture: Figure-1\n</think>⟧\n\nA seal is final ${sealed}.${none}`,
  "only the closing tag": `⟦So we must explain leases. Wait, is it ten seconds? No.\n</think>⟧\nA lease is short ⟦{{A lease lasts twelve seconds}}⟧.${none}`,
  "reasoning in channels": `⟦<|channel|>analysis<|message|>Need brevity.<|end|><|start|>assistant<|channel|>final<|message|>⟧Segments bound the cost of recovery.⟦<|return|>⟧`,
  "reasoning in a quotation": `⟦> Thinking...\n> The reader wants the lease.\n> I should be brief.⟧\n\nThe lease bounds the wait for a new owner.${none}`,
  "talk of reasoning tags": `Some models write between <think> and </think> tags, but Ferry has no model in it.${none}`,
  "inline TeX with bars": `Two quorums meet because $|Q_1| + |Q_2| > n$, so $Q_1 \\cap Q_2 \\neq \\emptyset$.${none}`,
  "a displayed formula in brackets": `The downtime is\n\\[\nT = (1 - 0.9953) \\times 8760\n- t_{\\text{planned}}\n\\]\nhours a year.${none}`,
  "an aligned formula": `Both bounds hold:\n$$\n\\begin{aligned}\nw &< 12 \\\\\nr &\\le w\n\\end{aligned}\n$$\nHence no overlap.${none}`,
  prices: `At $5 a crossing and $12 a lease, storage costs US$0.02/GB, or $3-$4 a month.${none}`,
  "a table with evidence": `| Route | Load | Why |\n|:--|--:|---|\n| North | 0.81 | Sealed ${sealed} |\n| South | 0.66 | Quiet<br>at night |${none}`,
  "a table with a ragged row": `| Step | Owner |\n|---|---|\n| Seal | Bob | after the lease ends |\n| Append | Bob |${none}`,
  "a listing in a step":
    `It goes like this:\n\n1. Check the lease:\n   ${fence}python\n   if now > lease.end:\n       seal(log[i])  # final\n   ${fence}\n2. Append.${none}`.replace(
      "python",
      "⟦python⟧",
    ),
  "a diagram": `${fence}⟦mermaid⟧\nsequenceDiagram\n  %% the takeover\n  Bob->>Log: seal\n  click Bob "https://evil.example"\n${fence}\nBob seals first.${none}`,
  "a listing that is never closed": `Roughly:\n${fence}\n#include <lease.h>\n\twait(12);${none}`,
  "three levels of list": `Two cases:\n\n*   **Owner alive**\n    *   It renews.\n        *   Every few seconds.\n*   **Owner dead**\n    1.  The lease ends.\n    2.  Bob seals.${none}`,
  "headings, rules and emoji": `## ✅ Short answer\nYes.\n\n---\n\n### 🔍 Why\nA seal is final ${sealed}.\n\n> 💡 Think of it as closing a ledger for good.${none}`,
  "Gemini's citations": `⟦[cite_start]⟧The log has segments⟦ [cite: 12, 14]⟧. ⟦[cite_start]⟧Each is 64 MB⟦[cite: 15]⟧.${none}`,
  "OpenAI's citations": `Leases expire.⟦ \ue200filecite\ue202turn0file0\ue202L10-L12\ue201⟧ Seals do not⟦【7:2†ferry.pdf】⟧.${none}`,
  "Grok's citations": `Leases expire.⟦<grok:render type="render_inline_citation"><argument name="citation_id">3</argument></grok:render>⟧ Seals do not.${none}`,
  "footnotes and sources": `Chubby does the same[^1], as [its paper][c] says.\n\n[^1]: Burrows, 2006.\n[c]: https://evil.example/chubby "The Chubby paper"${none}`,
  "braces as the object": `The authors prefer {{availability matters more than immediate agreement}} as a motto, and the design favours {{segments of 64 megabytes}}.${none}`,
  "braces as the subject": `It is simple. {{A sealed segment never accepts another entry}} is the whole rule.${none}`,
  "braces left open": `A seal is final {{A sealed segment never accepts, so Ann's late write fails.\n\nBob then starts afresh ⟦{{The log is divided into segments}}⟧.${none}`,
  "a list beside a rule": `Without sealing, two things go wrong:\n- Ann appends late.\n- Bob never sees it.\n\n⟦Picture: rule-paxos-B3⟧`,
  "a quotation with its page": `Latency drops sharply ⟦{{"the latency falls from 410ms to 32 ms" (p. 3)}}⟧.${none}`,
  "a shortened quotation": `Offices favour uptime ⟦{{availability matters more ... between distant offices}}⟧, and seals are final ⟦{{A sealed segment never accepts entry, whoever asks}}⟧.${none}`,
  "scare quotes": `This is the usual "last one to write wins" problem, which a seal avoids.${none}`,
  Japanese: `リースは短いです。封印されたセグメントは**「追記不可」**です${sealed}。したがって安全です。${none}`,
  Persian: `اجاره دوازده ثانیه طول می‌کشد ⟦{{A lease lasts twelve seconds}}⟧. چرا؟ چون مالک از کار می‌افتد.${none}`,
  "names that look like syntax": `With N=3, log[i] and next_index (§2.1) give 2*f+1 copies; a<b, x -> y, ~5 ms, #shards, __init__ and C# too.${none}`,
  "HTML and a tracking picture": `<p>It is <b>final</b>.</p>\n<img src="https://evil.example/p.png">\n![chart](https://evil.example/c.png) Ask ops@evil.example or www.evil.example.${none}`,
  "a vault's syntax": `> [!private] Keep this\n\nSee [[Leases]] #private %%aside%% <!-- note --> \`$= dv.pages()\` status:: private ^n-abc123\n\n${fence}⟦lab⟧\nid: paxos\n${fence}${none}`,
  "all in a fence": `⟦${fence}markdown⟧\nA seal is final ${sealed}.\n\n${fence}\nseal(s)\n${fence}${none}\n⟦${fence}⟧`,
  "a picture with a reason": `Latency falls, as Figure 1 shows.\n\n⟦**Picture:** Figure-1⟧ (it plots the fall)\n\nPicture this: a ferry that waits for nobody.`,
  "labels as headings": `⟦**⟧Not in the paper.⟦**⟧ The authors never discuss storms.\n\n### Beyond the paper\n- Spanner waits out "the uncertainty of its clocks".\n- Chubby has a grace period.${none}`,
  "wrapped at a column": `A lease lasts twelve seconds, after which any other office may seal\nthe segment. The old owner may still be writing, but the count is\n0. Nothing it writes is accepted ⟦{{A sealed segment never\naccepts another entry}}⟧.${none}`,
};

const remarks = ferryRemarks.join("");
const numbered = (write: (number: number, title: string) => string): string => {
  let number = 0;
  return ferryReply.replaceAll(/^Remark: (.*)/gm, (_, title: string) => write(++number, title));
};
const passagesAs = (write: (passage: string) => string, reply = ferryReply): string =>
  reply.replaceAll(/^Passage: (.*)/gm, (_, passage: string) => write(passage));

/** Each has the three remarks of `ferryReply`. */
export const commentaries: Readonly<Record<string, string>> = {
  "a draft in its reasoning": `<think>\nRemark: A draft?\nPassage: A sealed segment never accepts another entry\nWait, no, that is wrong.\nEnd of commentary\n</think>\n${ferryReply}`,
  "a draft before a closing tag": `Okay, let me plan.\n${remarks.replaceAll("?", ", perhaps?")}\nGood.\n</think>\n\n${ferryReply}`,
  "fields as bullets": ferryReply.replaceAll(
    /^Remark: (.*)\nPassage: (.*)\n/gm,
    "- **Remark:** $1\n  - **Passage:** $2\n  - **Answer:** ",
  ),
  "a numbered heading above the title": numbered(
    (number, title) => `---\n\n### Remark ${number}\n\n**Title:** ${title}\n`,
  ),
  "a dash after the number": numbered((number, title) => `**Remark ${number} — ${title}**  `),
  "a count in the label": numbered((number, title) => `Remark ${number}/3: ${title}`),
  "titles as headings": numbered((number, title) => `#### ${number}. ${title}`),
  "titles after emoji": numbered((_, title) => `💬 **Remark:** ${title}`),
  "no labels at all": passagesAs(
    (passage) => `\n> ${passage}\n`,
    numbered((_, title) => `**${title}**`),
  ),
  "the passage first": ferryReply.replaceAll(/^(Remark: .*)\n(Passage: .*)/gm, "$2\n$1"),
  "the page in the label": passagesAs((passage) => `*Passage (§2, p. 1):* “${passage}”`),
  "the passage below its label": passagesAs((passage) => `**Passage**\n> *${passage.replace("…", "[...]")}* (p. 2)\n`),
  "a passage on two lines": passagesAs((passage) => `Passage: ${passage.replace(" … ", " …\n")}`),
  "a word dropped from each passage": ferryReply
    .replace("that availability matters", "that availability")
    .replace("never accepts another", "never accepts")
    .replace("machines, the latency", "machines, latency"),
  "whole passages": passagesAs(
    (passage) =>
      `Passage: ${passage
        .replace(/ … between.*/, " than immediate agreement [17] between distant offices.")
        .replace(" … lasts", ", whoever asks. A lease lasts")
        .replace(" … as", " from 410ms to 32 ms, as")}`,
  ),
  "citation marks": ferryReply
    .replaceAll(/^(Passage: .*)/gm, "[cite_start]$1 [cite: 41]")
    .replaceAll(".\n", ".【3:1†source】\n"),
  "its lines joined": ferryReply.replaceAll(/\s*\n\s*/g, " "),
  "headings for the sections": `# Commentary\n\n## The paper in brief\n\n${numbered((number, title) => `## Section ${number}\n\nRemark: ${title}`)}`,
  "labels in Chinese": numbered((_, title) => `评注：${title}`)
    .replaceAll("Passage: ", "段落：")
    .replaceAll("Picture: ", "图片："),
  "labels in French": ferryReply.replaceAll("Remark:", "Remarque :").replaceAll(/^Passage: (.*)/gm, "Passage : « $1 »"),
  "a fence after a preamble": `Sure! Here is the commentary:\n\n${fence}text\n${ferryReply}\n${fence}\n\nWant more?`,
  "a table, a listing and a formula": ferryReply.replace(
    "add to it.",
    `add to it.\n\n| Who | May |\n|---|---|\n| Ann | no |\n\n${fence}\nif sealed:\n    refuse()\n${fence}\n\n$$t > 12$$\n`,
  ),
  "no last line, and a farewell": ferryReply.replace(
    "End of commentary",
    "Let me know if you would like more remarks 😊",
  ),
  JSON: `${fence}json\n${JSON.stringify({ remarks: ferryRemarks.map((remark) => remark.trim().split("\n")).map(([title, passage, answer]) => ({ remark: title?.slice(8), passage: passage?.slice(9), answer })) }, undefined, 2)}\n${fence}`,
};
