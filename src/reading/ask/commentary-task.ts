// The task of writing a paper's commentary, one part after another. Each remark is saved as it arrives, and what is
// still to be written follows from what has been saved, so the work can be taken up again after any interruption.
import type { TextSpan } from "../anchors/searchable-text";
import type { CommentaryAddition } from "../remarks/commentary-file";
import type { WrittenRemark } from "../remarks/remark";
import { briefMarkdown, type CommentarySetting, readCommentaryReply, writeRemark } from "./commentary-reply";
import { type CommentaryRequest, commentaryRequests, formReminder } from "./commentary-request";
import { cutOff, retryable } from "./failures";
import {
  type Exchange,
  followingUp,
  type Limits,
  type Outcome,
  pastedModel,
  type Prepared,
  type Received,
} from "./task";

/** The paper, and what its commentary's file has so far. */
export interface CommentarySubject extends CommentarySetting {
  readonly title: string;
  readonly consentKey: string;
  readonly language: string | undefined;
  readonly hasBrief: boolean;
  /** The passages that have a remark. */
  readonly remarked: readonly TextSpan[];
  /** The passages whose remarks the reader has deleted. */
  readonly deleted: readonly TextSpan[];
}

export interface CommentaryProgress {
  /** The paper to which the offsets refer. */
  readonly consentKey: string;
  /** The offset in its text up to which replies have been complete. */
  readonly covered: number;
  readonly hasBrief: boolean;
  /** The passages that have a remark, saved or not. */
  readonly remarked: readonly TextSpan[];
  readonly replyCount: number;
  /** The number of remarks that could not be placed. */
  readonly droppedCount: number;
  /** The brief and the remarks read from the current reply, whose start may yet prove to be reasoning. */
  readonly sources: readonly string[];
  /** The Markdown that has been saved for them. */
  readonly written: readonly string[];
  /** A reply in which nothing was found, and which the next request asks to have in the right form. */
  readonly unreadable?: string | undefined;
}

export type CommentaryChange = CommentaryAddition & { readonly model: string };

/** Returns one addition that has the effect of two. */
export function combinedAdditions(earlier: CommentaryAddition, later: CommentaryAddition): CommentaryAddition {
  const { withdrawn = [] } = later;
  return {
    brief: withdrawn.includes(earlier.brief ?? "") ? later.brief : (earlier.brief ?? later.brief),
    remarks: [...earlier.remarks.filter(({ markdown }) => !withdrawn.includes(markdown)), ...later.remarks],
    isFinished: earlier.isFinished || later.isFinished,
    withdrawn: [...(earlier.withdrawn ?? []), ...withdrawn],
  };
}

export const noProgress: CommentaryProgress = {
  consentKey: "",
  covered: 0,
  hasBrief: false,
  remarked: [],
  replyCount: 0,
  droppedCount: 0,
  sources: [],
  written: [],
};

/** A normal reply has about 20,000 characters. */
const replyLengthMax = 80_000;
/** A reply that was cut off is continued unasked only if it got this far, since each request may cost something. */
const progressMin = 3;
/** A model may forget to say that it is done. It is if its remarks reach this share of their part. */
const coveredShare = 0.85;
/** A longer reply has remarks, even if none could be read. */
const silenceLengthMax = 300;

const excerptNote = "The model wrote this from the start and the end of the paper, because no more would fit.";

const reachOf = ({ covered, remarked }: CommentaryProgress, { deleted }: CommentarySubject): number =>
  Math.max(covered, ...[...remarked, ...deleted].map(({ end }) => end));

export function commentaryTask(
  subject: CommentarySubject,
  before: CommentaryProgress,
): Prepared<CommentaryProgress, CommentaryChange> {
  const { title, consentKey, remarked, passages } = subject;
  const kept = before.consentKey === consentKey ? before : noProgress;
  const hasBrief = kept.hasBrief || subject.hasBrief;
  const progress = { ...kept, consentKey, remarked, hasBrief, sources: [], written: [] };
  const requestsWithin = ({ room, takesPictures }: Limits): readonly CommentaryRequest[] | undefined => {
    const drawings = passages.floats
      .filter(({ name }) => takesPictures && !name.startsWith("Table"))
      .map(({ name, line }) => ({ name, page: line.page }));
    const from = reachOf(progress, subject);
    return commentaryRequests(
      { ...subject, paper: passages.paper, from, needsBrief: !progress.hasBrief, drawings },
      room,
    );
  };
  if (requestsWithin({ room: Infinity, takesPictures: false })?.length === 0)
    return { kind: "done", changes: [{ model: "", remarks: [], isFinished: true }] };
  const exchange = (limits: Limits): Exchange<CommentaryProgress, CommentaryChange> | undefined => {
    const { unreadable, replyCount } = progress;
    const requests = requestsWithin(limits) ?? [];
    const [request] = requests;
    if (!request) return undefined;
    const count = replyCount + requests.length;
    // The reminder makes sense without the end of the reply, if that does not fit.
    const spare = Math.max(limits.room - request.text.length - formReminder.length, 1);
    return {
      request: {
        messages: unreadable
          ? followingUp(request.text, unreadable.slice(0, spare), formReminder)
          : [{ role: "user", text: request.text }],
        crops: request.crops,
        scope: count > 1 ? `part ${replyCount + 1} of ${count}` : undefined,
        replyLengthMax,
      },
      read: (reply, now) => read(subject, request, reply, { start: progress, now }),
    };
  };
  return {
    kind: "task",
    consentKey,
    contents: { title, hasPaper: true, extras: "", neededCrops: [] },
    progress,
    exchange,
  };
}

/** Places new remarks, and skips those whose passages have or had one already. */
function place(sources: readonly string[], subject: CommentarySubject, before: CommentaryProgress) {
  const remarked = [...before.remarked];
  const remarks: WrittenRemark[] = [];
  let { droppedCount } = before;
  for (const source of sources) {
    const remark = writeRemark(source, subject);
    if (!remark) {
      droppedCount++;
      continue;
    }
    const { span, heading, markdown } = remark;
    if (remarked.some(({ start, end }) => start <= span.start && span.start < end)) continue;
    if (subject.deleted.some(({ start, end }) => start < span.end && span.start < end)) continue;
    remarked.push(span);
    remarks.push({ heading, markdown });
  }
  return { remarks, progress: { ...before, remarked, droppedCount } };
}

/** `start` is the progress when the request was sent, and `now` includes what has been read of its reply. */
function read(
  subject: CommentarySubject,
  { end, isExcerpt }: CommentaryRequest,
  { text, model, ending }: Received,
  { start, now: latest }: Readonly<Record<"start" | "now", CommentaryProgress>>,
): Outcome<CommentaryProgress, CommentaryChange> {
  const reply = readCommentaryReply(text, ending === "whole");
  const sources = [...(reply.brief === undefined ? [] : [reply.brief]), ...reply.remarks];
  // A closing tag has shown that what came before it was reasoning.
  const isRetracted = latest.sources.some((source) => !sources.includes(source));
  const now = isRetracted ? start : latest;
  const withdrawn = isRetracted ? latest.written : [];
  const markdown = !now.hasBrief && reply.brief !== undefined ? briefMarkdown(reply.brief, subject) : "";
  const brief = markdown === "" ? undefined : isExcerpt ? `${markdown}\n\n${excerptNote}` : markdown;
  const unread = reply.remarks.filter((source) => !now.sources.includes(source));
  const { remarks, progress: placed } = place(unread, subject, now);
  const texts = [...(brief === undefined ? [] : [brief]), ...remarks.map((remark) => remark.markdown)];
  const changes = texts.length + withdrawn.length > 0 ? [{ model, brief, remarks, withdrawn, isFinished: false }] : [];
  const hasBrief = now.hasBrief || brief !== undefined;
  const progress = { ...placed, hasBrief, sources, written: [...now.written, ...texts], unreadable: undefined };
  if (ending === "open" || ending === "broken") return { progress, changes, next: "more" };

  const from = reachOf(start, subject);
  const added = progress.remarked.length - start.remarked.length;
  const isFarEnough = added > 0 && (reply.hasEnded || reachOf(progress, subject) - from >= coveredShare * (end - from));
  // A model may find nothing to say about one part, but neither about a whole paper nor at such length.
  const isSilent =
    reply.hasEnded && reply.remarks.length === 0 && start.remarked.length > 0 && text.length < silenceLengthMax;
  const isComplete = end === from ? progress.hasBrief : isFarEnough || isSilent;
  const counted = { ...progress, replyCount: progress.replyCount + 1 };
  if (isComplete) return { progress: { ...counted, covered: end }, changes, next: "more" };
  if (added >= (model === pastedModel ? 1 : progressMin)) return { progress: counted, changes, next: "more" };
  if (added > 0 || ending === "cutOff") return { progress, changes, next: cutOff(model) };
  if (start.unreadable === undefined)
    return { progress: { ...progress, droppedCount: start.droppedCount, unreadable: text }, changes, next: "more" };
  const author = model === pastedModel ? "That text" : `${model}’s reply`;
  return { progress, changes, next: retryable(`${author} has no new remark on a passage of this paper.`) };
}
