// The state of the shared screen: the running order, the position in it, and the ways to move on.
import { useEffect, useMemo, useState } from "preact/hooks";
import { type Position, stageAt, stepBack, stepForward } from "../../reading/meeting/moves";
import { type Recap, recapText } from "../../reading/meeting/recap";
import type { Public } from "../../reading/publishing/privacy";
import { recapOf } from "../../reading/publishing/public-recap";
import { type Material, recapStop, runningOrder } from "../../reading/meeting/running-order";
import type { PaperState } from "../pdf/paper-state";
import { createStore, type ReadableStore, useStore } from "../platform/store";
import { copyText } from "../ui/status";
import { allQuestions } from "./draft-questions";
import type { Hands } from "./hands-minutes";
import type { ScreenProps } from "./meeting-model";

export type Meeting = ReturnType<typeof useMeeting>;

interface Progress extends Position {
  readonly stop: string;
  readonly hands?: Hands;
  readonly isEditing?: boolean;
}

const noPaper = createStore<PaperState | undefined, never>(undefined, (state) => state);

/** Takes only the file, its text and its figures' runs from the reader's viewer, which stays off the screen. */
function usePaper({ agenda, papers }: ScreenProps) {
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
  return {
    ...material,
    reading,
    choose,
    file,
    pdf: content?.pdf,
    download: link ? load?.paper?.actions.download : undefined,
  };
}

export function useMeeting(props: ScreenProps) {
  const { agenda, point, askedAt, actions } = props;
  useStore(actions.revision);
  const source = usePaper(props);
  const questions = allQuestions(agenda, actions.drafts);
  const stops = useMemo(
    () => runningOrder({ ...source, questions, askedAt }),
    [agenda, questions.length, askedAt, source.paper, source.runs, source.reading],
  );
  const found = stops.findIndex(({ id }) => id === point);
  const at = Math.max(found, 0);
  const stop = stops[Math.max(found, 0)] ?? recapStop;
  const [wantsOverview, setOverview] = useState(false);
  const isOverview = wantsOverview || found < 0;
  const [latest, setProgress] = useState<Progress>();
  const progress: Progress = latest?.stop === stop.id ? latest : { stop: stop.id, step: 0 };
  const set = (change: Partial<Progress>): void => setProgress({ ...progress, ...change });
  const open = (id: string, change?: Partial<Progress>): void => {
    setOverview(false);
    setProgress({ ...(id === stop.id ? progress : { stop: id, step: 0 }), isEditing: false, closeUp: 0, ...change });
    actions.turnTo(id);
  };
  const select = (other: { readonly id: string } | undefined): void => {
    setOverview(true);
    if (other) actions.turnTo(other.id);
  };
  const drafted = actions.drafts.all("minutes").map(({ question }) => question);
  const minuted = [...agenda.minuted, ...drafted];
  const recap = (): Public<Recap> => recapOf(stops, minuted, (id) => actions.minutes.entry(id));
  const forward = (): { readonly label: string; readonly act: () => void } => {
    const move = stepForward(stop, agenda.charts, progress);
    const next = stops[at + 1];
    if (isOverview) return { label: at === 0 ? "Begin" : `Go to: ${stop.label}`, act: () => open(stop.id) };
    if (move) return { label: move.label, act: () => open(stop.id, move.to) };
    if (!next) return { label: "Copy for the chat", act: () => copyText(recapText(agenda, recap())) };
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
  return { ...props, ...actions, ...position, source, set, open, select, back, forward: forward() };
}
