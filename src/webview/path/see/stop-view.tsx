// Renders a stop (one lesson in "See it"): loads its simulation, and chooses the component for its kind.
import type { JSX } from "preact";
import type { SeeStep } from "../../../reading/path/path";
import { loadLab } from "../../player/code/lab-code";
import type { Forward } from "../../../overview/path-bar";
import { Alert } from "../../ui/alert";
import { type StepProps, useForward } from "../step-props";
import { useLoaded } from "../../ui/use-loaded";
import { BreakLesson } from "./break-lesson";
import { FindingLesson } from "./finding-lesson";
import { FaultLesson, PredictionLesson, WatchLesson } from "./run-lessons";
import { SolveLesson } from "./solve-lesson";
import { StopLayout } from "./stop-layout";
import { useState } from "preact/hooks";
import { ChallengeLesson } from "./challenge-lesson";

/** The last stop leads on to a challenge, which the reader may skip. */
export function StopView(props: StepProps<SeeStep>): JSX.Element {
  const { value: closing } = useLoaded(() => closingChallenge(props));
  const [isChallenged, setIsChallenged] = useState(false);
  const [forward, setForward] = useState<Forward>();
  const onward = closing && { label: "Next: your turn", act: () => setIsChallenged(true) };
  useForward(props.setForward, isChallenged ? undefined : (forward ?? onward));
  return closing && isChallenged ? (
    <ChallengeLesson {...props} {...closing} />
  ) : (
    <Lesson {...props} setForward={setForward} />
  );
}

/** At the last stop, returns the first challenge of the protocol that the reader saw most recently. */
async function closingChallenge({ path, step }: StepProps<SeeStep>) {
  const stops = path.steps.filter((one) => one.part === "see");
  const seen = stops.findLast(({ stop }) => stop.kind !== "finding");
  if (!seen || stops.at(-1)?.id !== step.id) return undefined;
  const lab = await loadLab(seen.stop.target.lab);
  if (lab.kind === "study") return undefined;
  const [challenge] = lab.play.challenges;
  return challenge && { lab, challenge };
}

function Lesson(props: StepProps<SeeStep>): JSX.Element {
  const { stop } = props.step;
  const { value: lab, error } = useLoaded(() => loadLab(stop.target.lab));
  if (!lab) return <Unloaded {...props} error={error} />;
  if (lab.kind === "study") return <FindingLesson {...props} study={lab} />;
  switch (stop.kind) {
    case "predict":
      return <PredictionLesson {...props} lab={lab} />;
    case "inject":
      return <FaultLesson {...props} lab={lab} stop={stop} />;
    case "break":
      return <BreakLesson {...props} lab={lab} stop={stop} />;
    case "solve":
      return <SolveLesson {...props} lab={lab} />;
    case "watch":
    case "finding":
    case "conclude":
    case "write":
      return <WatchLesson {...props} lab={lab} />;
  }
}

/** Shown until the simulation has loaded. If loading fails, the forward button skips the lesson. */
function Unloaded({ error, ...props }: StepProps<SeeStep> & { readonly error: string | undefined }): JSX.Element {
  useForward(props.setForward, error === undefined ? { label: "Loading…" } : undefined);
  return <StopLayout step={props.step} stage={<Alert kind="banner" text={error} />} />;
}
