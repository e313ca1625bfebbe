// The top of the shared screen: whose question it is, where it lies in the paper, the clock, and the heading itself.
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { formatCount } from "#base/text";
import type { Stop } from "#reading/meeting/running-order";
import { literalText } from "#reading/model/asked-question";
import { draftedLabel } from "#reading/model/drafted";
import { Icon } from "#simulator/views/icon.tsx";
import { Button } from "../ui/button";
import type { Meeting } from "./use-meeting";

interface HeadingProps {
  readonly meeting: Meeting;
  /** The number of characters in the heading, scaled up if the stage needs the room. */
  readonly length?: number;
  readonly isSmall?: boolean;
  readonly children: ComponentChildren;
}

/** Says which of a stop's words a model wrote. */
function authorshipOf({ answer, question, design, isDrafted }: Stop): string | undefined {
  if (answer) return `Answer by ${literalText(answer.model)} (a language model)`;
  return (isDrafted ?? (question ?? design)?.isDrafted) ? draftedLabel : undefined;
}

export function Heading({ meeting, length = 0, isSmall = false, children }: HeadingProps): JSX.Element {
  const { agenda, stop, stops, at, progress, isOverview, logo, startedAt, source, isPreparing } = meeting;
  const [, setTick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTick((tick) => tick + 1), 5000);
    return () => clearInterval(timer);
  }, []);
  const left = meeting.lengthMinutes - Math.floor((Date.now() - startedAt) / 60_000);
  const ahead = stops.slice(at + 1).map(({ id }) => id);
  const waiting = isOverview ? 0 : meeting.recap().open.filter(({ id }) => ahead.includes(id)).length;
  const { detour } = progress;
  const { where = "" } = stop.spot ?? {};
  // In an article, the label of a stop may already name its heading.
  const isInLabel = stop.kind === "paper" && stop.label.includes(where.replace("§ ", ""));
  // A reading without a copy may be a web page, whatever the schedule calls it.
  const original = source.isArticle || (isOverview && source.file.kind === "missing") ? source.original : undefined;
  const place = detour
    ? [detour.label, detour.spot?.where]
    : [
        (stop.question ?? stop.kind === "own") && stop.spot?.figure?.name,
        !isInLabel && where.replace(`${stop.label}, `, ""),
      ];
  const progressNote = !["missing", "locked"].includes(source.file.kind) && !source.paper && "opening the paper…";
  const draftNote = !detour && authorshipOf(stop);
  const passage = stop.kind === "own" && !stop.spot && stop.passageSpot?.box ? stop.passageSpot : undefined;
  const canClose = isPreparing && !meeting.isOnWebsite;
  const [label, ...details] = isOverview
    ? [agenda.group || "Meeting", agenda.day, isPreparing && "preparing, and saved as you go"]
    : [stop.label, stop.kind === "recap" && !detour ? agenda.title : "", ...place, draftNote, progressNote];
  return (
    <header class={isSmall || length > 200 ? "small" : length > 105 ? "long" : undefined}>
      <p data-kind={isOverview ? undefined : stop.kind}>
        {isOverview && logo && <img src={logo} alt="" />}
        <b>{label}</b>
        {details.map((detail) => detail && ` · ${detail}`)}
      </p>
      {detour && !isOverview && (
        <Button variant="link" onClick={meeting.back}>
          Return <kbd>PgUp</kbd>
        </Button>
      )}
      {passage && !detour && !isOverview && (
        <Button variant="link" onClick={() => meeting.open(stop.id, { detour: { label: "", spot: passage } })}>
          Show the passage
        </Button>
      )}
      {original !== undefined && (
        <Button variant="link" title={original} onClick={() => meeting.openLink(original)}>
          Open the original
        </Button>
      )}
      {isOverview && canClose && (
        <Button variant="link" onClick={meeting.close}>
          Back to reading
        </Button>
      )}
      {(isOverview ? !canClose : stop.kind === "recap") && (
        <Button variant="link" onClick={meeting.leave}>
          Stop leading
        </Button>
      )}
      {!isPreparing && (
        <button type="button" title="Restart the clock" onClick={meeting.restartClock}>
          <Icon name="clock" /> {left < 0 ? `${-left} min over` : `${left} min left`}
          {waiting > 0 && ` · ${formatCount(waiting, "question")} waiting`}
        </button>
      )}
      {isPreparing && !isOverview && (
        <Button variant="link" title="Fills the screen, and starts the clock" onClick={meeting.beginHere}>
          Preview · Begin from here
        </Button>
      )}
      <h1 aria-live="polite">{children}</h1>
    </header>
  );
}
