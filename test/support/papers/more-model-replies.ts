// A second, independent set of model-written replies about the paper in ferry.ts, each with one departure from the
// requested form. What lies in ⟦ ⟧ may be left out, and every other word must be shown.
import { ferryBrief, ferryRemarks, ferryReply } from "./ferry-commentary";

export const moreAnswers: Readonly<Record<string, string>> = {
  "a quotation as the predicate": "The log {{is divided into segments of 64 megabytes}}. That keeps recovery short.",
  "a quotation after a plural verb": "Distant offices prefer {{availability matters more than immediate agreement}}.",
  "a quotation that completes a German sentence": "Das Protokoll besteht aus {{segments of 64 megabytes}}, also kaum.",
  "a quotation that completes a Chinese sentence": "日志被分成{{segments of 64 megabytes}}，所以恢复很快。",
  "a list of quotations":
    "Two limits apply: {{A lease lasts twelve seconds}}, {{An entry is at most 64 KB}}. Both are fixed.",
  "a quotation after a full stop": "Nobody waits for long. ⟦{{A lease lasts twelve seconds}}⟧ Then Bob takes over.",
  "a quotation after a bold label":
    "- **Size** {{An entry is at most 64 KB}}\n- **Time** {{A lease lasts twelve seconds}}",
  "a verdict with an emoji":
    "✅ **Short answer:** yes.\n\nA lease lasts 12 s ⟦{{A lease lasts twelve seconds}}⟧, so Bob waits.\n\n⟦Picture: none⟧",
  "headings and rules":
    "### Why it works\nSealing is final.\n\n---\n\n### The catch\nBob must wait.\n\n⟦Picture: none⟧",
  "an aligned derivation": "The wait is\n\n\\[\nw = t + d\n\\]\n\nwhere \\(d\\) is the drift.",
  "prices in dollars": "One office costs $5 a day and three cost $15, so replication is cheap.",
  "a table without outer bars": "Route | Load\n--- | ---\nNorthern | 0.81\nSouthern | 0.66\n\nThe north is busier.",
  "a diagram in a fence":
    "It flows like this:\n\n```\nAnn --> log --> Bob\n         |\n       sealed\n```\n\nBob reads last.",
  "a link and a footnote": "See [the Raft site](https://raft.example/intro) for more.[^1]\n\n[^1]: Ongaro's thesis.",
  "generics and HTML": "Each office keeps a Map<Segment, Lease>, and t<sub>max</sub> bounds it.",
  "a closing tag in the middle of a line":
    "⟦So the answer is the lease, keep it short</think>⟧Bob waits for the lease.",
  "its answer in analysis tags": "⟦<analysis>⟧\nSealing stops a former owner from writing.\n⟦</analysis>⟧",
  "a task list and an offer":
    "Check these:\n- [x] The lease has ended\n- [ ] The segment is sealed\n\nWant an example?",
  "an alert": "Sealing is final.\n\n> [!NOTE]\n> Clocks may drift, so leave a margin.\n\n⟦**Picture:** None.⟧",
};

const draft =
  "\nRemark: Is it about speed?\nPassage: A sealed segment never accepts another entry … lasts twelve seconds\nIt is faster.\nPicture: none\n";

export const moreCommentaries: Readonly<Record<string, string>> = {
  "drafts before a lone closing tag": `This paper is about a shared log. A first attempt:\n${draft}${ferryRemarks[0]}\nNo, that is wrong.\n</think>\n\n${ferryReply}`,
  "a greeting and a farewell": `Certainly! Here is the commentary.\n\n${ferryReply}\n\nLet me know if you want more!`,
  "titles as bold numbered lines": ferryReply.replaceAll(/^Remark: (.*)/gm, "**1) $1**"),
  "labels in capitals": ferryReply.replaceAll(/^\w+:/gm, (label) => label.toUpperCase()),
  "passages in italics and quotation marks": ferryReply.replaceAll(/^Passage: (.*)/gm, "**Passage:** *“$1”*"),
  "a bracketed ellipsis": ferryReply.replaceAll(" … ", " [...] "),
  "section headings between remarks": `# Commentary\n\n## In brief\n\n${ferryBrief}${ferryRemarks.map((remark, at) => `\n## Section ${at + 1}\n${remark}`).join("")}\n**End of commentary.**`,
  "remarks in tags": `${ferryBrief}${ferryRemarks.map((remark) => `\n<remark>${remark}</remark>\n`).join("")}\nEnd of commentary`,
  "no pictures and no last line": ferryReply.replaceAll(/^(?:Picture|End).*\n?/gm, ""),
  "fields as sub-bullets": ferryReply.replaceAll(
    /^Remark: (.*)\nPassage: (.*)\n(.*)/gm,
    "* **Remark:** $1\n    * **Passage:** $2\n    * $3",
  ),
};
