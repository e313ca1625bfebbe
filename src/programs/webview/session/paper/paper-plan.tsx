// "The paper" without its PDF: the ways to get it, and the commentary with the reader's own note on each section.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { sum } from "#base/numbers";
import { capitalise } from "#base/text";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { shortAuthors } from "#reading/model/citation";
import { formatMinutes, type PathReading, type ReadStep } from "#reading/path/path";
import type { PaperController } from "../../pdf/paper-controller";
import { Frame } from "../../stage/frame";
import { announceFailure } from "../../ui/status";
import { ContentsMenu, textSizeMenu, TextTools } from "../../ui/text-tools";
import { DraftedNotice } from "../drafted-notice";
import { composeOnStep } from "../step-note";
import { Beside } from "../../pane/beside";
import { OpeningScene, PathScene } from "../path-scene";
import { renderedWithImages, type StepProps } from "../step-props";
import { PaperSwitch } from "./alternatives";
import { GetPaper } from "./get-paper";
import { NoteList } from "./note-list";
import { SectionNotes } from "./section-notes";
import { briefTitle, noRemarks, type Remarks } from "#reading/remarks/remark";
import { ListedRemark } from "./listed-remark";
import { hasPicture, RemarkPicture } from "./remark-view";
import { useSectionScene } from "./section-scene";
import { useListCursor } from "./use-list-cursor";
import { BriefWords } from "./brief-words";
import { useCurrentPacing } from "./use-remarks";
import { sectionName } from "./step-facts";

type Props = StepProps<ReadStep> & {
  readonly reading: PathReading;
  readonly paper: PaperController | undefined;
  readonly remarks: Remarks;
};

const planTitle = "Reading plan";

export function PaperPlan(props: Props): JSX.Element {
  const { reading, path, host, paper, citation, remarks } = props;
  const { title, authors, year, why, steps } = reading;
  const cited = useRef<HTMLLIElement>(null);
  const ownCitation = citation?.reading === reading.id ? citation : undefined;
  const citedRemark = remarks.remarks.find(({ id }) => id === ownCitation?.remark);
  const citedId = citedRemark ? undefined : ownCitation?.step;
  const { place, text, follow, choose, goTo } = useListCursor(
    steps.map(({ id }) => id),
    (now, offset) => host.planPositions.set(reading.id, { place: now, offset, citation: ownCitation }),
  );
  const left = useRef(host.planPositions.get(reading.id)).current;
  const isReturning = left !== undefined && (!ownCitation || ownCitation === left.citation);
  // The frame scrolls to the top of each new step after these effects, and the remarks arrive later still.
  useLayoutEffect(() => {
    const hasMovedOn = host.planPositions.get(reading.id)?.place.section !== left?.place.section;
    if (isReturning && !hasMovedOn) queueMicrotask(() => goTo(left.place, left.offset));
  }, [remarks === noRemarks]);
  useLayoutEffect(() => {
    if (isReturning) return;
    queueMicrotask(() => {
      cited.current?.scrollIntoView({ block: citedRemark ? "center" : "start" });
      cited.current?.focus({ preventScroll: true });
      if (citedRemark) choose({ section: citedRemark.step, remark: citedRemark.id });
    });
  }, [citation, citedRemark]);
  const shading = shadingIf(reading.isPrivate);
  const hasNotes = steps.some(({ html }) => html !== "") || remarks.remarks.length > 0;
  const section = steps.find(({ id }) => id === place.section);
  const remark = remarks.remarks.find(({ id }) => id === place.remark);
  const pacing = useCurrentPacing(remark);
  const { scene: sectionScene, names } = useSectionScene(path, reading, section, remarks);
  const scene = remark ? (hasPicture(remark) ? remark.scene : undefined) : sectionScene;
  // The pane stays open beside words that have no picture, so that the text keeps its width.
  const isBlank = !scene && remarks.remarks.some((each) => each.step === section?.id);
  const passage =
    section && (scene || isBlank)
      ? {
          id: remark?.id ?? section.id,
          name: sectionName(section),
          title: scene?.headline,
          ...(names === remarks && { casts: remarks.casts }),
        }
      : { id: `plan:${reading.id}`, title: hasNotes ? planTitle : reading.name };
  const showSection = (step: ReadStep): void => {
    const item = text.current?.querySelector<HTMLElement>(`[data-section="${steps.indexOf(step)}"]`);
    item?.scrollIntoView();
    item?.setAttribute("tabindex", "-1");
    item?.focus({ preventScroll: true });
    choose({ section: step.id });
  };
  const planPicture =
    hasNotes && steps.some(({ minutes }) => minutes > 0)
      ? steps.length > 1 && <PlanChart {...reading} choose={showSection} />
      : reading.picture && <OpeningScene {...{ path, host }} reading={reading.id} />;
  const stage = !scene ? (
    !isBlank && planPicture
  ) : remark ? (
    <RemarkPicture key={remark.id} {...{ remark, remarks, pacing, host }} />
  ) : (
    <PathScene {...{ host, scene }} path={names} isStill />
  );
  const contents = steps.map((step) => ({
    title: headingOf(step),
    small: reading.isPrivate ? "Private" : undefined,
    isCurrent: step === section,
    choose: () => showSection(step),
  }));
  const { editor } = host;
  return (
    <div class="text-column paper-plan">
      {!path.isBarePaper && (
        <header>
          <PaperSwitch {...props} />
          {hasNotes && (
            <ContentsMenu
              here={section ? headingOf(section) : planTitle}
              isPrivate={reading.isPrivate === true}
              items={contents}
            />
          )}
          <TextTools
            find={editor && (() => announceFailure(editor("run", { command: "findInSession" })))}
            size={textSizeMenu(host.resizeText)}
            writeNote={() => composeOnStep(host.drafts, "note")}
          />
        </header>
      )}
      <div class="split-text" ref={text} onScroll={follow}>
        <p class="eyebrow" {...shading}>
          {[shortAuthors(authors), year].filter(Boolean).join(", ")}
        </p>
        <h1 {...shading}>{title}</h1>
        {why && <p {...shading}>{withCurlyQuotes(why)}</p>}
        <GetPaper {...{ reading, host }} />
        {path.isBarePaper && paper && <NoteList {...{ paper, path, host }} />}
        {!hasNotes && !path.isBarePaper && <SectionNotes {...props} />}
        {remarks.brief && (
          <section class="plan-notes">
            <h2 class="eyebrow">{briefTitle}</h2>
            <BriefWords {...remarks.brief} />
          </section>
        )}
        {hasNotes && (
          <section class="plan-notes">
            <h2 class="eyebrow">Reading it elsewhere? The commentary, section by section</h2>
            <ol>
              {steps.map((step) => (
                <li
                  key={step.id}
                  data-section={steps.indexOf(step)}
                  data-being-read={step === section || undefined}
                  {...(step.id === citedId && { ref: cited, tabIndex: -1, "aria-current": true })}
                >
                  <h3 {...shading}>
                    {step.link ? <a href={step.link}>{headingOf(step)}</a> : headingOf(step)}
                    {props.progress.done.includes(step.id) && (
                      <span role="img" aria-label="done">
                        {" "}
                        ✓
                      </span>
                    )}
                  </h3>
                  <p {...shading} {...renderedWithImages(step.html)} />
                  {step.isDrafted && step.html !== "" && <DraftedNotice />}
                  {remarks.remarks.some((each) => each.step === step.id) && (
                    <ol>
                      {remarks.remarks
                        .filter((each) => each.step === step.id)
                        .map((each) => (
                          <ListedRemark
                            key={each.id}
                            remark={each}
                            remarks={remarks}
                            isCurrent={each === remark}
                            target={each === citedRemark ? cited : undefined}
                            choose={() => {
                              choose({ section: step.id, remark: each.id });
                              host.pane.close();
                            }}
                          />
                        ))}
                    </ol>
                  )}
                  <SectionNotes {...props} step={step} />
                </li>
              ))}
            </ol>
          </section>
        )}
      </div>
      {(stage || planPicture) && (
        <Beside pane={host.pane} passage={{ ...passage, reading: reading.id }} heading={remark?.scene.headline}>
          {stage}
        </Beside>
      )}
    </div>
  );
}

const nameOf = ({ number, title, name }: ReadStep): string => capitalise(title ?? (number ? "" : name));
const headingOf = (step: ReadStep): string =>
  [step.number && `§${step.number}`, nameOf(step)].filter(Boolean).join(" ");

type ChartProps = Pick<PathReading, "steps" | "isPrivate"> & { readonly choose: (step: ReadStep) => void };

/** Draws a bar for each section, as long as the time that it deserves. */
function PlanChart({ steps, isPrivate, choose }: ChartProps): JSX.Element {
  const minutesTo = (depth: ReadStep["depth"]): number =>
    sum(steps.filter((step) => step.depth === depth).map(({ minutes }) => minutes));
  const longest = Math.max(1, ...steps.map(({ minutes }) => minutes));
  const times = (["read", "skim"] as const)
    .filter((depth) => minutesTo(depth) > 0)
    .map((depth) => `${formatMinutes(minutesTo(depth))} to ${depth}`);
  return (
    <Frame kind="drawing" headline={times.join(", plus ")}>
      <ol class="plan-chart" {...shadingIf(isPrivate)}>
        {steps.map((step) => (
          <li key={step.id} class={`to-${step.depth}`} style={{ "--share": step.minutes / longest }}>
            <button type="button" onClick={() => choose(step)}>
              <span>{step.number && `§${step.number}`}</span> <span>{nameOf(step)}</span>{" "}
              <span>{step.depth === "read" ? formatMinutes(step.minutes) : step.depth}</span>
            </button>
          </li>
        ))}
      </ol>
    </Frame>
  );
}
