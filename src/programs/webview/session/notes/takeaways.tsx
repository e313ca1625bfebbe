// The pane beside Notes: what to remember, what has happened since, and where to go next.
import type { JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { spellNumber } from "#base/text";
import { firstLook, mostCited } from "#reading/papers/plans/first-look";
import { leadingSentences } from "#reading/papers/text/prose";
import { readingLabel } from "#reading/export/notebook";
import type { Path, PathReading, ReadyStep } from "#reading/path/path";
import type { Group } from "#programs/wire/meeting";
import { Beside } from "../../pane/beside";
import { plainText } from "../guide-excerpt";
import { CitedLink } from "../../pdf/previews/cited-link";
import { usePaper } from "../paper/use-paper";
import { SectionLink } from "../discussion/paper-exhibit";
import { rendered, type StepProps } from "../step-props";
import { TextAction } from "../text-action";
import { OpeningScene } from "../path-scene";
import { announceFailure } from "../../ui/status";
import { isText } from "#reading/model/reading-kind";
import { DraftedNotice } from "../drafted-notice";

type Props = StepProps<ReadyStep> & { readonly group: Group };

interface TakeawaysProps extends Props {
  /** What the reader broke, which takes the place of the guide's own picture. */
  readonly failure: JSX.Element | undefined;
}

/** Whether there is enough to fill the pane. A chapter or an article without a guide may yield nothing at all. */
export const hasTakeaways = (path: Path): boolean =>
  path.recapHtml.length + path.scenes.length > 0 || (path.readings[0] ?? path).picture !== undefined;

export function Takeaways({ failure, ...props }: TakeawaysProps): JSX.Element {
  const { path, step, openQuestion, host } = props;
  const { recapHtml } = path;
  // A search result may lead to any of these texts.
  const [showsMore, setShowsMore] = useState(false);
  useLayoutEffect(() => setShowsMore(openQuestion === step.id), [openQuestion]);
  const hasRecap = recapHtml.length > 0;
  const title = hasRecap ? "What to remember" : `About the ${path.readings[0]?.noun ?? "paper"}`;
  const paragraphs = (texts: readonly string[]) =>
    texts.map((html) => <p key={html} class="path-voice" {...rendered(html)} />);
  return (
    <Beside
      pane={host.pane}
      passage={{ id: step.id, name: step.name, title }}
      heading={title}
      action={
        hasRecap && (
          <TextAction aria-expanded={showsMore} onClick={() => setShowsMore(!showsMore)}>
            What came next
          </TextAction>
        )
      }
      words={
        <>
          {paragraphs(recapHtml)}
          {path.isRecapDraft && <DraftedNotice />}
          {(showsMore || !hasRecap) && (
            <div class="brief-more">
              <Background {...props} />
            </div>
          )}
        </>
      }
    >
      {failure ?? (!hasRecap && <OpeningScene {...props} reading={path.readings[0]?.id} />)}
    </Beside>
  );
}

/** Returns the public takeaways as plain text. A paper without a guide has the conclusion that was found in its PDF. */
export function linesToRemember({ path, host }: StepProps<ReadyStep>): readonly string[] {
  const written = path.recapHtml.filter((html) => !/<[^>]* data-private\b/.test(html));
  const found = path.readings.flatMap(({ id, hasWrittenPlan }) => {
    const content = hasWrittenPlan ? undefined : host.papers.loads.state.get(id)?.paper?.state.content;
    const conclusion = content && firstLook(content.passages.paper).conclusion;
    return conclusion ? leadingSentences(conclusion.text, CONCLUSION_LENGTH_MAX) : [];
  });
  return [...written.map(plainText), ...found];
}

export function Background(props: Props): JSX.Element {
  const { path } = props;
  const { nextHtml, readings } = path;
  return (
    <>
      {readings.map((reading) => (
        <Since key={reading.id} path={path} reading={reading} />
      ))}
      {readings
        .filter(({ kind, hasWrittenPlan }) => isText(kind) && !hasWrittenPlan)
        .map(({ id }) => (
          <InItsOwnWords key={id} {...props} reading={id} />
        ))}
      {nextHtml.length > 0 && (
        <section class="brief-read-next">
          <h2 class="eyebrow">Read next</h2>
          {nextHtml.map((html) => (
            <p key={html} {...rendered(html)} />
          ))}
        </section>
      )}
    </>
  );
}

const CONCLUSION_LENGTH_MAX = 420;

/** Stands in for a guide: the paper's conclusion, and the works that it cites most. */
function InItsOwnWords({ path, host, reading }: Props & { readonly reading: string }): JSX.Element | null {
  const { paper, state } = usePaper(host, reading);
  if (!paper || !state?.content) return null;
  const look = firstLook(state.content.passages.paper);
  const { conclusion } = look;
  const cited = mostCited(look);
  const heading = (text: string): JSX.Element => (
    <h2 class="path-label">{[readingLabel(path, reading), text].filter(Boolean).join(" · ")}</h2>
  );
  return (
    <>
      {conclusion && (
        <section>
          {heading("The authors conclude")}
          <p class="path-voice">
            {leadingSentences(conclusion.text, CONCLUSION_LENGTH_MAX)}{" "}
            {conclusion.section && <SectionLink {...{ host, reading }} section={conclusion.section} />}
          </p>
        </section>
      )}
      {cited.length > 0 && (
        <section class="brief-cited">
          {heading(`The ${cited.length > 1 ? `${spellNumber(cited.length)} works` : "work"} that it cites most`)}
          {cited.map((work) => (
            <div key={work.key}>
              <p>{work.title}</p>
              <CitedLink work={work} host={paper.host} />
            </div>
          ))}
        </section>
      )}
    </>
  );
}

function Since({ path, reading }: { readonly path: Path; readonly reading: PathReading }): JSX.Element | null {
  const { id, since, year: published } = reading;
  if (since.length === 0) return null;
  // The year of a reprint can be later than what followed the original.
  const start = published && since.every(({ year = published }) => year >= published) ? published : "";
  return (
    <section>
      <h2 class="eyebrow">{`What has happened since ${(reading.isOption && readingLabel(path, id)) || start}`}</h2>
      <ul class="brief-since">
        {since.map(({ year = "Today", html }) => (
          <li key={html}>
            <span class="eyebrow">{year}</span>
            <span {...rendered(html)} />
          </li>
        ))}
      </ul>
    </section>
  );
}

export function NextSteps({
  path: { readings, exercises, meeting },
  host: { editor },
  group,
}: Props): JSX.Element | null {
  if (!editor) return null;
  const [first] = readings;
  const unguided = readings.find(({ kind, hasWrittenPlan }) => isText(kind) && !hasWrittenPlan);
  return (
    <div class="brief-next">
      {exercises.map(({ id, title }) => (
        <TextAction
          key={id}
          icon="simulation"
          onClick={() => announceFailure(editor("run", { command: "newSimulation", template: id }))}
        >
          {`Coding exercise: ${title}`}
        </TextAction>
      ))}
      {first && !(meeting ?? group.name) && (
        <TextAction
          icon="group"
          onClick={() => announceFailure(editor("run", { command: "newSession", reading: first.id }))}
        >
          Read this with a group
        </TextAction>
      )}
      {unguided && (
        <TextAction
          icon="guide"
          onClick={() => announceFailure(editor("run", { command: "draftGuide", reading: unguided.id }))}
        >
          Write a guide with your assistant
        </TextAction>
      )}
    </div>
  );
}
