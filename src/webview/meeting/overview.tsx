// Every stop of the meeting as a card, with the session's simulations and the way to its PDF.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { uniqueBy } from "../../base/maps";
import { withCurlyQuotes } from "../../reading/markdown/escape";
import { isLeftOpen } from "../../reading/meeting/public-recap";
import { withStopAdded } from "../../reading/meeting/arrangement";
import { citedLabs } from "../../reading/meeting/cited-labs";
import { spareStops, type Stop } from "../../reading/meeting/running-order";
import { Icon } from "../../views/icon";
import { FileStatus } from "../pdf/file-status";
import { FigureCrop } from "../pdf/previews/figure-view";
import { Button, IconButton } from "../ui/button";
import { Select } from "../ui/select";
import { Heading } from "./heading";
import { dropStop, moveStop } from "./stop-edits";
import type { Meeting } from "./use-meeting";

export function Overview({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const { agenda, stops, allStops, stop: current, source, open } = meeting;
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(
    () => list.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" }),
    [current.id],
  );
  const title = (agenda.papers.length === 1 && agenda.papers[0]?.title) || agenda.title;
  const unused = useMemo(() => spareStops(source, allStops), [allStops]);
  const spares = [...allStops.filter((stop) => !stops.includes(stop)), ...unused];
  const related = source.paper && !source.guide ? citedLabs(source.paper) : [];
  const labs = uniqueBy([...agenda.labs, ...related], ({ id }) => id);
  return (
    <>
      <Heading meeting={meeting} length={2 * title.length}>
        {withCurlyQuotes(title)}
      </Heading>
      {agenda.doubt !== undefined && (
        <p class="meeting-doubt" role="note">
          {agenda.doubt} Until that is settled, the meeting leaves out the session’s own text.{" "}
          <Button variant="link" onClick={meeting.movePrivateText}>
            Move private text…
          </Button>{" "}
          shows that text, so stop sharing your screen first.
        </p>
      )}
      <nav class="meeting-overview" aria-label="Running order">
        <ol ref={list}>
          {[...stops, ...spares].map((stop, at) => (
            <Card key={stop.id} {...{ meeting, stop }} isSpare={at >= stops.length} />
          ))}
        </ol>
        <div class="flex-row">
          <Button onClick={() => meeting.setPaste({ pasted: "", changes: {} })}>
            <Icon name="ask" /> Paste questions…
          </Button>
          <PaperChoice meeting={meeting} />
          {labs.map(({ id, title }) => (
            <Button
              key={id}
              onClick={() => open(current.id, { detour: { label: title, run: { target: { lab: id } } } })}
            >
              <Icon name="simulation" /> {agenda.labs.some((lab) => lab.id === id) ? title : `If needed: ${title}`}
            </Button>
          ))}
          <Button variant="link" onClick={meeting.toggleFullScreen}>
            {meeting.isOnWebsite || !meeting.isFullScreen ? "Full screen" : "Leave full screen"}
          </Button>
        </div>
      </nav>
    </>
  );
}

/** Most spares are plain remarks, which their sections tell apart better than their common label. */
function spareLabel({ label, remark, passageSpot }: Stop): string {
  const detail = remark?.scene.switches.length === 0 ? passageSpot?.where.replace(/, page .*/, "") : label;
  return detail === undefined ? "If needed" : `If needed: ${detail}`;
}

type CardProps = Readonly<{ meeting: Meeting; stop: Stop; isSpare: boolean }>;

function Card({ meeting, stop, isSpare }: CardProps): JSX.Element {
  const { stops, stop: current, source, minutes, open, arrange, arrangement } = meeting;
  const { id, kind, label, heading, spot, run } = stop;
  const { text } = minutes.entry(id);
  const at = stops.indexOf(stop);
  const add = (): void => arrange(withStopAdded(arrangement, id));
  // A figure can be glanced at without leaving the current stop.
  const show = (): void => {
    if (isSpare && kind === "paper") return open(current.id, { detour: { label, spot, run } });
    if (isSpare) add();
    open(id);
  };
  return (
    <li>
      <button
        type="button"
        data-kind={isSpare ? "other" : kind}
        aria-current={id === current.id ? "step" : undefined}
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
        {kind === "paper" && spot?.figure && source.pdf && (
          <FigureCrop pdf={source.pdf} figure={spot.figure} isThumbnail />
        )}
        <span>{heading !== label && withCurlyQuotes(heading)}</span>
      </button>
      {kind !== "recap" && (
        <p role="group" aria-label={`Arrange “${heading}”`}>
          {isSpare ? (
            <IconButton name="Add to the running order" icon="plus" press={add} />
          ) : (
            <>
              <IconButton
                name="Move earlier"
                keys="Shift+←"
                icon="back"
                off={at === 0}
                press={() => moveStop(meeting, stop, -1)}
              />
              <IconButton
                name="Move later"
                keys="Shift+→"
                icon="next"
                off={at === stops.length - 2}
                press={() => moveStop(meeting, stop, 1)}
              />
              <IconButton name="Drop this stop" keys="Delete" icon="close" press={() => dropStop(meeting, stop)} />
            </>
          )}
        </p>
      )}
    </li>
  );
}

function PaperChoice({ meeting: { agenda, source, choosePaper } }: { readonly meeting: Meeting }): JSX.Element {
  const { file, reading, download } = source;
  const what = agenda.noun === "chapter" ? "book" : source.isArticle ? "article" : "paper";
  return (
    <>
      {agenda.papers.length > 1 && (
        <Select aria-label="Paper" value={reading} options={agenda.papers} choose={source.choose} />
      )}
      {file.kind === "locked" ? (
        <FileStatus file={file} cancel={() => {}} />
      ) : file.kind !== "missing" ? (
        !source.paper && (
          <span role="status">
            {file.kind === "downloading" ? "Downloading" : "Opening"} the {what}…
          </span>
        )
      ) : (
        reading !== "" && (
          <>
            <Button data-wants-pdf={reading} onClick={() => choosePaper(reading)}>
              <Icon name="paper" /> Show your copy of the {what}…
            </Button>
            {"canReadPage" in file ? (
              <Button onClick={source.readPage}>Read this page as the article</Button>
            ) : (
              download && <Button onClick={download}>Download the {what}</Button>
            )}
            <span role="alert">{file.sentence}</span>
          </>
        )
      )}
    </>
  );
}
