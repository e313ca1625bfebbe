// The stage beside a question: its run, table or figure, or an extract from the paper.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { shadingIf } from "#reading/markdown/shading-plugin";
import type { CheckStep } from "#reading/path/path";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { sceneOfRun } from "#reading/model/scene";
import type { Evidence } from "#reading/model/session";
import { Caption, Frame } from "../../stage/frame";
import { plainText } from "../guide-excerpt";
import { OpeningScene, PathScene } from "../path-scene";
import { rendered, type StepProps } from "../step-props";
import { NamedFigure, StandardExtracts } from "./paper-exhibit";

export function CheckStage(props: StepProps<CheckStep>): JSX.Element {
  const { evidence, reading = props.path.readings[0]?.id ?? "" } = props.step;
  if (!evidence)
    return <StandardExtracts {...props} reading={reading} fallback={<OpeningScene {...props} reading={reading} />} />;
  if (evidence.kind === "simulation") return <QuestionRun {...props} run={evidence} />;
  return (
    <div class="discussion-exhibit" {...shadingIf(props.step.isPrivate || evidence.isPrivate)}>
      {evidence.kind === "table" ? (
        <EvidenceTable {...evidence} />
      ) : (
        <NamedFigure {...props} reading={reading} label={evidence.label} />
      )}
      {evidence.caption && (
        <Caption>
          <span {...rendered(evidence.caption)} />
        </Caption>
      )}
    </div>
  );
}

const EvidenceTable = ({ header, rows }: Extract<Evidence, { kind: "table" }>): JSX.Element => (
  <div class="discussion-table">
    <table>
      <thead>
        <tr>{header.map((cell) => (cell === "" ? <td /> : <th scope="col" {...rendered(cell)} />))}</tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr {...shadingIf(row.some(hasPrivateTag))}>
            {row.map((cell) => (
              <td {...rendered(cell)} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </div>
);

interface RunProps extends StepProps<CheckStep> {
  readonly run: Extract<Evidence, { kind: "simulation" }>;
}

/** The caption of a run that waits describes only that moment. */
function QuestionRun({ run, ...props }: RunProps): JSX.Element {
  const isAsking = !props.progress.done.includes(props.step.id);
  const caption = plainText(run.caption ?? "").replace(/\.$/, "");
  const headline = run.waits && !isAsking ? "What happens next?" : caption || "The situation";
  const isPrivate = props.step.evidence?.isPrivate === true;
  const scene = useMemo(() => ({ ...sceneOfRun(run, headline), isPrivate }), [headline, isPrivate]);
  if (!isAsking || run.waits) return <PathScene {...props} {...{ scene, isAsking }} />;
  return (
    <Frame kind="run" headline="">
      <p class="stage-cover">The picture appears once you have answered.</p>
    </Frame>
  );
}
