// A stop in the overview, with the buttons that arrange it.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { collapseWhitespace } from "#base/text";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { withStopAdded } from "#reading/meeting/arrangement";
import { isLeftOpen } from "#reading/meeting/public-recap";
import type { Stop } from "#reading/meeting/running-order";
import { minutesOf } from "#reading/meeting/timing";
import { mayBeMinutes } from "#reading/minutes/minutes";
import { draftedLabel } from "#reading/model/drafted";
import { withEntry } from "#reading/path/talk";
import { talkTitleMax } from "#programs/wire/path";
import { Icon } from "#simulator/views/icon.tsx";
import { FigureCrop } from "../pdf/previews/figure-view";
import { IconButton } from "../ui/button";
import { announce } from "../ui/status";
import { dropStop, moveStop } from "./stop-edits";
import { useKeys } from "./use-keys";
import type { Meeting } from "./use-meeting";

/** Most spares are plain remarks, which their sections tell apart better than their common label. */
function spareLabel({ label, remark, passageSpot }: Stop): string {
  const detail = remark?.scene.switches.length === 0 ? passageSpot?.where.replace(/, page .*/, "") : label;
  return detail === undefined ? "If needed" : `If needed: ${detail}`;
}

const draggedStop = "application/x-idsrg-stop";

type CardProps = Readonly<{ meeting: Meeting; stop: Stop; isSpare: boolean }>;

export function StopCard({ meeting, stop, isSpare }: CardProps): JSX.Element {
  const { stops, stop: current, source, minutes, open, changeTalk, isPreparing } = meeting;
  const { id, kind, label, heading, spot, run } = stop;
  const { text } = minutes.entry(id);
  const at = stops.indexOf(stop);
  const isMovable = !isSpare && kind !== "recap";
  const [isRenaming, setRenaming] = useState(false);
  const card = useRef<HTMLButtonElement>(null);
  const add = (): void => changeTalk((talk) => withStopAdded(talk, id));
  // A figure can be glanced at without leaving the current stop.
  const show = (): void => {
    if (isSpare && kind === "paper") return open(current.id, { detour: { label, spot, run } });
    if (isSpare) add();
    open(id);
  };
  const receive = (event: DragEvent): void => {
    event.preventDefault();
    const dragged = stops.find((each) => each.id === event.dataTransfer?.getData(draggedStop));
    if (dragged) moveStop(meeting, dragged, at);
  };
  const endRenaming = (): void => {
    setRenaming(false);
    card.current?.focus();
  };
  return (
    <li
      onDragOver={(event) => isMovable && event.dataTransfer?.types.includes(draggedStop) && event.preventDefault()}
      onDrop={receive}
    >
      <button
        type="button"
        ref={card}
        data-kind={isSpare ? "other" : kind}
        aria-current={id === current.id ? "step" : undefined}
        draggable={isMovable}
        onDragStart={({ dataTransfer }) => dataTransfer?.setData(draggedStop, id)}
        onClick={show}
      >
        <b>
          {isSpare ? spareLabel(stop) : label}{" "}
          {text.trim() !== "" && !isLeftOpen(text) && (
            <span role="img" aria-label="has minutes">
              <Icon name="tick" />
            </span>
          )}
        </b>
        {stop.remark?.isDrafted && <small>{draftedLabel}</small>}
        {kind === "paper" && spot?.figure && source.pdf && (
          <FigureCrop pdf={source.pdf} figure={spot.figure} isThumbnail />
        )}
        <span>{heading !== label && withCurlyQuotes(heading)}</span>
      </button>
      {isRenaming && <TitleField {...{ meeting, stop }} close={endRenaming} />}
      {isMovable && isPreparing && (
        <small>
          {minutesOf(stop)} min{" "}
          {(run ?? stop.rule) && (
            <span role="img" aria-label="with a run" title="With a run">
              <Icon name="play" />
            </span>
          )}
        </small>
      )}
      {kind !== "recap" && (
        <p role="group" aria-label={`Arrange “${heading}”`}>
          {isSpare ? (
            <IconButton name="Add to the running order" icon="plus" press={add} />
          ) : (
            <>
              {isPreparing && kind !== "member" && !stop.question?.hands && (
                <IconButton
                  name={meeting.talk[id]?.text ? "Edit the point" : "Change the heading"}
                  icon="pencil"
                  press={() => setRenaming(true)}
                />
              )}
              <IconButton
                name="Move earlier"
                keys="Shift+←"
                icon="back"
                off={at === 0}
                press={() => moveStop(meeting, stop, at - 1)}
              />
              <IconButton
                name="Move later"
                keys="Shift+→"
                icon="next"
                off={at === stops.length - 2}
                press={() => moveStop(meeting, stop, at + 1)}
              />
              <IconButton name="Drop this stop" keys="Delete" icon="close" press={() => dropStop(meeting, stop)} />
            </>
          )}
        </p>
      )}
    </li>
  );
}

/** Saves when it closes, except on Escape. An empty field restores the stop's original text. */
function TitleField({
  meeting,
  stop,
  close,
}: Omit<CardProps, "isSpare"> & { readonly close: () => void }): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null);
  const point = meeting.talk[stop.id]?.text;
  const original = point ?? stop.heading;
  const typed = useRef(original);
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.select();
    return () => {
      const text = point ? typed.current.trim() : collapseWhitespace(typed.current);
      const change = point ? { text: text || point } : { title: text || undefined };
      if (!mayBeMinutes(text)) announce("That text looks private, so it was not used.");
      else if (text !== original) meeting.changeTalk((talk) => withEntry(talk, stop.id, change));
    };
  }, []);
  const cancel = (): void => {
    typed.current = original;
    close();
  };
  useKeys(
    ({ key, target, shiftKey }) =>
      target === field.current && !(point && shiftKey) ? { Enter: close, Escape: cancel }[key] : undefined,
    true,
  );
  return (
    <textarea
      ref={field}
      aria-label={point ? "Point" : "Heading"}
      maxLength={point ? undefined : talkTitleMax}
      defaultValue={original}
      onInput={({ currentTarget }) => (typed.current = currentTarget.value)}
      onBlur={close}
    />
  );
}
