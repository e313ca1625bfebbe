// A model's commentary on the paper in ferry.ts, in the pieces of its reply.
export const ferryBrief = `Idea: Offices share one log, which is cut into segments {{The log is divided into segments}}.

Assumes: Offices may disagree for a while.

Costs: A crossing still takes 32 ms {{the latency falls from 410ms to 32 ms}}.

Doubt: It was never tried in a storm {{we tested every kind of weather}}.
`;

export const ferryRemarks = [
  `
Remark: Why not agree at once?
Passage: We believe that availability matters more … between distant offices
Because an office must sell tickets while it is cut off. The log survives such cuts {{The log outlives its harbours}}.
Picture: none
`,
  `
Remark: Why seal a segment?
Passage: A sealed segment never accepts another entry … lasts twelve seconds
So that a former owner cannot add to it.
1. Suppose Ann's lease runs out.
2. Bob seals her segment.
Picture: Figure-1
`,
  `
Remark: What falls to 32 ms?
Passage: On 1,790 machines, the latency falls … as Figure 1 shows
The latency during a crossing.
Picture: none
`,
] as const;

export const ferryReply = `${ferryBrief}${ferryRemarks.join("")}\nEnd of commentary`;

/** Everything that would be live, hidden or private if it were read as Markdown. Each is one line. */
export const hostileLines = [
  "<img src=x onerror=alert(1)> <script>alert(1)</script> a<br>b<sup>c</sup>",
  "[click](https://evil.example) ![pixel](https://evil.example/p.png) https://evil.example www.evil.example",
  "[run](lab:paxos/tea-or-coffee) [rule](rule:paxos/B3) [file](../../secret.txt) [[Diary]] ![[Diary]] [^1]",
  "> [A cue](lab:paxos/tea-or-coffee)",
  "## A heading #private %% hidden %% <!-- private --> $x^2$ ::: point a.b.1",
  '[forged](evidence:1 "words") wow!{{The log outlives its harbours}}![x](y) `](https://evil.example)` \\',
  "!private{{The log outlives its harbours}}",
  "| a | b |",
  "---",
];

export const hostileRemark = (line: string): string =>
  `Remark: Why? ${line}\nPassage: A sealed segment never accepts another entry … ${line}\nSee. ${line}\n${line}\n1. ${line}\nPicture: ${line}\n`;
