// The bar above a workspace simulation. It shows why the latest version does not run, or the exercise and its grade.
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Exercise, UserLab } from "#simulator/lab-kit/user-lab";
import { useStore } from "../../platform/store";
import { DraftedLabel } from "../../player/drafted-label";
import { ScopeSectionsView } from "../../player/search/scope-view";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import { gradeOnSave, type GradeStatus } from "./grade-on-save";
import type { PageProps } from "./simulation-page";

export function UserLabBar({ store, actions }: PageProps): JSX.Element | null {
  const { userLab: lab, problem, failure } = useStore(store);
  if (problem !== undefined)
    return <Alert kind="banner" text={lab ? `${problem} This is the last version that ran.` : problem} />;
  if (!lab) return null;
  if (!lab.exercise)
    return (
      <>
        <DraftedLabel lab={lab.id} />
        <Alert kind="banner" text={failure} />
      </>
    );
  return <ExerciseView lab={lab} exercise={lab.exercise} actions={actions} />;
}

const checking: GradeStatus = { kind: "checking", text: "Checking your version…" };

interface ExerciseProps extends Pick<PageProps, "actions"> {
  readonly lab: UserLab;
  readonly exercise: Exercise;
}

function ExerciseView({ lab, exercise, actions: { showRun, startExercise } }: ExerciseProps): JSX.Element {
  const [{ kind, text, scope, counterexample }, setVerdict] = useState(checking);
  const [hints, setHints] = useState(0);
  useEffect(() => {
    setVerdict(checking);
    return gradeOnSave(lab, setVerdict);
  }, [lab]);
  const { hints: all = [] } = exercise;
  return (
    <section class={`exercise ${kind.replace(" ", "-")}`} aria-label="Exercise">
      <p>{exercise.task}</p>
      {all.slice(0, hints).map((hint) => (
        <p key={hint} class="hint">
          {hint}
        </p>
      ))}
      <p role="status">
        <strong>{text}</strong>
      </p>
      {kind === "correct" && (
        <>
          {exercise.explanation !== undefined && <p>{exercise.explanation}</p>}
          {scope && (
            <details>
              <summary>What was checked</summary>
              <ScopeSectionsView sections={scope} />
            </details>
          )}
          {startExercise && <Button onClick={startExercise}>Start another exercise…</Button>}
        </>
      )}
      {counterexample && (
        <Button variant="primary" onClick={() => showRun(counterexample())}>
          Show the run
        </Button>
      )}
      {hints < all.length && kind !== "correct" && (
        <Button variant="quiet" onClick={() => setHints(hints + 1)}>
          {hints === 0 ? "Hint" : "Next hint"}
        </Button>
      )}
    </section>
  );
}
