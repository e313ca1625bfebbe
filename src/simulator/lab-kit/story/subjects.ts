// Chooses which nodes or shapes the diagram highlights at a scenario's key step or at a violation. Whatever a
// simulation declares (`LabMoment.subjects`, `Presenter.callout`) takes precedence over what is derived from the run.
import type { Phrase } from "#simulator/kernel/phrase";
import type { NodeId } from "#simulator/kernel/protocol";
import { isRunning } from "#simulator/kernel/world";
import { applyVocabulary, formatPhrase, type Presenter, violationTitle } from "#simulator/views/presenter";
import { type PropertyReport, propertyReports } from "#simulator/views/property-reports";
import type { Diagram } from "#simulator/views/diagram/diagram";
import { summaryOf } from "#simulator/views/diagram/keyframe";
import type { Focus } from "#simulator/views/diagram/staging";
import { isUserLab } from "../user-lab";
import type { BeatCaption } from "./caption";
import { victimsAt } from "./ending";
import type { Story } from "./story";
import { violationsUpTo } from "./violations";

/** Returns the violation to report in the state where it first occurs. */
export function violationAt(story: Story, state: number, presenter: Presenter): PropertyReport | undefined {
  if (!story.violations.includes(state)) return undefined;
  const [latest] = violationsUpTo({ ...story, cursor: state });
  return propertyReports(story.run, story.verdicts, state, presenter).find(({ id }) => id === latest?.property.id);
}

/**
 * Marks the nodes that a violation's sentence names. In a user's simulation, it prefers the people who hold a wrong
 * answer in the pictured state, `cursor`. A callout from the invariant itself takes precedence over both.
 */
export function violationFocus(
  story: Story,
  state: number,
  diagram: Diagram,
  presenter: Presenter,
  cursor = state,
): Focus | undefined {
  const { events, model } = story.run;
  const report = violationAt(story, state, presenter);
  if (!report) return undefined;
  const { violation, title } = report;
  const headline = formatPhrase(violation, presenter);
  const summary = summaryOf(diagram).replace(/\.$/, "");
  const named = [nodesIn(violation), nodesInText(headline, model.nodes), nodesInText(summary, model.nodes)];
  return {
    tone: "violation",
    actor: events[state - 1]?.node,
    ...(isUserLab(story.lab) && { shapes: victimsAt(story, cursor) }),
    nodes: named.find(({ length }) => length > 0) ?? [],
    callout: repeats(summary, headline) ? violationTitle(title) : summary,
  };
}

/** Marks the end of a run that will never reach its goal: the crashed or paused nodes, or else the last to act. */
export function deadEndFocus({ run }: Story, state: number): Focus {
  const world = run.worlds[state];
  const nodes = run.model.nodes.filter((node) => world && !isRunning(world, node));
  return { tone: "violation", actor: run.events[state - 1]?.node, nodes, callout: "No progress from here" };
}

/** Returns what to highlight at a key step, or undefined at any other step. `before` lays out the previous state. */
export function keyStepFocus(
  { keySteps }: Story,
  state: number,
  { cast, headline, isUsual }: BeatCaption,
  before: () => Diagram,
  presenter: Presenter,
): Focus | undefined {
  const keyStep = keySteps.get(state);
  if (!keyStep) return undefined;
  const { action, node, packet } = cast.lead;
  const others = [...(packet ? [packet.to] : []), ...("link" in action ? action.link : [])];
  const callout = applyVocabulary(isUsual ? keyStep.title : "", presenter);
  return {
    tone: "key",
    actor: keyStep.subjects?.nodes?.[0] ?? node,
    nodes: [...new Set([...(node === undefined ? others : [node]), ...nodesIn(headline)])],
    before: before(),
    ...keyStep.subjects,
    callout: repeats(callout, formatPhrase(headline, presenter)) ? "" : callout,
  };
}

/** Returns the first letters of each word, so that “crashes” matches “crashed”. Articles are skipped. */
const stemsOf = (text: string): readonly string[] =>
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [])
    .filter((word) => !/^(?:an?|the|its?|is|s)$/.test(word))
    .map((word) => word.slice(0, 4));

/** Returns whether a callout mostly repeats the headline. */
function repeats(callout: string, headline: string): boolean {
  const own = stemsOf(callout);
  const known = stemsOf(headline);
  return own.filter((stem) => !known.includes(stem)).length <= own.length / 5;
}

const nodesIn = (sentence: Phrase): readonly NodeId[] => [
  ...new Set(sentence.flatMap((part) => (part.kind === "node" ? [part.node] : []))),
];

/** Finds the names of nodes in plain text. A leading “A” is taken for the article, unless “and” follows. */
function nodesInText(text: string, nodes: readonly NodeId[]): readonly NodeId[] {
  const words = text.replace(/^A (?!and )/, "").split(/[^\p{L}\p{N}]+/u);
  return nodes.filter((node) => words.includes(node));
}
