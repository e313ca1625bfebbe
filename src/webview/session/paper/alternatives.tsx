// Lets a reader turn to another of a session's alternative papers: by its name, or by choosing its PDF.
import type { JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { isSamePaper } from "../../../reading/papers/resolve-paper";
import type { Alternative, PathReading, ReadStep } from "../../../reading/path/path";
import { withStepOpen } from "../../../reading/path/progress";
import { announce, announceFailure } from "../../ui/status";
import type { StepProps } from "../step-props";
import { TextAction } from "../text-action";

type Props = StepProps<ReadStep> & { readonly reading: PathReading };

const othersOf = ({ path, reading }: Props): readonly Alternative[] =>
  (reading.isOption && path.alternatives?.filter(({ id }) => id !== reading.id)) || [];

const isOnPath = ({ path }: Props, { id }: Alternative): boolean => path.readings.some((each) => each.id === id);

function turnTo(props: Props, other: Alternative): void {
  const chosen = isOnPath(props, other) ? {} : { chosen: [other.id] };
  props.update((before) => withStepOpen({ ...before, ...chosen }, other.step));
}

export function Alternatives(props: Props): JSX.Element {
  return (
    <>
      {othersOf(props)
        .filter((other) => !isOnPath(props, other))
        .map((other) => (
          <p key={other.id} class="path-meta">
            You may read <cite>{other.title}</cite> instead.{" "}
            <TextAction onClick={() => turnTo(props, other)}>Switch to {other.name}</TextAction>
          </p>
        ))}
    </>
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
