// Renders the player's headline as its caption.
import type { ComponentChildren, JSX } from "preact";
import { parsePaperLocation } from "#reading/papers/references/location";
import { PhraseView, type RenderContext } from "#simulator/views/phrase-view.tsx";
import { applyVocabulary, formatPhrase } from "#simulator/views/presenter";
import { StatusIcon } from "#simulator/views/properties-view.tsx";
import { AnswerButtons } from "../asking/ask-panel";
import { Caption } from "./caption";
import type { PlayerAccess } from "../search/break-rule";
import { pause } from "../state/playback";
import type { SetState } from "../state/player-state";
import { CaptionActions } from "./caption-actions";
import { type Headline, headlineOf } from "./headline";
import { pauseAtCursor } from "./story";
import { Button } from "../../ui/button";

type OpenPaper = ((location: string) => void) | undefined;

export interface CaptionProps extends PlayerAccess {
  readonly context: RenderContext;
  readonly openPaper: OpenPaper;
}

export function CaptionView({ context, openPaper, ...player }: CaptionProps): JSX.Element {
  const { state, setState } = player;
  const { presenter } = context;
  const headline = headlineOf(state, presenter);
  const stop = pauseAtCursor(state);
  if (stop?.kind === "question" && headline.kind !== "poster")
    return (
      <section class="caption is-question">
        <AnswerButtons question={stop.question} setState={setState} />
      </section>
    );
  const linked = { ...context, openRule: (rule: string, link: Element) => openRule(setState, rule, link) };
  return (
    <HeadlineCaption headline={headline} context={linked} openPaper={openPaper}>
      <CaptionActions {...player} kind={headline.kind} presenter={presenter} />
    </HeadlineCaption>
  );
}

interface HeadlineProps {
  readonly headline: Headline;
  readonly context: RenderContext;
  readonly openPaper: OpenPaper;
  readonly children?: ComponentChildren;
}

/** A caption longer than this many characters uses a smaller font. Characters in the headline count double. */
const LONG_CAPTION = 340;

export function HeadlineCaption({ headline, openPaper, children, ...props }: HeadlineProps): JSX.Element {
  const { kind, label = "", icon, phrase, reason, section } = headline;
  // Hovering over a name in the text highlights it in the diagram, but not the reverse, so the text stays easy to read.
  const context = { ...props.context, highlights: undefined };
  const { presenter } = context;
  return (
    <Caption
      kind={kind}
      isLong={2 * formatPhrase(phrase, presenter).length + formatPhrase(reason, presenter).length > LONG_CAPTION}
      label={
        label !== "" && (
          <span class={icon ? "verdict-label" : ""}>
            {icon && <StatusIcon status={icon} />}
            {applyVocabulary(label, presenter)}
          </span>
        )
      }
      headline={<PhraseView phrase={phrase} context={context} />}
      detail={
        <>
          <PhraseView phrase={reason} context={context} />{" "}
          {section !== undefined && <CitationLink place={section} open={openPaper} />}
        </>
      }
    >
      {children}
    </Caption>
  );
}

/** Pauses the run, unfolds the rule and focuses its switch. */
function openRule(setState: SetState, rule: string, link: Element): void {
  const player = link.closest(".player");
  setState((prev) => ({ ...pause(prev), side: "rules", selected: { kind: "rule", rule } }));
  requestAnimationFrame(() => player?.querySelector<HTMLElement>(`[data-rule="${CSS.escape(rule)}"] input`)?.focus());
}

/** Renders a citation. It is a link if the paper is available and the citation can be parsed as a location. */
export function CitationLink({ place, open }: { readonly place: string; readonly open: OpenPaper }): JSX.Element {
  if (open === undefined || parsePaperLocation(place) === undefined) return <span class="place">{place}</span>;
  return (
    <Button
      variant="link"
      class="place"
      data-place={place}
      aria-label={`${place}: open in the paper`}
      onClick={() => open(place)}
    >
      {place}
    </Button>
  );
}
