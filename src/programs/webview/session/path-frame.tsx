// The layout of a session's guided path: the current step above the navigation bar. While no step is open, only the bar
// is shown, below the guide.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { upperFirst } from "#base/text";
import {
  hasGuide,
  partTitle,
  type Path,
  type PathPart,
  type PathStep,
  type ReadStep,
  type StepOutline,
} from "#reading/path/path";
import { currentStep, withPlaceTaken, withStepDone, withStepOpen } from "#reading/path/progress";
import { countOwnNotes } from "#reading/path/answer-notes";
import { castsFor } from "#reading/model/scene";
import { useStore } from "../platform/store";
import { Alert } from "../ui/alert";
import { partOf, summariseParts } from "#reading/path/parts";
import { type Forward, loadingForward, nextPartLabel, PartButtons, PathBar } from "#programs/prerendered/path-bar.tsx";
import { type StepProps, useForward } from "./step-props";
import { useImport } from "../ui/use-loaded";
import { RecallOffer } from "./recall/recall-offer";
import { useWorkLog } from "./use-work-log";

/** A step with a screen of its own. */
type OpenStep = Exclude<PathStep, { readonly part: "guide" }>;

interface FrameProps extends Omit<StepProps<PathStep>, "step" | "setForward"> {
  /** The path as the reader moves along it, in which the guide is one step. */
  readonly track: Path;
  readonly isOpen: boolean;
  /** Returns to where the reader was before a command took them to a simulation's passage. */
  readonly goBack: { readonly act: () => void; readonly hadPlace: boolean } | undefined;
}

export function PathFrame({ isOpen, goBack, track: path, ...props }: FrameProps): JSX.Element | null {
  const { progress, update } = props;
  const backLabel = goBack?.hadPlace ? "Back to where you were" : "Start of the guide";
  const [takenOver, setForward] = useState<Forward>();
  const steps = path.steps.filter((each): each is OpenStep => each.part !== "guide");
  const step = currentStep(steps, progress);
  const readOn = useStore(props.host.guideForward);
  const body = useRef<HTMLElement>(null);
  useLayoutEffect(() => body.current?.scrollTo(0, 0), [step?.id]);
  useEffect(pressForwardOnShortcut, []);
  useWorkLog({ ...props, reading: isOpen && step?.part === "read" ? step.reading : undefined, isVisit: !!goBack });
  const leftAt = useRef(new Map<PathPart, string>()).current;
  if (!step) return null;
  const current = isOpen ? partOf(step) : "guide";
  if (isOpen) leftAt.set(current, step.id);
  const moveOn = (done: readonly string[], next: StepOutline) => (): void => {
    deselect();
    update((before) => withPlaceTaken(withStepOpen(done.reduce(withStepDone, before), next.id)));
  };
  const next = steps[steps.indexOf(step) + 1] ?? step;
  const onward: Forward = {
    label: onwardLabel(step, next, path),
    act: moveOn(doneOnLeaving(step), next),
    scrolls: !step.covers && partOf(next) === partOf(step),
  };
  const afterGuide = summariseParts(steps, progress)[0]?.step ?? step;
  // A reader whom a simulation has brought to the end of the guide has not read it.
  const read = goBack ? undefined : path.steps.find(({ part }) => part === "guide")?.covers;
  const leaveGuide = moveOn(read ?? [], afterGuide);
  const inGuide = (hasGuide(path) && readOn) || { label: nextPartLabel(afterGuide, path), act: leaveGuide };
  const press = (part: PathPart, first: StepOutline): void => {
    deselect();
    // The guide keeps the reader's place among the steps.
    if (part === "guide") return update((before) => ({ ...before, isOpen: false }));
    const left = steps.find(({ id }) => id === leftAt.get(part) && !progress.done.includes(id));
    update((before) => withStepOpen(before, (left ?? first).id));
  };
  return (
    <div class={isOpen ? "path open" : "path"}>
      {isOpen && (
        <main class="path-body" ref={body} aria-label={`${path.title}: ${partTitle(partOf(step), path)}`}>
          <Step {...props} step={step} setForward={setForward} />
        </main>
      )}
      <RecallOffer {...props} isInGuide={!isOpen && !goBack} />
      <PathBar
        forward={isOpen ? (takenOver ?? (next === step ? undefined : onward)) : inGuide}
        shortcut={/Mac/.test(navigator.userAgent) ? "⌘Enter" : "Ctrl+Enter"}
      >
        <PartButtons {...{ path, progress, current, press }} noteCount={countOwnNotes(props.notes)} />
        {goBack && (
          <button type="button" class="link path-back" aria-label={backLabel} title={backLabel} onClick={goBack.act}>
            {goBack.hadPlace ? "← Back" : "↑ Top"}
          </button>
        )}
      </PathBar>
      <p class="visually-hidden" aria-live="polite">
        {isOpen && `${partTitle(partOf(step), path)}. ${upperFirst(step.name)}`}
      </p>
    </div>
  );
}

/** A selection that leaves the page with its text fires no event, so its toolbar would stay behind. */
const deselect = (): void => getSelection()?.removeAllRanges();

/** A step is done when the reader leaves it by the forward button. Passing over an optional paper does not read it. */
const doneOnLeaving = ({ id, covers, isOptional }: PathStep): readonly string[] =>
  covers && isOptional ? [] : (covers ?? [id]);

/** Returns the function that stops listening. Forms and note editors keep the shortcut for their own button. */
function pressForwardOnShortcut(): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, repeat, defaultPrevented, target } = event;
    if (key !== "Enter" || !(ctrlKey || metaKey) || repeat || defaultPrevented) return;
    const button = document.querySelector<HTMLElement>(".path-forward");
    if (!button?.offsetWidth || (target instanceof Element && target.closest("form, dialog, .note-editor"))) return;
    event.preventDefault();
    button.click();
  };
  document.addEventListener("keydown", onKeyDown);
  return () => document.removeEventListener("keydown", onKeyDown);
}

function onwardLabel(step: PathStep, next: PathStep, path: Path): string {
  if (step.covers)
    return !step.isOptional ? "Done reading" : next.part === "read" ? "Next paper" : nextPartLabel(next, path);
  if (step.part === "read")
    return step.number === undefined
      ? `Done with this ${step.title === undefined ? "reading" : "section"}`
      : `Done with §${step.number}`;
  return next.part === "check" ? "Next question" : nextPartLabel(next, path);
}

function Step({ step, path: whole, ...rest }: StepProps<OpenStep>): JSX.Element | null {
  const path = useMemo(() => ({ ...whole, casts: castsFor(whole, step.reading) }), [whole, step.reading]);
  const props = { ...rest, path };
  switch (step.part) {
    case "read":
      return <ReadIt {...props} step={step} />;
    case "check":
    case "discuss":
    case "ready":
      return <DiscussionOrNotes {...props} step={step} />;
  }
}

function ReadIt(props: StepProps<ReadStep>): JSX.Element | null {
  const { value: loaded, error } = useImport(() => import("./paper/read-it"));
  const reading = props.path.readings.find(({ id }) => id === props.step.reading);
  if (error !== undefined) return <Alert kind="banner" text={error} />;
  return loaded && reading ? (
    <loaded.ReadIt key={reading.id} {...props} reading={reading} />
  ) : (
    <LoadingStep {...props} />
  );
}

function DiscussionOrNotes({ step, ...props }: StepProps<Exclude<OpenStep, ReadStep>>): JSX.Element | null {
  const { value: loaded, error } = useImport(() => import("./later-screens"));
  if (error !== undefined) return <Alert kind="banner" text={error} />;
  if (!loaded) return <LoadingStep {...props} step={step} />;
  return step.part === "ready" ? (
    <loaded.NotesScreen {...props} step={step} />
  ) : (
    <loaded.Discussion {...props} step={step} />
  );
}

function LoadingStep({ setForward }: StepProps<PathStep>): null {
  useForward(setForward, loadingForward);
  return null;
}
