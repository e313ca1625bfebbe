// Chooses the callout: why the latest ballot has its decree or, for a violated invariant, what has gone wrong.
import { type BoardFocus, type NodeId, type Snapshot, type View } from "../lab-kit";
import { type Attempt, isPoll, latestReport, type Poll, PROPOSAL, quorumId, voteId } from "./attempts";
import { chosenDecrees, isSuccessful, priestViews, recordedDecrees } from "./properties";
import { type Synod, voteOf } from "./state";

export interface Callout extends BoardFocus {
  readonly conflict?: true;
  /** The priests that link two ballots. Their columns are lit. */
  readonly shared?: readonly NodeId[];
  /** The earlier ballots that must stay in the picture. */
  readonly cites?: readonly Attempt[];
}

export function calloutOf(attempts: readonly Attempt[], view: View<Synod>): Callout | undefined {
  const polls = attempts.filter(isPoll);
  const latest = attempts.at(-1);
  if (view.violation) return evidenceFor(view.violation.invariant, attempts, view);
  return latest && (isPoll(latest) ? constraintOn(latest, polls, view) : preemption(latest, polls));
}

/** Returns the marks and ballots that show an invariant's violation, if there are any. */
export function evidenceFor(
  invariant: string,
  attempts: readonly Attempt[],
  world: Snapshot<Synod>,
): Callout | undefined {
  const polls = attempts.filter(isPoll);
  const latest = attempts.at(-1);
  if (invariant === "agreement") return twoDecrees(polls);
  if (invariant === "written") return earlyRecord(polls, world);
  if (invariant !== "B3" || !latest || !isPoll(latest)) return undefined;
  return ignoredVote(latest, polls) ?? lostVote(latest, polls);
}

/** Returns the latest vote that a ballot's quorum reported, and the ballot in which it was cast. */
function sourceOf(poll: Poll, polls: readonly Poll[]) {
  const report = latestReport(poll);
  const source = polls.find(({ number, ballot }) => number === report?.ballot && ballot.decree === report.decree);
  return (
    report &&
    source && { report, link: { shared: [report.priest], cites: [source], on: [voteId(source, report.priest)] } }
  );
}

function ignoredVote(poll: Poll, polls: readonly Poll[]): Callout | undefined {
  const found = sourceOf(poll, polls);
  if (!found || found.report.decree === poll.ballot.decree) return undefined;
  const { decree } = found.report;
  return {
    ...found.link,
    title: `${poll.president} ignores the vote for ${decree}`,
    text: `But ${decree} may have been chosen.`,
  };
}

function lostVote({ number, ballot, heard, president }: Poll, polls: readonly Poll[]): Callout | undefined {
  for (const earlier of polls) {
    const priest = earlier.forgotten.find((one) => heard.includes(one));
    if (priest === undefined || earlier.number >= number || earlier.ballot.decree === ballot.decree) continue;
    return {
      on: [voteId(earlier, priest)],
      title: `${priest} forgot its vote for ${earlier.ballot.decree}`,
      text: `So ${president} proposes ${ballot.decree}.`,
      shared: [priest],
      cites: [earlier],
    };
  }
  return undefined;
}

function twoDecrees(polls: readonly Poll[]): Callout | undefined {
  const [first, ...later] = polls.filter(({ ballot }) => isSuccessful(ballot));
  const second = later.find(({ ballot }) => ballot.decree !== first?.ballot.decree);
  if (!first || !second) return undefined;
  const shared = first.ballot.voters.filter((priest) => second.heard.includes(priest));
  const title = `Both ${first.ballot.decree} and ${second.ballot.decree} are chosen`;
  const twins = polls.filter(
    (poll) => poll.number < second.number && polls.some((other) => other !== poll && other.number === poll.number),
  );
  const [twin] = twins;
  if (twin) {
    const text = `Two ballots had the number ${twin.number}, so ${second.president} had to guess which vote was newer.`;
    return { on: [quorumId(second), quorumId(first)], title, text, cites: [first, ...twins] };
  }
  const on = [quorumId(first), quorumId(second)];
  const text = causeOfConflict(first, second, shared);
  return { on, title, text, conflict: true, shared, cites: [first, second] };
}

function causeOfConflict(first: Poll, second: Poll, [link]: readonly NodeId[]): string {
  const old = first.ballot.decree;
  const { president } = second;
  if (first.number === second.number)
    return `Both ballots have the number ${first.number}, so neither outranks the other.`;
  if (link === undefined) return `No voter took part in both ballots.`;
  if (latestReport(second)?.decree === old) return `${president} ignored the vote for ${old}.`;
  if (first.forgotten.includes(link)) return `${link} forgot its vote for ${old}.`;
  return `${link} voted in ballot ${first.number} after joining ballot ${second.number}.`;
}

function earlyRecord(polls: readonly Poll[], view: Snapshot<Synod>): Callout | undefined {
  const chosen = chosenDecrees(priestViews(view));
  const poll = polls.findLast(
    ({ president, ballot: { decree } }) =>
      view.stateOf(president).ledger.outcome === decree && !chosen.includes(decree),
  );
  return (
    poll && {
      on: [quorumId(poll)],
      title: `${poll.president} records ${poll.ballot.decree} too early`,
      text: "Part of its quorum has not voted.",
      cites: [poll],
    }
  );
}

/** Returns whether the president has heard of votes for different decrees. */
const isContested = ({ heard, replies }: Attempt): boolean =>
  new Set(heard.flatMap((priest) => replies.get(priest)?.decree ?? [])).size > 1;

/** B3: the latest vote that the quorum reports determines the decree. */
function constraintOn(poll: Poll, polls: readonly Poll[], view: View<Synod>): Callout | undefined {
  const { president, wish, ballot } = poll;
  const { decree } = ballot;
  const { report, link } = sourceOf(poll, polls) ?? {};
  if (link && report?.decree === decree) {
    const { priest } = report;
    const hasRestarted = view.steps.some(
      (step) => step.kind === "crash" && step.node === priest && voteOf(step.stateOf(priest))?.ballot === report.ballot,
    );
    if (hasRestarted && priest !== president && !view.down.includes(priest)) {
      const text = `Its vote was on disk, so ${president} proposes ${decree}.`;
      return { ...link, title: `${priest} restarted, and remembers ${decree}`, text };
    }
    if (isContested(poll) && view.rules.B1 && !isSuccessful(ballot))
      return { ...link, title: "The latest vote counts", text: `So ${president} must propose ${decree}.` };
    if (wish !== null && wish !== decree && !isContested(poll)) {
      const text = `${president} hears of a vote for ${decree}, so it drops ${wish}.`;
      return {
        ...link,
        on: [view.live ? PROPOSAL : quorumId(poll)],
        title: `${president} adopts the earlier vote`,
        text,
      };
    }
    if (!isSuccessful(ballot) && polls.every((one) => one.refusals.size === 0))
      return { ...link, title: `${decree} may have been chosen`, text: `So ${president} proposes it again.` };
  }
  if (!isSuccessful(ballot)) return preemption(poll, polls);
  // In a turn, the votes have a label that says so, and the only room for a callout is in a bystander's column.
  if (view.live) return undefined;
  const isKnown = recordedDecrees(priestViews(view)).length > 0;
  return {
    on: [quorumId(poll)],
    title: isKnown ? `${decree} is chosen` : `${decree} is chosen, and nobody knows`,
    text: isKnown ? "A whole quorum has voted for it." : `${president} has not received the votes yet.`,
  };
}

/** A promise to the latest ballot has cost the one before it a vote. */
function preemption(latest: Attempt, polls: readonly Poll[]): Callout | undefined {
  const earlier = polls.findLast(({ number }) => number < latest.number);
  const priest = earlier?.ballot.opened.find((id) => earlier.refusals.get(id) === latest.number);
  if (!earlier || priest === undefined || polls.some(({ ballot }) => isSuccessful(ballot))) return undefined;
  return {
    on: [voteId(earlier, priest)],
    title: `Ballot ${latest.number} blocks ballot ${earlier.number}`,
    text: `${priest} has promised ${latest.president} to ignore older ballots.`,
    shared: [priest],
    cites: [earlier],
  };
}
