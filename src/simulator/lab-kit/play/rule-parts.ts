// Teaches a rule in two parts. In the first, the reader predicts the step at which it decides, and then watches the run
// fail without it. The second states the rule, and plays the same moment with it.
import { conclusionAt } from "../story/conclusion";
import { divergenceOf } from "../story/divergence";
import { sentenceOf } from "../story/ending";
import type { Pair, Side } from "../story/pair";
import { decisionQuestion } from "./decision-question";
import { isUsersStep, type LessonPart, type LessonStop, moveAt, partAlong, stepsBetween } from "./lesson-part";
import { addedTo, highlightsIn, paragraphs, sentences, situationAt, stepWords, tellSteps } from "./narrator";
import type { Question } from "./walkthrough";

/** The reader watches at most this many steps before the decision. The opening tells the earlier ones. */
const LEAD_IN_STEPS = 8;

const outcomeOptions = ["Yes", { label: "No", reply: "A run can be lucky, but this one is not." }];

/** Returns the state in which a side's decision is about to be made, or an earlier one if the sides part sooner. */
function beforeDecision({ kept, broken }: Pair, side: Side): number {
  const limit = Math.min(side.decidedAt, side.to, divergenceOf(kept, broken));
  return stepsBetween(0, limit).findLast((at) => moveAt(side, at)) ?? 0;
}

/** Returns the earliest request or fault that is close enough to the decision, or else a step shortly before it. */
function leadIn(side: Side, asked: number): number {
  const near = stepsBetween(Math.max(asked - LEAD_IN_STEPS, 0), asked).filter((at) => moveAt(side, at));
  return near.find((at) => at === 0 || isUsersStep(side, at)) ?? near.at(-3) ?? near[0] ?? asked;
}

const peopleIn = ({ ending }: Side): string => sentences(...ending.filter(({ who }) => who !== "").map(sentenceOf));

/** Returns the title of the invariant that the pair violates. A run that is only stuck has broken no promise. */
export const promiseOf = ({ kept, harm }: Pair): string | undefined =>
  kept.run.model.properties.find(({ id }) => id === harm.property)?.title;

/** A request or a fault names its own button. */
const labelAt = (side: Side, at: number, label: string): string | undefined =>
  isUsersStep(side, at) ? undefined : label;

/** Sets the scene, and asks the question. Without one, it says which rule is missing, and asks about the outcome. */
function approachOf(pair: Pair, question: Question | undefined, isFirst: boolean): readonly LessonStop[] {
  const { broken, rule } = pair;
  const asked = beforeDecision(pair, broken);
  const from = leadIn(broken, asked);
  const earlier = tellSteps(broken, highlightsIn(broken, 0, from));
  const promise = isFirst ? promiseOf(pair) : undefined;
  const title = isFirst ? "What could go wrong?" : "A second danger";
  const scene = paragraphs(
    sentences(
      "Here is a new run",
      earlier && `*So far:* ${earlier}`,
      addedTo(earlier, situationAt(broken, from).headline),
    ),
    promise && `Whatever happens, one thing must stay true: “${promise}”.`,
  );
  const opening = { title, text: scene, label: labelAt(broken, from, "Play the run") };
  if (!question) {
    const removal = sentences(
      "This run drops one rule",
      rule.statement,
      rule.withoutIt && `Without that rule, ${rule.withoutIt}`,
    );
    return [
      {
        at: from,
        prompt: { ...opening, text: paragraphs(scene, removal, "Will anything go wrong?"), options: outcomeOptions },
      },
    ];
  }
  const { ask, options } = question;
  if (from === asked) return [{ at: from, prompt: { title, text: paragraphs(scene, ask), options } }];
  const told = tellSteps(broken, highlightsIn(broken, from + 1, asked));
  const state = sentences(told, addedTo(`${scene} ${told} ${ask}`, situationAt(broken, asked).headline));
  return [
    { at: from, prompt: opening },
    { at: asked, prompt: { title: "Now comes the step that matters", text: paragraphs(state, ask), options } },
  ];
}

function withoutRule(pair: Pair, isFirst: boolean): LessonPart {
  const { broken, harm, failsAt } = pair;
  const question = decisionQuestion(pair);
  const asked = beforeDecision(pair, broken);
  const approach = approachOf(pair, question, isFirst);
  const shortcut =
    question && sentences("To see what is at stake, we have switched a rule off", stepWords(broken, asked).what);
  const pauses = question !== undefined && asked + 1 < failsAt && moveAt(broken, asked + 1) !== undefined;
  const pause = {
    title: "Suppose that it goes the wrong way",
    text: sentences(shortcut, "Does that do any harm?"),
    answer: question?.answer,
    label: labelAt(broken, asked + 1, "Play on and see"),
  };
  const since = pauses ? asked + 1 : (approach.at(-1)?.at ?? 0);
  const story = sentences(pauses ? "" : shortcut, tellSteps(broken, highlightsIn(broken, since + 1, broken.to)));
  const cause = harm.cause || conclusionAt({ ...broken, cursor: broken.to });
  const people = peopleIn(broken);
  const outcome = addedTo(`${harm.headline} ${story} ${cause}`, people) && people;
  // A cause continues its headline, and often refers to it, so nothing comes between them.
  const end =
    question && !pauses
      ? { ...pause, text: paragraphs(story, `**${sentences(harm.headline)}** ${sentences(cause, outcome)}`.trim()) }
      : {
          title: harm.headline,
          text:
            paragraphs(sentences(cause), sentences(story && `*How it ended:* ${story}`, outcome)) ||
            "That is the harm that the missing rule allows.",
          answer: question ? undefined : "Yes",
        };
  return partAlong(broken, isFirst ? "Continue: what could go wrong?" : "Continue with a second danger", [
    ...approach,
    ...(pauses ? [{ at: asked + 1, prompt: pause }] : []),
    { at: broken.to, prompt: end },
  ]);
}

function withRule(pair: Pair): LessonPart {
  const { kept, rule } = pair;
  const from = beforeDecision(pair, kept);
  const question = decisionQuestion(pair);
  const { what, why } = stepWords(kept, from);
  const decision = question ? sentences(what, question.reason ?? why) : "";
  const outcome = peopleIn(kept) || situationAt(kept, kept.to).headline;
  const section = rule.section.startsWith("§") ? ` (${rule.section})` : "";
  const statement = {
    title: `The rule: “${rule.title}”${section}`,
    text: paragraphs(rule.statement, "The run has been rewound, and this time the rule applies."),
    label: "Replay it with the rule",
  };
  const end = {
    title: "This time, no harm is done",
    text: paragraphs(
      sentences(decision, outcome && `*In the end:* ${outcome}`),
      conclusionAt({ ...kept, cursor: kept.to }) ?? "That one rule made the whole difference.",
    ),
  };
  return partAlong(kept, "Go back, and do it right", [
    { at: from, prompt: statement },
    { at: kept.to, prompt: end },
  ]);
}

export const ruleParts = (pair: Pair, isFirst: boolean): readonly LessonPart[] => [
  withoutRule(pair, isFirst),
  withRule(pair),
];
