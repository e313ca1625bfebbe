// The shared screen: a heading, a stage that shows one thing, and the line in which the leader types. It is built from
// the agenda, the printed pages and the group's shared questions, and from what the presenter has put in their talk.
import type { JSX } from "preact";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { minuteLines } from "#reading/meeting/public-recap";
import { type LeftOver, leftOverLists } from "#reading/meeting/recap";
import { editionWarning, type Stop } from "#reading/meeting/running-order";
import { fixedTopics } from "#reading/meeting/stop-topics";
import { draftedLabel } from "#reading/model/drafted";
import { type Casts, castsFor, type Scene, type Switch } from "#reading/model/scene";
import { useGuideLab } from "../player/guide-lab";
import { rendered, renderedWithImages } from "../session/step-props";
import { DrawingView } from "../stage/scene-still";
import { Heading } from "./heading";
import { Line } from "./line";
import type { ScreenProps } from "./meeting-model";
import { Overview } from "./overview";
import { PaperStage } from "./paper-stage";
import { PasteView } from "./paste/paste-view";
import { RecapList, RecapView } from "./recap-view";
import { RunStage, SwitchStage } from "./run-stage";
import { ShowOfHands } from "./show-of-hands";
import { ModelAnswer, PagedWords } from "./stop-words";
import { type Meeting, useMeeting } from "./use-meeting";
import { unfenceCode } from "#reading/markdown/code-quotation";

export { MinutesStore } from "./minutes-store";

export function MeetingScreen(props: ScreenProps): JSX.Element {
  const meeting = useMeeting(props);
  const { stop, isOverview, progress } = meeting;
  const hands = stop.question?.hands;
  // Until then, the order would lack the talk, and beginning would accept only part of it.
  if (!props.hasNotesLoaded) return <section class="meeting" aria-label="Meeting" aria-busy />;
  const detour = progress.detour && <Exhibit meeting={meeting} />;
  if (meeting.paste)
    return (
      <section class="meeting" aria-label="Meeting">
        <PasteView meeting={meeting} paste={meeting.paste} />
      </section>
    );
  return (
    <section
      class={meeting.isPreparing && isOverview ? "meeting preparing" : "meeting"}
      aria-label="Meeting"
      onClick={keepLinks}
    >
      {isOverview ? (
        <Overview meeting={meeting} />
      ) : stop.kind === "recap" && !detour ? (
        <RecapView meeting={meeting} />
      ) : hands ? (
        <ShowOfHands key={stop.id} meeting={meeting} {...hands} detour={detour} />
      ) : (
        <StopView meeting={meeting} />
      )}
      <Line meeting={meeting} />
    </section>
  );
}

/** The page would follow a link, such as one in a simulation, to a screen that has the leader's notes. */
function keepLinks(event: MouseEvent): void {
  if (event.target instanceof Element && event.target.closest("a[href]")) event.preventDefault();
}

/** Names a rule by its title, because the words that a switch marks may be only part of a sentence. */
function BrokenRule({ rule, casts }: { readonly rule: Switch; readonly casts: Casts }): JSX.Element {
  const { lab } = useGuideLab(rule.lab, casts);
  const title = lab?.kind === "study" ? undefined : lab?.rules.find(({ id }) => id === rule.id)?.title;
  return (
    <div>
      <p>
        Without the rule{" "}
        {title !== undefined && (
          <>
            “<del>{withCurlyQuotes(title)}</del>”
          </>
        )}
      </p>
      {/* A protocol's picture gives the cause itself, but a chart does not. */}
      {rule.cause && rule.settings && <p>{withCurlyQuotes(rule.cause)}</p>}
    </div>
  );
}

function StopView({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const { stop, view, progress, minutes, source, spot, run } = meeting;
  const { html, answerHtml, followUpHtml } = stop.question ?? {};
  const points = stop.design?.pointsHtml.map((point) => `<p>${point}</p>`).join("");
  const revealed = view.without ? "" : points || stop.wordsHtml || (stop.answer?.text ?? answerHtml);
  const answer = view.isRevealed && !progress.detour ? revealed : undefined;
  const lines = minuteLines(minutes.entry(stop.id).text);
  const isBrief = stop.kind === "standard" && stop.wordsHtml !== undefined;
  const isTitled = stop.design !== undefined || stop.wordsHtml !== undefined;
  const isLong = (answer?.replaceAll(/<[^>]*>/g, "").length ?? 0) > 260 || lines.length > 0 || stop.design;
  const length = stop.heading.length * (stop.kind === "paper" ? 3 : (run ?? spot?.figure) ? 1.8 : 1);
  return (
    <>
      <Heading meeting={meeting} isSmall={answer !== undefined && !isTitled} length={length}>
        {html === undefined ? withCurlyQuotes(stop.heading) : <span {...rendered(html)} />}
      </Heading>
      <div class="meeting-stage">
        <Exhibit meeting={meeting} />
        {(answer !== undefined || lines.length > 0) && (
          <div class="meeting-side">
            {answer !== undefined && (
              <div
                class={`meeting-answer paged${isLong ? " long" : ""}${isBrief ? " brief" : ""}`}
                role="status"
                aria-label={isTitled ? "The main points" : "Answer"}
                tabIndex={0}
              >
                <PagedWords key={`${stop.id} ${progress.step}`} meeting={meeting}>
                  {view.without ? (
                    <BrokenRule rule={view.without} casts={source.publicCasts ?? source.casts} />
                  ) : stop.answer ? (
                    <ModelAnswer meeting={meeting} answer={stop.answer} />
                  ) : (
                    <div {...renderedWithImages(answer)} />
                  )}
                  {followUpHtml && (
                    <p class="meeting-follow-up">
                      <b>To discuss</b> <i {...rendered(followUpHtml)} />
                    </p>
                  )}
                </PagedWords>
              </div>
            )}
            {lines.length > 0 && (
              <ul aria-label="Minutes so far" tabIndex={0} ref={(list) => list?.scrollTo(0, list.scrollHeight)}>
                {lines.map((line) => (
                  <li>{line}</li>
                ))}
              </ul>
            )}
          </div>
        )}
      </div>
    </>
  );
}

/** A rule without a run to replay is shown by the shortest one that fails. */
const noScene: Scene = { id: "", cue: { kind: "title" }, headline: "", switches: [] };

function Exhibit({ meeting }: { readonly meeting: Meeting }): JSX.Element | null {
  const { stop, view, progress, source, guides, spot, run, agenda } = meeting;
  const note = agenda.papers.find(({ id }) => id === source.reading)?.note;
  const warning = editionWarning(note, progress.detour ? progress.detour.label : stop.spot?.figure?.name);
  const isRevealed = Boolean(progress.detour) || view.isRevealed;
  const { remark, question, casts: own, runCaption, answerSteps }: Partial<Stop> = progress.detour ? {} : stop;
  const casts =
    own ?? (remark ? (source.publicCasts ?? source.casts) : castsFor(guides, question?.reading ?? source.reading));
  const lab = run?.target.lab ?? view.without?.lab;
  const drafted = source.remarks.find(({ simulation }) => simulation && simulation.lab === lab)?.simulation;
  // A model's simulation keeps its label wherever one of its runs came from.
  const runNote = drafted ? (
    <span {...rendered(`Simulation ${draftedLabel.toLowerCase()}. ${drafted.summary}`)} />
  ) : (
    warning || runCaption
  );
  if (view.without && !progress.detour)
    return (
      <SwitchStage
        key={JSON.stringify([stop.id, view.without])}
        scene={remark?.scene ?? noScene}
        rule={view.without}
        note={runNote}
        casts={casts}
      />
    );
  if (run)
    return (
      <RunStage
        key={JSON.stringify(run)}
        {...{ run, casts, isRevealed, answerSteps }}
        note={runNote}
        setStepper={view.isStepped && !progress.detour ? meeting.setStepper : undefined}
        cited={progress.detour ? undefined : progress.cited}
      />
    );
  if (spot && source.pdf)
    return <PaperStage key={JSON.stringify([spot.page, spot.box, spot.marks])} pdf={source.pdf} spot={spot} />;
  const cue = stop.design?.scene.cue;
  if (cue?.kind === "figure")
    return (
      <div class="meeting-run meeting-drawing">
        <DrawingView name={cue.name} />
      </div>
    );
  if (stop.id === fixedTopics.leftOver.id && agenda.leftOver) return <LeftOverLists {...agenda.leftOver} />;
  const { passage = stop.spot?.text, contextHtml } = stop.question ?? {};
  if (passage === undefined && contextHtml === undefined) return null;
  const code = unfenceCode(passage ?? "");
  return (
    <div class="meeting-quotation" tabIndex={0}>
      {code ? <code class="quoted-code">{code}</code> : passage !== undefined && <blockquote>“{passage}”</blockquote>}
      {contextHtml !== undefined && <div {...rendered(contextHtml)} />}
    </div>
  );
}

const LeftOverLists = (leftOver: LeftOver): JSX.Element => (
  <div class="meeting-lists" tabIndex={0} role="group" aria-label="Left over">
    {leftOverLists(leftOver).map((list) => (
      <RecapList key={list.title} {...list} isLabel />
    ))}
  </div>
);
