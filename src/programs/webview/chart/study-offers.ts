// The ways to go on that a study's card offers.
import type { Drawing, NextMove } from "#simulator/views/chart/drawing";
import type { StudyEvent } from "./study-playback";
import { openStudy, type StudyState } from "./study-state";

export interface StudyOffer {
  readonly label: string;
  readonly event: StudyEvent;
}

interface StudyOffers {
  readonly main: StudyOffer | undefined;
  readonly others: readonly StudyOffer[];
  /** The answers to a question, none of which may stand out. */
  readonly options?: readonly StudyOffer[];
}

const tryAgain: StudyOffer = { label: "Try again", event: { kind: "start over" } };

const moveOffer = ({ label, move }: NextMove): StudyOffer => ({ label, event: { kind: "move", move } });

/** Only the offers that name an act leave the finding, because the text beside it may describe that finding. */
export function studyOffers(state: StudyState, drawing: Drawing | undefined, hasFinishedLesson: boolean): StudyOffers {
  const { host, finding } = state;
  const { acts } = host;
  const opening = (label: string, scenario: string | undefined): StudyOffer => ({
    label,
    event: { kind: "open", state: openStudy(host, { scenario }) },
  });
  const next = drawing?.next && moveOffer(drawing.next);
  if (!finding.picture?.card)
    return { main: next, others: acts && !hasFinishedLesson ? [opening("Start the lesson", acts.lesson)] : [] };
  const { status = "open", others = [], options = [] } = drawing?.card ?? {};
  const mains: Readonly<Record<typeof status, StudyOffer | undefined>> = {
    open: options.length > 0 ? undefined : next,
    won: finding.id === acts?.lesson ? opening("Now break it", acts.goal) : tryAgain,
    lost: tryAgain,
  };
  return { main: mains[status], others: others.map(moveOffer), options: options.map(moveOffer) };
}
