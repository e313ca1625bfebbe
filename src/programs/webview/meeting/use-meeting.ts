// The state of the shared screen: the running order, the position in it, and the ways to move on.
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { CitedSteps } from "#reading/ask/step-citations";
import { recapMessage } from "#reading/chat/message-format";
import type { AgendaQuestion } from "#reading/meeting/agenda";
import { acceptedIds, arranged, hasPersonalText, isAccepted, titled, withOrder } from "#reading/meeting/arrangement";
import { withJoinedRuns } from "#reading/meeting/compat/joined-runs";
import { type Interruption, type Position, stageAt, stepBack, stepForward, stopAfter } from "#reading/meeting/moves";
import { agendaAt } from "#reading/meeting/agenda-at";
import { asDiscussed, hasConclusion } from "#reading/meeting/proceedings";
import type { Recap } from "#reading/meeting/recap";
import type { Public } from "#reading/publishing/privacy";
import { recapOf } from "#reading/meeting/public-recap";
import { recapStop, runningOrder, type Stop } from "#reading/meeting/running-order";
import { personalHeading } from "#reading/meeting/stop-topics";
import type { MinutedQuestion, MinutesEntry } from "#reading/minutes/minutes";
import { guideAuthor } from "#reading/model/point-header";
import { questionKey } from "#reading/model/question-key";
import { seasonPath, sessionPath } from "#programs/wire/site-links";
import { useStore } from "../platform/store";
import { announce, copyText } from "../ui/status";
import { allQuestions } from "./draft-questions";
import type { Hands } from "./hands-minutes";
import type { ScreenProps } from "./meeting-model";
import { noteStops, storedStops } from "./own-stops";
import type { Paste } from "./paste/review";
import type { Stepper } from "./run-stage";
import { useMaterial } from "./use-material";

export type Meeting = ReturnType<typeof useMeeting>;

interface Progress extends Position {
  readonly stop: string;
  readonly hands?: Hands;
  readonly isEditing?: boolean;
  /** The steps of the stop's run that a claim in its answer has led to. */
  readonly cited?: CitedSteps;
}

/** Records the members' questions that the room has seen, and files them as answered once minutes are being taken. */
function useShownQuestions(
  { proceedings, actions }: Pick<ScreenProps, "proceedings" | "actions">,
  stops: readonly Stop[],
  onScreen: Stop | undefined,
) {
  const { shown, isMinuted } = proceedings;
  useLayoutEffect(() => {
    if (onScreen?.kind === "member" && !shown.includes(onScreen.id)) actions.setShown([...shown, onScreen.id]);
  }, [onScreen?.id]);
  useLayoutEffect(() => {
    if (!isMinuted) return;
    for (const stop of stops.filter(({ id }) => shown.includes(id) && id !== onScreen?.id)) {
      const { text, answered } = actions.minutes.entry(stop.id);
      if (!answered && !hasConclusion(text)) actions.edit(stop, { answered: true });
    }
  }, [isMinuted, onScreen?.id]);
}

/** Returns the stops before they are arranged. Once the meeting has begun, a personal one must have been accepted. */
function useAllStops(props: ScreenProps, source: ReturnType<typeof useMaterial>, questions: readonly AgendaQuestion[]) {
  const { agenda, shared, askedAt, talk } = props;
  const { isPreparing = false } = props.proceedings;
  const { leftOver, simulation } = agenda;
  const noun = agenda.noun === "paper" && source.isArticle ? "article" : agenda.noun;
  const title = agenda.papers.find(({ id }) => id === source.reading)?.title || agenda.title;
  const { paper, runs, reading, remarks, brief, notes, pictures } = source;
  return useMemo(() => {
    const isInTalk = (id: string): boolean => isAccepted(talk, id);
    const own = [...noteStops(source, notes, isInTalk), ...storedStops(talk).filter(({ id }) => isInTalk(id))];
    return runningOrder({
      ...source,
      questions,
      askedAt,
      own,
      added: acceptedIds(talk),
      leftOver,
      noun,
      simulation,
      title,
    })
      .filter(({ id, isPersonal }) => !isPersonal || isPreparing || isInTalk(id))
      .map((stop) => titled(stop, talk));
  }, [
    agenda,
    shared,
    questions.length,
    askedAt,
    JSON.stringify(talk),
    isPreparing,
    paper,
    runs,
    reading,
    remarks,
    brief,
    notes,
    pictures,
  ]);
}

export function useMeeting(props: ScreenProps) {
  const { agenda, season, point, shared, proceedings, actions } = props;
  const { isPreparing = false } = proceedings;
  useStore(actions.revision);
  const source = useMaterial(props);
  const talk = withJoinedRuns(props.talk, source.reading, source.remarks);
  const questions = [...allQuestions(agenda, actions.drafts), ...shared];
  const allStops = useAllStops({ ...props, talk }, source, questions);
  const stops = useMemo(() => arranged(allStops, talk), [allStops]);
  const edit = ({ id, text }: MinutedQuestion, change: Partial<MinutesEntry>): void => {
    const isPersonal = allStops.some((each) => each.id === id && hasPersonalText(each));
    actions.edit({ id, text: isPersonal ? personalHeading : text }, change);
  };
  // If a shared question is asked again from the floor, filing it could publish it.
  const sharedId = (question: string): string | undefined =>
    shared.find(({ text }) => questionKey(text) === questionKey(question))?.id;
  const add: typeof actions.add = (question) => sharedId(question.text) ?? actions.add(question);
  const ask: typeof actions.ask = (question, origin) => sharedId(question.text) ?? actions.ask(question, origin);
  const [paste, setPaste] = useState<Paste>();
  const [isFullScreen, setFullScreen] = useState(true);
  const toggleFullScreen = (): void => {
    const isOn = actions.isOnWebsite || !isFullScreen;
    setFullScreen(isOn);
    actions.fillWindow(isOn);
  };
  const found = stops.findIndex(({ id }) => id === point);
  const at = Math.max(found, 0);
  const stop = stops[Math.max(found, 0)] ?? recapStop;
  const [wantsOverview, setOverview] = useState(false);
  const isOverview = wantsOverview || found < 0;
  const [latest, setProgress] = useState<Progress>();
  // The bottom line takes the focus whenever this changes.
  const progress = useMemo<Progress>(
    () => (latest?.stop === stop.id ? latest : { stop: stop.id, step: 0 }),
    [latest, stop.id],
  );
  const [pageCount, setPageCount] = useState(1);
  const [stepper, setStepper] = useState<Stepper>();
  const set = (change: Partial<Progress>): void => setProgress({ ...progress, ...change });
  useShownQuestions(props, allStops, isOverview ? undefined : stop);
  const [interruption, setInterruption] = useState<Interruption>();
  const open = (id: string, change?: Partial<Progress>): void => {
    if (id !== interruption?.stop && !interruption?.questions.includes(id)) setInterruption(undefined);
    // The questions that were shown before this beginning were shown in a rehearsal.
    if (isOverview && id === stops[0]?.id && !proceedings.isMinuted) actions.setShown([]);
    setOverview(false);
    const start = id === stop.id ? progress : { stop: id, step: 0 };
    setProgress({ ...start, isEditing: false, closeUp: 0, page: undefined, ...change });
    actions.turnTo(id);
  };
  /** Accepts the order that the presenter has seen, and takes the screen to be shared from now on. */
  const acceptOrder = (): void => {
    if (stops.some(({ id, isPersonal }) => isPersonal && !isAccepted(talk, id)))
      actions.changeTalk((before) => withOrder(before, stops));
    actions.begin();
  };
  const beginHere = (): void => {
    // A message about the preparation is not for the room.
    announce("");
    acceptOrder();
  };
  const beginAtStart = (): void => {
    if (isPreparing) beginHere();
    if (!proceedings.isMinuted) actions.restartClock();
    open((stops[0] ?? stop).id, { step: 0, detour: undefined });
  };
  // Minutes at a stop show that the preview has become the meeting.
  useLayoutEffect(
    () => void (isPreparing && proceedings.isMinuted && !isOverview && acceptOrder()),
    [proceedings, isOverview],
  );
  const openFromFloor = (id: string): void => {
    open(id);
    if (id === stop.id) return;
    const questions = [...(interruption?.questions ?? []), id];
    if (interruption?.questions.includes(stop.id)) setInterruption({ ...interruption, questions });
    else if (stepForward(stop, agenda.charts, progress, pageCount))
      setInterruption({ stop: stop.id, position: progress, questions });
  };
  const select = (other: { readonly id: string } | undefined): void => {
    setOverview(true);
    if (other) actions.turnTo(other.id);
  };
  const drafted = actions.drafts.all("minutes").map(({ question }) => question);
  const minuted = [...agenda.minuted, ...drafted];
  // A question that was dropped stays out of the recap, unless it was discussed first.
  const hasMinutes = ({ id, isPersonal }: Stop): boolean => !isPersonal && actions.minutes.entry(id).text !== "";
  const recap = (): Public<Recap> =>
    recapOf([...stops, ...allStops.filter(hasMinutes)], minuted, (id) =>
      asDiscussed(actions.minutes.entry(id), proceedings.shown.includes(id)),
    );
  const urlOf = (id: string): string | undefined => {
    if (agenda.site !== undefined) return agenda.site + sessionPath(seasonPath(season), id);
    return actions.isOnWebsite ? new URL(sessionPath("./", id), location.href).href : undefined;
  };
  const copyRecap = (): void =>
    copyText(
      recapMessage(agendaAt(agenda, Date.now()), recap(), urlOf),
      "Copied, but not sent yet. Paste it into the group’s chat.",
    );
  const forward = (): { readonly label: string; readonly act: () => void } => {
    const move = stepForward(stop, agenda.charts, progress, pageCount);
    const { stop: next, position } = stopAfter(stops, at, interruption) ?? {};
    if (isOverview && (isPreparing || at === 0)) return { label: "Begin", act: beginAtStart };
    if (isOverview) return { label: `Go to: ${stop.label}`, act: () => open(stop.id) };
    if (stepper?.forward) return { label: "Next step", act: stepper.forward };
    if (move) return { label: move.label, act: () => open(stop.id, move.to) };
    if (!next) return { label: "Copy for the chat", act: copyRecap };
    if (position) return { label: `Resume: ${next.label}`, act: () => open(next.id, position) };
    const isNamed = ["paper", "own", "recap"].includes(next.kind) && next.label !== "A question";
    return { label: isNamed ? `Next: ${next.label}` : "Next question", act: () => open(next.id) };
  };
  const back = (): void => {
    const move = stepBack({ ...progress, page: Math.min(progress.page ?? 0, pageCount - 1) });
    const previous = stops[at - 1];
    if (stepper?.back) stepper.back();
    else if (move && !isOverview) set(move);
    else if (previous && !isOverview) open(previous.id);
    else select(previous);
  };
  const position = { ...stageAt(stop, agenda.charts, progress), stops, stop, at, progress, isOverview, minuted, recap };
  const members = [
    ...agenda.members,
    ...questions.flatMap(({ by }) => (by === undefined || by === guideAuthor ? [] : by)),
  ];
  const controls = { paste, setPaste, isFullScreen, toggleFullScreen, isPreparing, beginHere, pageCount, setPageCount };
  return {
    ...props,
    ...actions,
    ...position,
    ...controls,
    setStepper,
    talk,
    allStops,
    questions,
    edit,
    add,
    ask,
    members,
    source,
    set,
    open,
    openFromFloor,
    select,
    back,
    forward: forward(),
  };
}
