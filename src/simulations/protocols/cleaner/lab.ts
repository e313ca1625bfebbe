// Elephant's cleaner on two related files (Santry et al., “Deciding when to forget in the Elephant file system”, SOSP
// 1999, §3). The user's notes are pruned by the same policies.
import { protocol } from "../lab-kit";
import { actionTexts, historyTable } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { type CleanerTypes, filterVersions, system } from "./state";
import { invariants } from "./violations";

export default protocol<CleanerTypes>({
  ...handlers,
  title: "Version cleaner",
  session: "s3",
  paper: "Santry et al., “Deciding when to forget in the Elephant file system”, SOSP 1999",
  summary:
    "This file system lets you undo any save, while a cleaner deletes old versions to free space. Switch off one of its rules, and you lose a version that you need.",
  simplifications: [
    "Section numbers refer to the SOSP paper, not to the shorter “Elephant: The File System that Never Forgets”.",
    "There are two files, and neither is ever deleted. A save takes 30 seconds; otherwise, time advances a month at a time.",
    "Landmarks are chosen by time alone. In Elephant, users can also mark them explicitly.",
    "The files in a group are compared only at the times when one of them was saved.",
    "The policies Keep One and Keep All are omitted, because neither needs a cleaner.",
  ],
  nodes: [system],
  settings: {
    policy: {
      title: "Policy",
      help: "Which old versions are retained.",
      initial: "safe",
      options: {
        safe: { title: "Keep Safe", says: "Keeps each replaced version for a week." },
        landmarks: {
          title: "Keep Landmarks",
          says: "Keeps each replaced version for a week, and long-lived ones indefinitely.",
        },
      },
    },
    saves: { title: "Saves per file", min: 1, max: 99, initial: 9 },
    months: { title: "Months", min: 1, max: 99, initial: 9 },
  },
  smallest: { policy: "landmarks", saves: 2, months: 2 },
  rules,

  assumptions: {},
  historyVariables: {
    saves: (past, { request }) =>
      request?.type === "report" || request?.type === "budget"
        ? { ...past, [request.type]: past[request.type] + 1 }
        : past,
  },
  invariants,
  reachable: {
    freed: {
      title: "A version is removed",
      holds: (_, { stateOf }) => filterVersions(stateOf(system), ({ saved }) => saved.freed === true).length > 0,
    },
  },
  narration: { request: ({ type }) => actionTexts[type] },
  tints: ["report 0", "report 1"],
  picture,
  exhibits: (run) => historyTable(run.stateOf(system), run),

  situation,
  play,
  featured: ["spoilt", "burst", "group"],
  scenarios,
});
