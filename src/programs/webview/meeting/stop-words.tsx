// The words beside a stop's exhibit. They keep a size that a room can read, so long ones are divided into pages.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { claimsIn } from "#reading/ask/claims";
import type { Evidence } from "#reading/ask/evidence";
import { silenceLabel } from "#reading/ask/reply";
import type { Inline } from "#reading/ask/reply-inlines";
import { readSavedReply } from "#reading/ask/saved-reply";
import { type CitedSteps, citedSteps, stepsText } from "#reading/ask/step-citations";
import { spanSpot } from "#reading/meeting/spots";
import type { SavedAnswer } from "#reading/model/asked-question";
import { CitedClaims } from "../session/ask/cited-claims";
import { InlineView, ReplyBlocks } from "../session/ask/reply-views";
import { Button } from "../ui/button";
import { useSize } from "../ui/use-size";
import type { Meeting } from "./use-meeting";

interface Props {
  readonly meeting: Meeting;
  readonly children: ComponentChildren;
}

/** Each page is a column, of which only one is in view. A claim takes the room to its sentence in the paper. */
export function PagedWords({ meeting, children }: Props): JSX.Element {
  const { stop, progress, source, pageCount, setPageCount } = meeting;
  const { paper } = source;
  const [frame, { width, height }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const columns = useRef<HTMLDivElement>(null);
  const page = Math.min(progress.page ?? 0, pageCount - 1);
  const measure = (): void => {
    const { scrollWidth = 0, clientWidth = 0 } = columns.current ?? {};
    setPageCount(Math.max(Math.round(scrollWidth / (clientWidth || 1)), 1));
  };
  useLayoutEffect(measure);
  useLayoutEffect(() => {
    // Formulas, pictures and fonts arrive later.
    const changes = new MutationObserver(measure);
    if (columns.current) changes.observe(columns.current, { childList: true, subtree: true });
    document.fonts.addEventListener("loadingdone", measure);
    return () => {
      changes.disconnect();
      document.fonts.removeEventListener("loadingdone", measure);
      setPageCount(1);
    };
  }, []);
  useLayoutEffect(() => {
    const element = columns.current;
    element?.scrollTo({ left: page * element.getBoundingClientRect().width, behavior: "instant" });
  }, [page, pageCount, width]);
  const follow = ({ spans }: Evidence): void => {
    const spot = paper && spanSpot(paper, { start: spans[0]?.start ?? 0, end: spans.at(-1)?.end ?? 0 });
    if (spot) meeting.open(stop.id, { detour: { label: "", spot }, page });
  };
  return (
    <>
      <div class="meeting-pages" ref={frame}>
        <div ref={columns} style={height > 0 ? { maxBlockSize: `${height}px` } : undefined} onLoadCapture={measure}>
          <CitedClaims paper={{ state: { content: paper, names: paper?.labels } }} follow={follow}>
            {children}
          </CitedClaims>
        </div>
      </div>
      <small aria-hidden="true">{pageCount > 1 && `${page + 1} / ${pageCount}`}</small>
    </>
  );
}

function claimViews(inlines: readonly Inline[], play: (steps: CitedSteps) => void): ComponentChildren {
  return claimsIn(inlines).map(({ inlines: own, evidence }) => {
    const words = own.map((inline) => <InlineView {...inline} />);
    const found = evidence.find((quoted) => quoted !== "" && citedSteps(quoted).length === 0);
    return (
      <>
        {found === undefined ? (
          words
        ) : (
          <span class="evidence" data-words={found}>
            {words}
          </span>
        )}
        {evidence.flatMap(citedSteps).map((steps) => (
          <Button variant="link" class="meeting-step" onClick={() => play(steps)}>
            {stepsText(steps)}
          </Button>
        ))}
        {evidence.includes("") && <span class="evidence-missing">not found in the paper</span>}
      </>
    );
  });
}

/** A claim that cites steps plays them in the stop's run. */
export function ModelAnswer({
  meeting,
  answer,
}: Pick<Props, "meeting"> & { readonly answer: SavedAnswer }): JSX.Element {
  const { text, isUnfinished } = answer;
  const { blocks, isPaperSilent } = useMemo(() => readSavedReply(text), [text]);
  return (
    <div>
      {isPaperSilent && (
        <p>
          <b>{silenceLabel}</b>
        </p>
      )}
      <ReplyBlocks blocks={blocks} line={(inlines) => claimViews(inlines, (cited) => meeting.set({ cited }))} />
      {isUnfinished && (
        <p>
          <b>This answer is unfinished.</b>
        </p>
      )}
    </div>
  );
}
