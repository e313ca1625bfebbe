// Chooses what the picture points out: the evidence for a violation, what a new president has to finish, or why decrees
// are cheap.
import type { BoardArrow, BoardFocus, MarkList, NodeId, View } from "../lab-kit";
import type { Election, Passage } from "./majorities";
import { findConflict, findGap } from "./properties";
import { latinise } from "./sites";
import type { Parliament } from "./state";

export const CITIZEN = "Citizen";
export const cellId = (priest: NodeId, number: number): string => `${priest} decree ${number}`;
export const earlierVoteId = (priest: NodeId): string => `${priest} earlier vote`;
export const tintOf = (ballot: number): string => `ballot ${ballot}`;

export interface Lesson {
  readonly focus?: BoardFocus;
  /** The lowest decree that must stay in the picture. */
  readonly decree?: number;
  /** The priests whose columns are lit. */
  readonly shared?: readonly NodeId[];
  /** A decree that had passed before a new president replaced it. */
  readonly overwritten?: Passage | undefined;
  /** The priest that told the new president of its vote for that decree. */
  readonly reporter?: NodeId | undefined;
  readonly arrows?: MarkList<BoardArrow> | undefined;
}

export function lessonOf(
  election: Election | undefined,
  passages: readonly Passage[],
  view: View<Parliament>,
): Lesson | undefined {
  switch (view.violation?.invariant) {
    case undefined:
      return election && (recovery(election, view) ?? steadyState(election, passages, view));
    case "agree":
      return conflictIn(election, passages, view);
    case "gaps":
      return { decree: findGap(view.states)?.empty ?? 1 };
    case "linearizable":
      return { shared: view.violation.on.filter((id) => view.nodes.includes(id)) };
    default:
      return {};
  }
}

function conflictIn(
  election: Election | undefined,
  passages: readonly Passage[],
  view: View<Parliament>,
): Lesson | undefined {
  const conflict = findConflict(view.states);
  if (!conflict) return undefined;
  const { one } = conflict;
  const report = election?.reports.find(({ votes }) => votes.some(({ number }) => number === one.number));
  const overwritten = view.rules.latestVote ? undefined : passages.find(({ number }) => number === one.number);
  const reporter = overwritten?.voters.find((id) => id === report?.from);
  const arrow = (from: string, to: string, ballot: number): BoardArrow => ({
    id: `to ${to}`,
    from,
    to,
    tint: tintOf(ballot),
    weight: "thick",
  });
  return {
    decree: one.number,
    overwritten,
    reporter,
    arrows: election &&
      overwritten && [
        reporter !== undefined && arrow(earlierVoteId(reporter), `promise ${reporter}`, overwritten.ballot),
        arrow(`promise ${election.president}`, cellId(election.president, one.number), election.ballot),
      ],
  };
}

/** A new president is still finishing its predecessor's decrees. */
function recovery({ president, reports }: Election, view: View<Parliament>): Lesson | undefined {
  const { reign } = view.stateOf(president);
  const inherited = reign?.polls.filter(({ number }) => number <= reign.from) ?? [];
  const reporterOf = (number: number): NodeId | undefined =>
    reports.findLast(({ votes }) => votes.some((vote) => vote.number === number))?.from;
  const found = inherited.find(({ number }) => reporterOf(number) !== undefined);
  const gap = inherited.find(({ number }) => reporterOf(number) === undefined);
  const reporter = found && reporterOf(found.number);
  const on = [gap, found].flatMap((poll) => (poll ? [cellId(president, poll.number)] : []));
  if (on.length === 0) return undefined;
  const isKept = view.rules.latestVote;
  const sentences = [
    found &&
      `It ${isKept ? "repeats" : "ignores"} ${reporter === president ? "its own" : `${reporter}'s`} vote on entry ${found.number}.`,
    gap && `It fills the gap at ${gap.number} with a blank.`,
  ];
  const arrow: BoardArrow | undefined =
    found && reporter !== undefined && reporter !== president
      ? {
          id: "report",
          from: cellId(reporter, found.number),
          to: cellId(president, found.number),
          weight: "thick",
          state: isKept ? undefined : "lost",
        }
      : undefined;
  return {
    focus: {
      on,
      title: `${latinise(president)} finishes the open entries`,
      text: latinise(sentences.filter(Boolean).join(" ")),
    },
    shared: reporter === undefined ? [] : [reporter],
    arrows: arrow && [arrow],
  };
}

/** A president has passed a second decree, or is about to, on the strength of its first promises. */
function steadyState(
  { president, ballot }: Election,
  passages: readonly Passage[],
  view: View<Parliament>,
): Lesson | undefined {
  const { reign } = view.stateOf(president);
  const own = [...passages.filter((one) => one.ballot === ballot), ...(reign?.polls ?? [])];
  const isBusy = own.filter(({ number }) => number > (reign?.from ?? Infinity)).length > 1;
  const isPlain = !view.live && view.settings.reading === "decree" && !view.settings.preVote && view.down.length === 0;
  if (!isBusy || !isPlain || own.length === reign?.polls.length) return undefined;
  return {
    focus: { on: [president], title: "Elect a leader once", text: "Each entry then takes one round trip, not two." },
  };
}
