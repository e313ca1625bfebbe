// Lets a reader turn to another of a session's alternative papers: by its name, or by choosing its PDF.
import type { JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { isSamePaper } from "#reading/papers/identity/resolve-paper";
import type { Alternative, PathReading, ReadStep } from "#reading/path/path";
import { withStepOpen } from "#reading/path/progress";
import { announce, announceFailure } from "../../ui/status";
import type { StepProps } from "../step-props";

type Props = StepProps<ReadStep> & { readonly reading: PathReading };

const othersOf = ({ path, reading }: Props): readonly Alternative[] =>
  (reading.isOption && path.alternatives?.filter(({ id }) => id !== reading.id)) || [];

const isOnPath = ({ path }: Props, { id }: Alternative): boolean => path.readings.some((each) => each.id === id);

function turnTo(props: Props, other: Alternative): void {
  const chosen = isOnPath(props, other) ? {} : { chosen: [other.id] };
  props.update((before) => withStepOpen({ ...before, ...chosen }, other.step));
}

/** Names the papers between which a session offers a choice, and turns to the one that is pressed. */
export function PaperSwitch(props: Props): JSX.Element | null {
  const { path, reading } = props;
  if (othersOf(props).length === 0) return null;
  return (
    <div class="paper-switch" role="group" aria-label="Choice of paper">
      {path.alternatives?.map((paper) => (
        <button
          key={paper.id}
          type="button"
          title={paper.title}
          aria-pressed={paper.id === reading.id}
          onClick={() => paper.id === reading.id || turnTo(props, paper)}
        >
          {paper.name}
        </button>
      ))}
    </div>
  );
}

/** Gives a PDF to the alternative that it has turned out to be, and opens it there. `title` is on its first page. */
export function useAlternativeOfFile(props: Props, title: string | undefined): void {
  const { host, reading } = props;
  useLayoutEffect(() => {
    const other =
      title && !isSamePaper({ title }, reading) && othersOf(props).find((each) => isSamePaper({ title }, each));
    if (!other) return;
    const move = async (): Promise<void> => {
      if (!(await host.call("movePaper", { reading: reading.id, to: other.id })).isMoved) return;
      turnTo(props, other);
      announce(`This PDF is ${other.name}, so its guide is shown.`);
    };
    announceFailure(move());
  }, [title, reading.id]);
}
