// The lesson of a chart that has no written one. It visits a few of the study's findings, makes each picture's moves or
// else changes one of its settings, and concludes with their claims.
import { joinList } from "#base/text";
import type { ParameterValue } from "#simulator/kernel/model";
import { arrangeControls } from "#simulator/lab-kit/charts/arrange-controls";
import { formatParameterValue } from "#simulator/lab-kit/charts/measure-chart";
import type { StudyFinding } from "#simulator/lab-kit/charts/study";
import { axisValues } from "#simulator/lab-kit/charts/study-curves";
import { allFindings, groupFindings } from "#simulator/lab-kit/charts/study-parts";
import type { Parameter } from "#simulator/lab-kit/lab";
import type { NextMove } from "#simulator/views/chart/drawing";
import type { WalkedPassage } from "#programs/wire/run";
import {
  changedSettings,
  changeSetting,
  hasSteps,
  openStudy,
  questionOf,
  type StudyState,
  withMove,
} from "./study-state";

const FINDINGS_MAX = 4;
/** A numeric setting is tried at one of this many evenly spaced values. */
const TRIED_VALUES = 5;

/** The passage that awaits the reader. */
interface WalkthroughStop {
  readonly title: string;
  /** The words before the picture's own headline. */
  readonly before: string;
  /** The question that the button answers. */
  readonly after: string;
  readonly label: string;
  /** Returns the state that the button leads to, in whose article this passage has `headline`. */
  take(headline: string): StudyState;
}

type Step = Pick<WalkthroughStop, "after" | "label"> &
  Pick<WalkedPassage, "kind" | "setting"> & { readonly state: StudyState };

export const hasWalkthrough = ({ host, finding }: StudyState): boolean => !host.acts && !finding.picture?.card;

/** Returns the findings that the reader has seen, in order, including any that they chose from the menu. */
function visitedFindings({ host, finding, article = [] }: StudyState): readonly StudyFinding[] {
  const earlier = article.flatMap((passage) => allFindings(host).filter(({ id }) => id === passage.finding));
  return [...new Set([...earlier, finding])];
}

/** Returns the next option of a choice, or a number that is well away from the current one but not at the limit. */
function otherValue(parameter: Parameter, current: ParameterValue | undefined): ParameterValue | undefined {
  const values = axisValues(parameter, undefined, TRIED_VALUES);
  if (typeof current !== "number") return values[(values.findIndex((one) => one === current) + 1) % values.length];
  const inner = values.length === TRIED_VALUES ? values.slice(1, -1) : values;
  return 2 * current <= Number(inner.at(-1)) ? inner.at(-1) : inner[0];
}

const describeValue = (parameter: Parameter, value: ParameterValue | undefined): string =>
  typeof value === "string" ? `“${formatParameterValue(parameter, value)}”` : formatParameterValue(parameter, value);

/** Only a setting that the finding names is known to matter to it. None is tried twice. */
function experiment(state: StudyState): Step | undefined {
  const { finding, settings, article = [] } = state;
  const named = finding.controls ?? Object.keys(finding.at);
  const parameter = arrangeControls(state, 0).below.find(
    ({ id }) => named.includes(id) && article.every(({ setting }) => setting !== id),
  );
  const value = parameter && otherValue(parameter, settings[parameter.id]);
  if (!parameter || value === undefined || value === settings[parameter.id]) return undefined;
  const from = describeValue(parameter, settings[parameter.id]);
  const to = describeValue(parameter, value);
  return {
    kind: "setting",
    setting: parameter.id,
    after: `${parameter.help ?? ""} What if “${parameter.title}” were ${to} instead of ${from}?`.trim(),
    label: parameter.kind === "switch" ? `Switch it ${to}` : `Try ${to}`,
    state: changeSetting(state, parameter.id, value),
  };
}

/** The conclusion's claims are about the findings' own settings, so the picture beside it has to have them. */
const atOwnSettings = (state: StudyState): StudyState => ({
  ...state,
  settings: openStudy(state.host, { scenario: state.finding.id }).settings,
});

/** Says which of the reader's changes a step is about to take back. */
function undoneBy(state: StudyState, onward: StudyState): string {
  if (onward.study !== state.study) return "";
  const own = atOwnSettings(state).settings;
  const undone = state.study.parameters
    .filter(({ id }) => state.settings[id] !== own[id] && state.settings[id] !== onward.settings[id])
    .map((parameter) => `“${parameter.title}” to ${describeValue(parameter, onward.settings[parameter.id])}`);
  return undone.length > 0 ? `The next step resets ${joinList(undone)}.` : "";
}

function stepFrom(state: StudyState, next: NextMove | undefined, isFirst: boolean): Step {
  const { host } = state;
  if (next && hasSteps(state)) return { kind: "move", after: "", label: next.label, state: withMove(state, next.move) };
  const tried = isFirst && changedSettings(state).length === 0 ? experiment(state) : undefined;
  if (tried) return tried;
  const visited = visitedFindings(state);
  const following = visited.length < FINDINGS_MAX && groupFindings(host).featured.find((one) => !visited.includes(one));
  const onward = following ? openStudy(host, { scenario: following.id }) : atOwnSettings(state);
  const after = undoneBy(state, onward);
  if (!following) return { kind: "end", after, label: "Sum up", state: onward };
  const question = questionOf(following);
  const label = question ? `Next: ${question}` : "Next finding";
  return { kind: "finding", after, label, state: onward };
}

/** Returns what to say in place of a headline that repeats the previous passage, or undefined if it is all news. */
export function newsIn({ finding, article = [] }: StudyState, headline: string): string | undefined {
  const { finding: previous, text = "" } = article.at(-1) ?? {};
  if (previous !== finding.id || text === "" || headline === "") return undefined;
  if (text.endsWith(headline)) return "The conclusion stands.";
  return headline.startsWith(text) ? headline.slice(text.length).trim() : undefined;
}

/**
 * `next` is the move that the picture suggests, and `isSettled` whether it has stopped computing and moving. Returns
 * undefined once the walkthrough is over.
 */
export function walkthroughStop(
  state: StudyState,
  next: NextMove | undefined,
  isSettled: boolean,
): WalkthroughStop | undefined {
  const { study, finding, article = [] } = state;
  const isFirst = article.at(-1)?.finding !== finding.id;
  if (!isFirst && article.at(-1)?.kind === "end") return undefined;
  const changes = changedSettings(state).join(", ");
  // A finding's title may be a verdict, so it waits for the picture to bear it out.
  const heading = questionOf(finding) ?? (isSettled && !next ? finding.title : study.title);
  // An entry has introduced the finding with which it opens.
  const before = isFirst && article.length > 0 ? (finding.premise ?? "") : "";
  const title = changes || (isFirst ? heading : "");
  const { state: onward, ...step } = stepFrom(state, next, isFirst);
  const take = (headline: string): StudyState => {
    const text = `${before} ${newsIn(state, headline) ?? headline}`.trim();
    return { ...onward, article: [...article, { ...step, finding: finding.id, title, text }] };
  };
  return { title, before, after: step.after, label: step.label, take };
}

/** Each claim is verified for its finding's own settings, whatever the reader has changed. */
export const conclusionOf = (state: StudyState): readonly string[] => visitedFindings(state).map(({ claim }) => claim);
