// The parts of a remark: its words, its walkthrough, its picture and its symbols.
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { movesPicture, type Remark, type Remarks } from "#reading/remarks/remark";
import { keyOf } from "#reading/remarks/symbols";
import { Icon } from "#simulator/views/icon.tsx";
import type { RemarkPacing } from "../../pdf/remarks/remark-pacing";
import { loadLocalImages } from "../../platform/local-images";
import { useStore } from "../../platform/store";
import { WatchContext } from "../../player/watches";
import { DraftedNotice } from "../drafted-notice";
import { PathScene } from "../path-scene";
import { type PathHost, rendered } from "../step-props";

interface Props {
  readonly remark: Remark;
  /** Moves the remark's picture. */
  readonly pacing: RemarkPacing;
}

interface WordsProps extends Props {
  /** Called before the picture is moved. */
  readonly choose?: (() => void) | undefined;
  /** Further buttons, which share the walkthrough's row until it begins. */
  readonly children?: ComponentChildren;
  /** Called after one of the walkthrough's buttons has been pressed with the pointer. */
  readonly clicked?: () => void;
}

const PHRASE = ".step-phrase[data-phrase]";

function phraseOf({ target }: Event): number | undefined {
  const phrase = target instanceof Element ? target.closest<HTMLElement>(PHRASE) : null;
  return phrase ? Number(phrase.dataset["phrase"]) : undefined;
}

/**
 * Shows the answer, or one step of a walkthrough that moves the picture. The others keep their room, so that nothing
 * below them moves. Any other walkthrough is listed below the answer.
 */
export function RemarkWords(props: WordsProps): JSX.Element {
  const { remark, pacing, choose } = props;
  const root = useRef<HTMLDivElement>(null);
  const current = useStore(pacing.current);
  const step = useStore(pacing.walkthroughStep);
  useLayoutEffect(() => {
    for (const phrase of root.current?.querySelectorAll<HTMLElement>(PHRASE) ?? [])
      Object.assign(phrase, {
        tabIndex: 0,
        role: "link",
        ariaCurrent: Number(phrase.dataset["phrase"]) === current ? "step" : null,
      });
  }, [remark, current, step]);
  const keep = (event: Event): void => {
    const phrase = phraseOf(event);
    if (phrase === undefined) return;
    event.preventDefault();
    choose?.();
    pacing.keep(phrase);
  };
  useEffect(() => loadLocalImages(root.current), [remark, step]);
  const answer = `<p>${remark.paragraphs.join("</p><p>")}</p>`;
  const steps = remark.walkthrough.map(({ html }) => html);
  const list = step > 0 ? `<ol class="remark-steps"><li>${steps.join("</li><li>")}</li></ol>` : "";
  const texts = movesPicture(remark) ? [answer, ...steps.map((html) => `<p>${html}</p>`)] : [answer + list];
  const shown = Math.min(step, texts.length - 1);
  return (
    <>
      <div
        class="remark"
        ref={root}
        onPointerMove={(event) => event.buttons === 0 && pacing.point(phraseOf(event))}
        onPointerLeave={() => pacing.point(undefined)}
        onClick={keep}
        onKeyDown={(event) => event.key === "Enter" && keep(event)}
        {...shadingIf(remark.isPrivate)}
      >
        <div aria-live="polite" {...rendered(texts[shown] ?? "")} />
        {texts.map((html, at) => at !== shown && <div key={at} inert {...rendered(html)} />)}
      </div>
      {remark.isDrafted && !remark.simulation && <DraftedNotice />}
      {remark.walkthrough.length > 0 && <WalkthroughControls {...props} step={step} />}
    </>
  );
}

/** One button leads all the way through, so it keeps its place and the focus. */
function WalkthroughControls({ step, ...props }: WordsProps & { step: number }): JSX.Element {
  const { remark, pacing, choose, clicked, children } = props;
  const forward = useRef<HTMLButtonElement>(null);
  const isList = !movesPicture(remark);
  const count = isList ? 1 : remark.walkthrough.length;
  const press = (direction: 1 | -1, { detail: clicks }: MouseEvent): void => {
    choose?.();
    pacing.step(direction);
    if (clicks > 0) clicked?.();
    else if (pacing.walkthroughStep.state === 0) forward.current?.focus();
  };
  return (
    <div class="walkthrough-controls" role="group" aria-label="Walkthrough">
      <button type="button" ref={forward} onClick={(event) => press(1, event)}>
        {step === 0
          ? "Walk me through it"
          : step < count
            ? "Next step"
            : isList
              ? "Hide the steps"
              : "Back to the answer"}
        {step < count && <Icon name="down" />}
      </button>
      {step === 0 && children}
      {step > 0 && !isList && (
        <>
          <span>
            {step} of {count}
          </span>
          <button type="button" onClick={(event) => press(-1, event)}>
            Previous
          </button>
        </>
      )}
    </div>
  );
}

interface PictureProps extends Props {
  readonly remarks: Remarks;
  readonly host: PathHost;
}

export const RemarkPicture = ({ remark: { scene }, remarks, pacing, host }: PictureProps): JSX.Element => (
  <div class="remark-picture">
    <WatchContext.Provider value={pacing.report}>
      <PathScene path={remarks} {...{ host, scene, pacing }} isStill />
    </WatchContext.Provider>
  </div>
);

export function SymbolKey({ remark, remarks }: Pick<PictureProps, "remark" | "remarks">): JSX.Element | null {
  const symbols = keyOf(remark, remarks.remarks);
  if (symbols.length === 0) return null;
  return (
    <dl class="remark-key" aria-label="Symbols in this passage" {...shadingIf(remark.isPrivate)}>
      {symbols.map(({ term, html }) => (
        <div key={term}>
          <dt {...rendered(html.term)} />
          <dd {...rendered(html.meaning)} />
        </div>
      ))}
    </dl>
  );
}

/** The values that a wider window shows in the paper's margin, each with the words that it stands beside. */
export function RemarkValues({ remark, pacing }: Props): JSX.Element | null {
  const watches = useStore(pacing.watches) ?? {};
  const values = remark.fragments.flatMap(({ watch, words }) => {
    const text = watch !== undefined && Object.hasOwn(watches, watch) ? watches[watch]?.text : undefined;
    return text ? { words, text } : [];
  });
  if (values.length === 0) return null;
  return (
    <dl class="remark-key remark-values" aria-label="Values in the example" {...shadingIf(remark.isPrivate)}>
      {values.map(({ words, text }) => (
        <div key={words}>
          <dt>“{words}”</dt>
          <dd>{text}</dd>
        </div>
      ))}
    </dl>
  );
}

export const hasPicture = ({ scene }: Remark): boolean => scene.cue.kind !== "title";
