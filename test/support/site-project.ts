// A reading group's project on disk, with a secret planted wherever the published site could leak one.
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { projectRoot } from "#test/editor/paths";
import { pdfSaying } from "./small-pdf";

const example = (name: string): string => readFileSync(join(projectRoot, "media/examples/simulations", name), "utf8");

export const seasonText = (more = ""): string => `---
id: spring
title: Spring papers
site: https://club.example/papers
ask: https://github.com/club/papers
where: Room 4
call: https://calls.example/room/SECRETROOM or https://uni.zoom.us/j/123456789?pwd=SECRETZOOM, passcode SECRETCODE
${more}${more.includes("audience:") ? "" : "audience: internal\n"}---
`;

const files = (): Readonly<Record<string, string>> => ({
  "sessions/spring/season.md": seasonText(),
  "sessions/spring/members-only/season.md": "The keeper's name is SECRETMOVED.\n",
  "sessions/spring/members-only/1-consensus.md":
    "<!-- SECRETCOMMENT -->\n\n## Call\n\nWe meet at https://calls.example/room/SECRETROOM.\n",
  "sessions/spring/1-consensus.md": `---
id: consensus
number: 1
title: Consensus <script>alert(1)</script>
meeting: 2099-03-04T17:00:00Z
readings:
  - { id: raft, role: primary, kind: paper, title: In Search of an Understandable Consensus Algorithm, authors: [Ongaro], year: 2014, file: ../../papers/raft.pdf }
---
## Plan

Bring a lighthouse keeper's questions. <img src=x onerror=alert(2)>

Then [run our commit protocol](lab:ours), as [last time](session:clocks#recap).
`,
  "sessions/spring/2-clocks.md": `---
id: clocks
number: 2
title: Clocks
meeting: 2001-03-04
readings:
  - { id: hours, role: primary, kind: paper, title: Hours, authors: [Ada], year: 2000, link: "https://papers.example/hours" }
---
## Recap <!-- public -->

Clocks drift.
`,
  "sessions/spring/3-leases.md": `---
id: leases
number: 3
title: Leases
meeting: 2001-03-11T17:00:00Z
slides: s3/my slides.pdf
recording: https://video.example/3
readings:
  - { id: chubby, role: primary, kind: paper, title: Chubby, authors: [] }
groups:
  - { id: members, title: Members }
---
## Discussion

::: point leases.members.1 by="Ada"
Who renews a lease?
:::

## Minutes

- The [holder](https://papers.example/holder) sends a heliograph.

![Whiteboard](s3/board.svg)
`,
  "sessions/spring/s3/my slides.pdf": pdfSaying("Slides"),
  "sessions/spring/s3/board.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="900" height="90"/>',
  "sessions/spring/s3/unused.txt": "SECRETUNUSED",
  "sessions/spring/todo.md": "SECRETTODO",
  "papers/raft.pdf": pdfSaying("SECRETPDF"),
  "labs/ours.lab.ts": example("two-phase-commit.lab.ts"),
  "labs/draft.lab.ts": "const SECRETDRAFT = (",
  "labs/paxos-b3.lab.ts": `${example("paxos-b3.lab.ts")}\nexport const answer = "SECRETANSWER";\n`,
});

export interface SiteProject {
  readonly root: string;
  readonly season: string;
  readonly out: string;
  write(path: string, text: string | Uint8Array): void;
}

export function siteProject(): SiteProject {
  const root = mkdtempSync(join(tmpdir(), "idsrg-site-"));
  const write = (path: string, text: string | Uint8Array): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  for (const [path, text] of Object.entries(files())) write(path, text);
  return { root, season: join(root, "sessions/spring"), out: join(root, "site"), write };
}
