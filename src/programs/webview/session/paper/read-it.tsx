// "The paper": its PDF with the plan, or else the ways to get it.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { renderReadSteps } from "#reading/path/derived-plans";
import type { PathReading, ReadStep } from "#reading/path/path";
import { fittedToPlan } from "#reading/remarks/remark-steps";
import { FileStatus } from "../../pdf/file-status";
import { Button } from "../../ui/button";
import { type Forward, loadingForward } from "#programs/prerendered/path-bar.tsx";
import { type StepProps, useForward } from "../step-props";
import { useAlternativeOfFile } from "./alternatives";
import { PaperScreen } from "./paper-screen";
import { useDerivedPlan } from "./use-derived-plan";
import { usePaper } from "./use-paper";
import { useOwnCommentary, useRemarks } from "./use-remarks";
import { PaperPlan } from "./paper-plan";
import { announceFailure } from "../../ui/status";

type Props = StepProps<ReadStep> & { readonly reading: PathReading };

export function ReadIt(props: Props): JSX.Element {
  const { reading, host } = props;
  const { paper, state, isLoading } = usePaper(host, reading.id);
  const written = useRemarks(host, reading);
  const own = useOwnCommentary(host, reading);
  const all = own.commentary?.remarks ?? written;
  const passages = state?.content?.passages;
  const stepIds = reading.steps.map(({ id }) => id).join();
  const remarks = useMemo(() => fittedToPlan(all, reading.steps, passages), [all, stepIds, passages]);
  const file = state?.file ?? { kind: "loading" };
  const hasPdf = isLoading || (paper !== undefined && file.kind !== "missing");
  // Until its chapter is known, a book would yield a plan for all of its chapters.
  useDerivedPlan(props, reading, state?.chapter && !state.chapterPages ? undefined : state?.content?.passages.paper);
  useAlternativeOfFile(props, state?.foundTitle);
  useLayoutEffect(() => {
    // If a download fails, the plan opens at the top, which says why.
    if (hasPdf) host.planPositions.delete(reading.id);
    host.setShownPaper(hasPdf ? reading.id : undefined);
    return () => host.setShownPaper(undefined);
  }, [hasPdf]);
  if (!hasPdf) return <PaperPlan {...props} {...{ paper, remarks }} />;
  if (paper && file.kind === "shown") return <PaperScreen {...props} {...{ paper, remarks, own }} />;
  return (
    <>
      <Waiting {...props} />
      <FileStatus
        file={file}
        cancel={() => announceFailure(host.editor?.("cancelDownload", { reading: reading.id }))}
      />
    </>
  );
}

/** Disables the forward button until it is known whether it will finish a section or fetch the paper. */
function Waiting({ setForward }: Props): null {
  useForward(setForward, loadingForward);
  return null;
}

interface FurtherProps extends Omit<Props, "step" | "reading" | "setForward"> {
  readonly paper: Pick<PathReading, "id" | "title">;
  readonly leave: () => void;
}

/** Shows a paper that is not on the reader's path, such as further reading. It has no steps to complete. */
export function FurtherReading({ paper, leave, ...props }: FurtherProps): JSX.Element {
  const [forward, setForward] = useState<Forward>();
  const steps = renderReadSteps({ ...paper, plan: [{ id: "whole", depth: "read", minutes: 0 }] }, String);
  const reading: PathReading = {
    kind: "paper",
    noun: "paper",
    authors: [],
    ...props.path.related.find(({ id }) => id === paper.id),
    ...paper,
    name: paper.title,
    steps,
    hasWrittenPlan: true,
    isOption: false,
    since: [],
  };
  return (
    <div class="path open">
      <div class="path-body" role="main" aria-label={paper.title}>
        {steps[0] && <ReadIt {...props} {...{ reading, setForward }} step={steps[0]} />}
      </div>
      <nav class="path-bar" aria-label="Session">
        <Button class="large" onClick={leave}>
          Back to the session
        </Button>
        {forward?.act && (
          <Button variant="primary" class="large" onClick={forward.act}>
            {forward.label}
          </Button>
        )}
      </nav>
    </div>
  );
}
