// What the overview has only until the meeting begins: its length, and the offer of the presenter's own work.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { uniqueBy } from "#base/maps";
import { ellipsise, formatCount } from "#base/text";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { acceptedIds, titled, withStopsDropped } from "#reading/meeting/arrangement";
import { spareStops, type Stop } from "#reading/meeting/running-order";
import { stopsToTrim, totalMinutes } from "#reading/meeting/timing";
import { ownStopPrefix, paperStopId, runStopId, type TalkEntry, withEntry } from "#reading/path/talk";
import { talkMinutesMax } from "#programs/wire/path";
import { Icon } from "#simulator/views/icon.tsx";
import { Button } from "../ui/button";
import { announce } from "../ui/status";
import { isOwnText, noteStops, pointLabel, runStop, storedStops } from "./own-stops";
import type { Meeting } from "./use-meeting";

interface Props {
  readonly meeting: Meeting;
}

interface Offer {
  readonly stop: Stop;
  /** What the talk must store to show the stop. */
  readonly entry?: TalkEntry;
}

/** Returns everything personal that the talk has or could have. */
export function useOffers({ source, talk, playedRuns, allStops, isPreparing }: Meeting): readonly Offer[] {
  return useMemo(() => {
    if (!isPreparing) return [];
    // Finding each note's passage would be wasted on a list.
    const unplaced = { ...source, paper: undefined };
    const stops = [
      ...noteStops(unplaced, source.notes, () => true),
      ...storedStops(talk),
      ...allStops.filter(({ isPersonal, remark }) => isPersonal && !remark),
      ...spareStops(unplaced, []).filter(({ isPersonal }) => isPersonal),
    ];
    const played = playedRuns
      .filter(({ target }) => !talk[runStopId(target)])
      .map(({ title, target }) => ({ stop: runStop(title, target), entry: { title, run: target } }));
    return uniqueBy([...stops.map((stop) => ({ stop: titled(stop, talk) })), ...played], ({ stop }) => stop.id);
  }, [allStops, playedRuns.length, isPreparing]);
}

const droppedNamesMax = 3;
const droppedNameLengthMax = 40;

function droppedMessage(dropped: readonly Stop[]): string {
  const names = dropped
    .slice(0, droppedNamesMax)
    .map(({ kind, label, heading }) => `“${kind === "paper" ? label : ellipsise(heading, droppedNameLengthMax)}”`);
  const rest = dropped.length - names.length;
  return `Dropped ${new Intl.ListFormat("en-GB").format(rest > 0 ? [...names, `${rest} more`] : names)}.`;
}

interface BarProps extends Props {
  readonly offerCount: number;
  readonly isOffering: boolean;
  readonly toggleOffers: () => void;
}

export function PreparationBar({ meeting, offerCount, isOffering, toggleOffers }: BarProps): JSX.Element {
  const { stops, talk, lengthMinutes, changeTalk } = meeting;
  const trimmed = stopsToTrim(stops, talk, lengthMinutes);
  const trim = (): void => {
    const undo = (): void =>
      changeTalk((before) => trimmed.reduce((result, id) => withEntry(result, id, { isIncluded: undefined }), before));
    changeTalk((before) => withStopsDropped(before, trimmed));
    announce(droppedMessage(stops.filter(({ id }) => trimmed.includes(id))), { name: "Undo", act: undo });
    document.querySelector<HTMLElement>("#meeting-line")?.focus();
  };
  return (
    <div class="meeting-preparation">
      <p>
        Check the order before you share your screen, and click a card to preview it. <b>Begin</b> fills the screen, and
        shows nothing of yours but these stops.
      </p>
      <MissingStops meeting={meeting} />
      <div class="flex-row">
        <label>
          Length{" "}
          <input
            type="number"
            min={1}
            max={talkMinutesMax}
            defaultValue={lengthMinutes}
            onInput={({ currentTarget: field }) =>
              field.value && field.validity.valid && meeting.setLength(field.valueAsNumber)
            }
            onBlur={({ currentTarget: field }) => (field.value = String(lengthMinutes))}
          />{" "}
          min
        </label>
        <span role="status">These stops take about {totalMinutes(stops)} min.</span>
        {trimmed.length > 0 && (
          <Button title="Drops suggested stops, and keeps those that you added" onClick={trim}>
            Trim to {lengthMinutes} min
          </Button>
        )}
        {offerCount > 0 && (
          <Button variant={isOffering ? "secondary" : "primary"} aria-expanded={isOffering} onClick={toggleOffers}>
            <Icon name={isOffering ? "close" : "plus"} />{" "}
            {isOffering ? "Hide my notes and answers" : "Add from my notes and answers"}
          </Button>
        )}
      </div>
    </div>
  );
}

/** The talk keeps their entries, so a stop returns if its deletion is undone. */
function MissingStops({ meeting }: Props): JSX.Element | null {
  const { talk, allStops, source, changeTalk, hasNotesLoaded } = meeting;
  const prefixes = [ownStopPrefix, paperStopId(source.reading, "remark ")];
  const missing = acceptedIds(talk).filter(
    (id) => prefixes.some((prefix) => id.startsWith(prefix)) && !allStops.some((stop) => stop.id === id),
  );
  if (missing.length === 0 || !source.hasRemarksLoaded || !hasNotesLoaded) return null;
  return (
    <p class="meeting-doubt" role="note">
      {missing.length === 1
        ? "One stop is left out, because its"
        : `${missing.length} stops are left out, because each one’s`}{" "}
      note or remark was deleted or now looks private.{" "}
      <Button variant="link" onClick={() => changeTalk((before) => withStopsDropped(before, missing))}>
        Remove from my talk
      </Button>
    </p>
  );
}

function groupOf({ kind, label, answer, wordsHtml, run }: Stop): string {
  if (kind !== "own") return "From the drafted commentary";
  if (label === pointLabel) return "My points";
  if (answer || (wordsHtml === undefined && !run)) return "My questions, with a model’s answers";
  return wordsHtml === undefined ? "My runs" : "My notes";
}

const groupOrder = [
  "My points",
  "My notes",
  "My runs",
  "My questions, with a model’s answers",
  "From the drafted commentary",
];

export function Offers({ meeting, offers }: Props & { readonly offers: readonly Offer[] }): JSX.Element {
  const { stops, changeTalk, notes, source } = meeting;
  const withheld = notes.filter(isOwnText).length - source.notes.length;
  const row = ({ stop: { id, heading, run, rule, answer }, entry }: Offer): JSX.Element => (
    <label key={id}>
      <input
        type="checkbox"
        checked={stops.some((stop) => stop.id === id)}
        onChange={({ currentTarget: { checked } }) =>
          changeTalk((before) => withEntry(before, id, { ...entry, isIncluded: checked }))
        }
      />
      <span>
        {withCurlyQuotes(heading)} {(rule ?? (run && (answer ?? !run.waits))) && <small>with a run</small>}
      </span>
    </label>
  );
  return (
    <aside class="meeting-offers" aria-label="My notes and answers">
      <p>
        Tick what the room should see.
        {withheld > 0 && ` Not offered: ${formatCount(withheld, "note")} that may be private.`}
      </p>
      {groupOrder.map((title) => {
        const own = offers.filter(({ stop }) => groupOf(stop) === title);
        return (
          own.length > 0 && (
            <fieldset key={title}>
              <legend>{title}</legend>
              {own.map(row)}
            </fieldset>
          )
        );
      })}
    </aside>
  );
}
