// The one account of what matters in a state. The story, free play, lessons, the terminal and assistants all show it.
import { escapeRegExp } from "#base/text";
import { brokenAssumptions, excusesFor } from "#simulator/kernel/assumptions";
import { nodeStatus } from "#simulator/kernel/world";
import { formatPhrase, type Presenter } from "#simulator/views/presenter";
import { excuseOf } from "#simulator/views/verdicts";
import type { Scenario } from "../lab";
import { worldAt } from "../lab-play";
import { isPossible, type LabPosition } from "../moves/moves";
import type { Outlook } from "../contract/contract";
import { subjectIs } from "../public/kit-waits";
import { conclusionAt } from "./conclusion";
import { genericSituation, genericWait } from "./generic-situation";
import { type JudgedPosition, violationsUpTo } from "./violations";

export interface StateAccount extends Outlook {
  /** Where the words come from. A conclusion's headline is the scenario's whole claim. */
  readonly source: "conclusion" | "violation" | "situation" | "generic";
}

interface Circumstances {
  /** Whether nothing more will happen without the user, apart from retries and heartbeats. */
  readonly isAtRest: boolean;
  /** The first state whose violations are still news. Defaults to the start of the run. */
  readonly since?: number;
  /** The scenario whose conclusion may apply. Free play has none. */
  readonly scenario?: Scenario;
}

type Position = LabPosition & JudgedPosition;

/** Matches a clause that says that a node has stopped. */
export const STOPPED = /\b(?:down|crash\w*|paused|stopped|without|not running|out of reach)\b/;

/** Returns whether a clause of the text both names the node and matches the pattern. */
export function reportsOn(text: string, node: string, pattern: RegExp, presenter: Presenter): boolean {
  const names = new RegExp(
    `\\b(?:${escapeRegExp(node)}|${escapeRegExp(presenter.word(node))})\\b`,
    node.length > 1 ? "i" : "",
  );
  return text.split(/[.:;]|, (?:and|but|so) /).some((clause) => pattern.test(clause) && names.test(clause));
}

/** Returns the scenario's conclusion, a recent violation, the simulation's own situation or a generic one. */
export function describeState(position: Position, circumstances: Circumstances): StateAccount {
  const account = chooseAccount(position, circumstances);
  return circumstances.scenario || account.source !== "situation" ? account : withStoppedNodes(account, position);
}

/** Adds the crashes and pauses that a situation leaves out, because in free play the user may stop any node. */
function withStoppedNodes(account: StateAccount, position: Position): StateAccount {
  const { lab, run } = position;
  const text = accountText(account);
  const isReported = (node: string): boolean => reportsOn(text, node, STOPPED, lab.presenter);
  const notes = (["down", "paused"] as const).flatMap((status) => {
    const nodes = run.model.nodes.filter((node) => nodeStatus(worldAt(position), node) === status && !isReported(node));
    return nodes.length > 0 ? `${subjectIs(nodes.map((node) => lab.presenter.word(node)))} ${status}.` : [];
  });
  return notes.length > 0 ? { ...account, detail: joinSentences(account.detail, ...notes) } : account;
}

function chooseAccount(position: Position, { isAtRest, since = 0, scenario }: Circumstances): StateAccount {
  const { lab } = position;
  const claim = scenario && conclusionAt({ ...position, scenario });
  if (claim !== undefined) return { source: "conclusion", headline: claim };
  const own = lab.situation(position, isAtRest);
  const violation = own?.tone === "bad" ? undefined : describeViolation(position, since);
  if (violation) return violation;
  // An older violation is no longer news, but good news must not hide it.
  const earlier = own?.tone === "good" ? describeViolation(position, 0) : undefined;
  if (earlier) return { ...earlier, offer: own?.offer && isPossible(position, own.offer) ? own.offer : undefined };
  const outlook = own ?? (isAtRest ? genericWait(position) : undefined) ?? genericSituation(position, since);
  const isStuck = isAtRest && outlook.isUnfinished === true && outlook.tone !== "good";
  const excuse = outlook.tone === "bad" ? brokenAssumptionAt(position) : undefined;
  return {
    ...outlook,
    source: own ? "situation" : "generic",
    ...((isStuck || excuse) && { detail: joinSentences(isStuck ? explainWait(outlook) : outlook.detail, excuse) }),
    settings: isStuck ? outlook.settings : undefined,
    offer: outlook.offer && isPossible(position, outlook.offer) ? outlook.offer : undefined,
  };
}

function describeViolation(position: Position, since: number): StateAccount | undefined {
  const { lab, run } = position;
  const recent = violationsUpTo(position).filter(({ at }) => at >= since);
  // Later violations usually follow from the first, and the headline should not change with each of them.
  const first = recent.find(({ at }) => at === recent.at(-1)?.at);
  if (!first) return undefined;
  const { id, title } = first.property;
  const headline = formatPhrase(lab.presenter.violation(id, run, first.at), lab.presenter);
  return {
    source: "violation",
    headline,
    detail: joinSentences(
      `“${title}” is violated.`,
      assumptionBefore(run, id, first.at) ?? excuseOf(run, id, first.at),
    ),
    tone: "bad",
  };
}

/** Names the broken assumption that preceded the latest violation. */
function brokenAssumptionAt(position: Position): string | undefined {
  const { run, cursor } = position;
  const [latest] = brokenAssumptions(run, cursor).length > 0 ? violationsUpTo(position) : [];
  return latest && assumptionBefore(run, latest.property.id, latest.at);
}

/** Unlike a list of verdicts, a picture has no step numbers to refer to. */
function assumptionBefore(run: Position["run"], invariant: string, step: number): string | undefined {
  const [broken] = excusesFor(run, invariant, step);
  return broken && `The design assumes that ${broken.assumption.text}, but here that was not so.`;
}

const joinSentences = (...sentences: readonly (string | undefined)[]): string => sentences.filter(Boolean).join(" ");

/** Returns the detail of a wait, with its section. */
export const explainWait = ({ detail = "", isUnfinished, section }: Outlook): string =>
  section && isUnfinished && !detail.includes(section) ? detail.replace(/\.$/, ` (${section}).`) : detail;

/** Returns an account as running text. */
export const accountText = ({ headline, detail }: Outlook): string => (detail ? `${headline} ${detail}` : headline);
