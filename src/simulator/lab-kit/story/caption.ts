// Writes the caption for a *beat*: a group of consecutive steps that is animated as one. Its headline stays on screen
// while the beat plays. A *key step* is a step that the scenario names.
import { deepEqual } from "#simulator/kernel/canonical";
import { nodeList, type Phrase, phrase } from "#simulator/kernel/phrase";
import type { TraceEvent } from "#simulator/kernel/trace";
import { narrate } from "#simulator/views/narration";
import { formatPhrase, type Presenter } from "#simulator/views/presenter";
import { type Beat, type BeatRoles, castOf } from "#simulator/views/diagram/beats";
import { messageLabel } from "#simulator/views/diagram/message-label";
import { sharePredicate, withSharedSubject } from "#simulator/views/shared-subject";
import { splitPhrase, stepSummaryOf } from "./step-summary";
import { plainBeatAt, type Story } from "./story";

export interface BeatCaption {
  readonly cast: BeatRoles;
  /** What happens: “S2 and S3 grant their votes to S1.” */
  readonly headline: Phrase;
  /** What else can be seen to happen, such as the messages that the step sends. May be empty. */
  readonly detail: Phrase;
  /** Why it happens. During playback it is shown only at key steps. */
  readonly reason: Phrase;
  readonly section: string | undefined;
  /** The title of the key step that ends the beat. */
  readonly keyTitle: string | undefined;
  /** Whether the headline is a routine sentence, in which case the key step's title explains why the step matters. */
  readonly isUsual: boolean;
}

/**
 * The maximum length of a headline in characters. A longer one keeps its first sentence; the rest becomes the detail.
 */
const HEADLINE_MAX = 110;

/** The picture, its animation, the caption and the slider all ask for the same beat's caption, one after the other. */
const latest = new WeakMap<
  Story,
  { readonly beat: Beat; readonly presenter: Presenter; readonly caption: BeatCaption }
>();

export function captionOf(story: Story, beat: Beat, presenter: Presenter): BeatCaption {
  const known = latest.get(story);
  if (known?.presenter === presenter && deepEqual(known.beat, beat)) return known.caption;
  const caption = writeCaption(story, beat, presenter);
  latest.set(story, { beat, presenter, caption });
  return caption;
}

function writeCaption(story: Story, beat: Beat, presenter: Presenter): BeatCaption {
  const { run } = story;
  if (beat.summary !== undefined) {
    const last = { from: plainBeatAt(story, beat.to - 1)?.from ?? beat.from, to: beat.to };
    const words = { headline: phrase`${beat.summary}`, detail: [], reason: [], section: undefined };
    return { ...writeCaption(story, last, presenter), ...words };
  }
  const keyTitle = story.keySteps.get(beat.to)?.title;
  const isHighlight = keyTitle !== undefined || story.violations.includes(beat.to);
  const cast = castOf(run, beat, isHighlight, presenter);
  const summarize = (event: TraceEvent) => stepSummaryOf(story, event, presenter);
  const { phrase: lead, reason = [], section, usual } = summarize(cast.lead);
  const isTold = (event: TraceEvent): boolean => event === cast.lead || sharePredicate(summarize(event).phrase, lead);
  const told = cast.events.filter(isTold);
  // Mention one more event of the beat if it sent messages of its own.
  const aside = cast.events.findLast((event) => event.sent.length > 0 && !told.includes(event));
  const [ownSends = []] = narrate(cast.lead, run.worlds, presenter).sent;
  const sends = sendsOf(story, cast, ownSends, presenter);
  const sentences = told.map((event) => summarize(event).phrase);
  // At a highlighted step the diagram hides the outgoing messages, so the caption omits them too.
  const hidesSends = isHighlight && cast.lead.action.type === "deliver";
  const whole = withSharedSubject(lead, sentences, run.model.nodes);
  const [headline, overflow] =
    formatPhrase(whole, presenter).length > HEADLINE_MAX ? splitPhrase(whole, /\. /) : [whole, []];
  return {
    cast: isHighlight
      ? { ...cast, events: cast.events.filter(({ node }) => told.some((one) => one.node === node)) }
      : cast,
    headline,
    detail: overflow.length > 0 ? overflow : hidesSends ? [] : aside ? summarize(aside).phrase : sends,
    reason: deepEqual(reason, ownSends) ? [] : reason,
    section,
    keyTitle,
    isUsual: usual === true,
  };
}

/** Extends `sentence`, which describes the main event's messages, to the other nodes that send the same message. */
function sendsOf({ run }: Story, { lead, events }: BeatRoles, sentence: Phrase, presenter: Presenter): Phrase {
  const [first] = lead.sent;
  if (sentence.length === 0 || !first) return [];
  const label = messageLabel(first, presenter);
  const alike = events.flatMap(({ sent }) => sent).filter((packet) => messageLabel(packet, presenter) === label);
  const senders = run.model.nodes.filter((node) => alike.some(({ from }) => from === node));
  return senders.length > 1 ? phrase`${nodeList(senders)} each send “${label}”.` : sentence;
}

/** The time that a viewer needs to notice a new caption, and then to read each word. */
const GLANCE_MS = 700;
const WORD_MS = 220;
const BEAT_MS_MAX = 7000;

/** Returns how long a caption stays on screen at normal speed. */
export function readingMsOf(
  { headline, detail, reason, keyTitle }: Pick<BeatCaption, "headline" | "detail" | "reason" | "keyTitle">,
  presenter: Presenter,
): number {
  const words = (text: Phrase): number => formatPhrase(text, presenter).split(/\s+/).filter(Boolean).length;
  // The detail and the reason are skimmed during playback. A viewer who wants to study them can pause.
  const skimmed = words(detail) + (keyTitle === undefined ? 0 : keyTitle.split(" ").length + words(reason));
  return Math.min(GLANCE_MS + WORD_MS * (words(headline) + skimmed / 2), BEAT_MS_MAX);
}
