// The state of the shared screen: the running order, the position in it, and the ways to move on.
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { recapMessage } from "../../reading/chat/message-format";
import { arranged } from "../../reading/meeting/arrangement";
import {
  type Interruption,
  type Position,
  stageAt,
  stepBack,
  stepForward,
  stopAfter,
} from "../../reading/meeting/moves";
import { asDiscussed, hasConclusion } from "../../reading/meeting/proceedings";
import type { Recap } from "../../reading/meeting/recap";
import type { Public } from "../../reading/publishing/privacy";
import { recapOf } from "../../reading/meeting/public-recap";
import { type Material, recapStop, runningOrder, type Stop } from "../../reading/meeting/running-order";
import { noRemarks, type Remarks } from "../../reading/remarks/remark";
import { guideAuthor } from "../../reading/model/point-header";
import { questionKey } from "../../reading/model/question-key";
import { seasonPath, sessionPath } from "../../wire/site-links";
import type { PaperState } from "../pdf/paper-state";
import { createStore, type ReadableStore, useStore } from "../platform/store";
import { copyText } from "../ui/status";
import { useLoaded } from "../ui/use-loaded";
import { allQuestions } from "./draft-questions";
import type { Hands } from "./hands-minutes";
import type { ScreenProps } from "./meeting-model";
import type { Paste } from "./paste/review";

export type Meeting = ReturnType<typeof useMeeting>;

interface Progress extends Position {
  readonly stop: string;
  readonly hands?: Hands;
  readonly isEditing?: boolean;
}

const noPaper = createStore<PaperState | undefined, never>(undefined, (state) => state);

/** Has none until they have arrived. */
function useRemarks({ guides, loadRemarks }: Pick<ScreenProps, "guides" | "loadRemarks">, reading: string): Remarks {
  const version = guides.readings.find(({ id }) => id === reading)?.remarksVersion;
  const { value } = useLoaded(
    async () => (version === undefined ? noRemarks : loadRemarks(reading)),
    `${reading} ${version}`,
  );
  return value ?? noRemarks;
}

/** Takes only the file, its text and its figures' runs from the reader's viewer, which stays off the screen. */
function usePaper({ agenda, papers, ...props }: Pick<ScreenProps, "agenda" | "papers" | "guides" | "loadRemarks">) {
  const [chosen, choose] = useState<string>();
  const reading = chosen ?? agenda.papers[0]?.id ?? "";
  useEffect(() => void (reading !== "" && papers.open(reading)), [reading]);
  const load = useStore(papers.loads).get(reading);
  const store: ReadableStore<PaperState | undefined> = load?.paper?.store ?? noPaper;
  const {
    content,
    names,
    mentions,
    file = { kind: load || reading === "" ? "missing" : "loading", sentence: load?.error ?? "" } as const,
    link,
    savedArticle,
  } = useStore(store) ?? {};
  const material = useMemo(
    (): Pick<Material, "paper" | "runs"> => ({
      paper: content && names && { passages: content.passages, labels: names },
      runs: (mentions ?? []).flatMap(({ place, leadsTo }) =>
        leadsTo.kind === "lab" && leadsTo.target.scenario
          ? { place, target: { lab: leadsTo.target.lab, scenario: leadsTo.target.scenario } }
          : [],
      ),
    }),
    [content, names, mentions],
  );
  const listed = agenda.papers.find(({ id }) => id === reading);
  return {
    ...material,
    ...useRemarks(props, reading),
    reading,
    guide: listed?.guide,
    isArticle: listed?.isArticle === true || savedArticle !== undefined,
    original: listed?.link ?? savedArticle?.link,
    choose,
    file,
    pdf: content?.pdf,
    download: link ? load?.paper?.actions.download : undefined,
    readPage: load?.paper?.actions.readPage,
  };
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

export function useMeeting({ shared, ...props }: ScreenProps) {
  const { agenda, season, point, askedAt, arrangement, proceedings, actions } = props;
  useStore(actions.revision);
  const source = usePaper(props);
  const questions = [...allQuestions(agenda, actions.drafts), ...shared];
  const { added } = arrangement;
  const { leftOver, simulation } = agenda;
  const noun = agenda.noun === "paper" && source.isArticle ? "article" : agenda.noun;
  const allStops = useMemo(
    () => runningOrder({ ...source, questions, askedAt, added, leftOver, noun, simulation }),
    [agenda, shared, questions.length, askedAt, added, source.paper, source.runs, source.reading, source.remarks],
  );
  const stops = useMemo(() => arranged(allStops, arrangement), [allStops, arrangement]);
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
  const set = (change: Partial<Progress>): void => setProgress({ ...progress, ...change });
  useShownQuestions(props, allStops, isOverview ? undefined : stop);
  const [interruption, setInterruption] = useState<Interruption>();
  const open = (id: string, change?: Partial<Progress>): void => {
    if (id !== interruption?.stop && !interruption?.questions.includes(id)) setInterruption(undefined);
    // The questions that were shown before this beginning were shown in a rehearsal.
    if (isOverview && id === stops[0]?.id && !proceedings.isMinuted) actions.setShown([]);
    setOverview(false);
    setProgress({ ...(id === stop.id ? progress : { stop: id, step: 0 }), isEditing: false, closeUp: 0, ...change });
    actions.turnTo(id);
  };
  const openFromFloor = (id: string): void => {
    open(id);
    if (id === stop.id) return;
    const questions = [...(interruption?.questions ?? []), id];
    if (interruption?.questions.includes(stop.id)) setInterruption({ ...interruption, questions });
    else if (stepForward(stop, agenda.charts, progress))
      setInterruption({ stop: stop.id, position: progress, questions });
  };
  const select = (other: { readonly id: string } | undefined): void => {
    setOverview(true);
    if (other) actions.turnTo(other.id);
  };
  const drafted = actions.drafts.all("minutes").map(({ question }) => question);
  const minuted = [...agenda.minuted, ...drafted];
  // A question that was dropped stays out of the recap, unless it was discussed first.
  const hasMinutes = ({ id }: Stop): boolean => actions.minutes.entry(id).text !== "";
  const recap = (): Public<Recap> =>
    recapOf([...stops, ...allStops.filter(hasMinutes)], minuted, (id) =>
      asDiscussed(actions.minutes.entry(id), proceedings.shown.includes(id)),
    );
  const urlOf = (id: string): string | undefined => {
    if (agenda.site !== undefined) return agenda.site + sessionPath(seasonPath(season), id);
    return actions.isOnWebsite ? new URL(sessionPath("./", id), location.href).href : undefined;
  };
  const copyRecap = (): void =>
    copyText(recapMessage(agenda, recap(), urlOf), "Copied, but not sent yet. Paste it into the group’s chat.");
  const forward = (): { readonly label: string; readonly act: () => void } => {
    const move = stepForward(stop, agenda.charts, progress);
    const { stop: next, position } = stopAfter(stops, at, interruption) ?? {};
    if (isOverview && at === 0) return { label: "Begin", act: () => open(stop.id) };
    if (isOverview) return { label: `Go to: ${stop.label}`, act: () => open(stop.id) };
    if (move) return { label: move.label, act: () => open(stop.id, move.to) };
    if (!next) return { label: "Copy for the chat", act: copyRecap };
    if (position) return { label: `Resume: ${next.label}`, act: () => open(next.id, position) };
    const isNamed = next.kind === "paper" || next.kind === "recap";
    return { label: isNamed ? `Next: ${next.label}` : "Next question", act: () => open(next.id) };
  };
  const back = (): void => {
    const move = stepBack(progress);
    const previous = stops[at - 1];
    if (move && !isOverview) set(move);
    else if (previous && !isOverview) open(previous.id);
    else select(previous);
  };
  const position = { ...stageAt(stop, agenda.charts, progress), stops, stop, at, progress, isOverview, minuted, recap };
  const members = [
    ...agenda.members,
    ...questions.flatMap(({ by }) => (by === undefined || by === guideAuthor ? [] : by)),
  ];
  const controls = { paste, setPaste, isFullScreen, toggleFullScreen };
  return {
    ...props,
    ...actions,
    ...position,
    ...controls,
    allStops,
    questions,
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
