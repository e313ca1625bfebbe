// What is shown beside the open question: its table, figure or simulation, or else the session's picture.
import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { CheckStep, GroupQuestion, PathStep } from "../../../reading/path/path";
import { type Casts, type QuestionRun, sceneOfRun } from "../../../reading/scenes/scene";
import type { Evidence } from "../../../reading/session/session";
import { StudyPage } from "../../chart/study-page";
import { useGuideLab } from "../../player/guide-lab";
import { ChartScene } from "../../stage/chart-scene";
import { RunScene } from "../../stage/run-scene";
import { Alert } from "../../ui/alert";
import { Cover } from "../../figures/cover";
import { answerTo } from "../guide-excerpt";
import { titleOf } from "../read/section-run";
import { type PathHost, rendered, type StepProps } from "../step-props";
import { TextAction } from "../text-action";
import { NamedFigure, StandardExtracts } from "./paper-exhibit";

const PICTURE_HEIGHT = 420;

export function CheckExhibit(props: StepProps<CheckStep>): JSX.Element | null {
  const { id, evidence, standard, reading = props.path.readings[0]?.id ?? "" } = props.step;
  const picture = <SessionPicture {...props} reading={reading} />;
  if (standard) return <StandardExtracts key={id} {...props} reading={reading} fallback={picture} />;
  // A check describes its own case, such as five servers, which the session's picture would contradict.
  if (!evidence) return null;
  const caption = evidence.caption && <p class="think-caption" {...rendered(evidence.caption)} />;
  switch (evidence.kind) {
    case "table":
      return (
        <div class="think-exhibit">
          <EvidenceTable {...evidence} />
          {caption}
        </div>
      );
    case "simulation": {
      const isAnswered = props.progress.done.includes(id);
      if (!isAnswered && !evidence.waits) return null;
      return (
        <div class="think-exhibit">
          <Simulation key={id} run={evidence} isAnswered={isAnswered} host={props.host} casts={props.path.casts}>
            {caption}
          </Simulation>
        </div>
      );
    }
    case "figure":
      return (
        <div class="think-exhibit">
          <NamedFigure {...props} reading={reading} label={evidence.label} fallback={picture} />
          {caption}
        </div>
      );
  }
}

const EvidenceTable = ({ header, rows }: Extract<Evidence, { kind: "table" }>): JSX.Element => (
  <div class="think-table" tabIndex={0}>
    <table>
      <thead>
        <tr>{header.map((cell) => (cell === "" ? <td /> : <th scope="col" {...rendered(cell)} />))}</tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            {row.map((cell) => (
              <td {...rendered(cell)} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </div>
);

interface PointProps extends StepProps<PathStep> {
  readonly question: GroupQuestion;
  readonly isAnswered: boolean;
}

export function PointExhibit({ question, isAnswered, ...props }: PointProps): JSX.Element {
  const { path, host } = props;
  const { run } = question;
  const { invitation } = useMemo(() => answerTo(question), [question]);
  if (!run || !(isAnswered || run.waits))
    return (
      <SessionPicture {...props} reading={path.topics.find(({ questions }) => questions.includes(question))?.reading} />
    );
  return (
    <div class="think-exhibit">
      <Simulation key={question.id} title={invitation} casts={path.casts} {...{ run, isAnswered, host }} />
    </div>
  );
}

interface SimulationProps {
  /** Shown only with the answer. Defaults to the scenario's title. */
  readonly title?: string | undefined;
  readonly run: QuestionRun;
  readonly isAnswered: boolean;
  readonly host: PathHost;
  readonly casts: Casts;
  /** The caption. That of a run which waits describes only that moment. */
  readonly children?: ComponentChildren;
}

function Simulation({ title, run, isAnswered, host, casts, children }: SimulationProps): JSX.Element {
  const { target } = run;
  const { lab, error } = useGuideLab(target.lab, casts);
  const scene = useMemo(() => sceneOfRun(run), []);
  const showing = { id: 0, scene, plays: isAnswered, isAsking: !isAnswered };
  const hasPlayedOn = isAnswered && run.waits && lab?.kind !== "study";
  const answerTitle = title ?? (hasPlayedOn ? "What happens next" : titleOf(lab, target));
  const picture = (): JSX.Element | undefined => {
    if (lab?.kind !== "study")
      return lab && <RunScene key={isAnswered} scenes={[]} openLab={host.openLab} {...{ lab, showing }} />;
    if (isAnswered) return <StudyPage study={lab} target={target} compact isStop />;
    return <ChartScene study={lab} scenes={[]} {...{ target, showing }} />;
  };
  return (
    <>
      <p class="flex-row spread">
        <span class="path-label">{isAnswered ? answerTitle : "The situation"}</span>
        {isAnswered && lab?.kind === "study" && <TextAction onClick={() => host.openLab(target)}>Explore</TextAction>}
      </p>
      <Alert kind="banner" text={error} />
      <div class="think-player">{picture()}</div>
      {!hasPlayedOn && children}
    </>
  );
}

function SessionPicture({
  path,
  reading,
}: StepProps<PathStep> & { readonly reading: string | undefined }): JSX.Element | null {
  const { picture } = path.readings.find(({ id }) => id === reading) ?? path;
  return picture ? (
    <div class="think-exhibit think-picture">
      <p class="path-label">A reminder of how it works</p>
      <Cover key={picture.lab} target={picture} casts={path.casts} height={PICTURE_HEIGHT} />
    </div>
  ) : null;
}
