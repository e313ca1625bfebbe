// Every stop of the meeting as a card, with the session's simulations and the way to its PDF.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { uniqueBy } from "#base/maps";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { citedLabs } from "#reading/meeting/cited-labs";
import { spareStops } from "#reading/meeting/running-order";
import { Icon } from "#simulator/views/icon.tsx";
import { FileStatus } from "../pdf/file-status";
import { Button } from "../ui/button";
import { Select } from "../ui/select";
import { Heading } from "./heading";
import { Offers, PreparationBar, useOffers } from "./preparation";
import { StopCard } from "./stop-card";
import type { Meeting } from "./use-meeting";

export function Overview({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const { agenda, stops, allStops, stop: current, source, open, isPreparing } = meeting;
  const offers = useOffers(meeting);
  // The offer starts folded each time, because the presenter may have shared their screen too early.
  const [isOffering, setOffering] = useState(false);
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(
    () => list.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" }),
    [current.id],
  );
  const title = (agenda.papers.length === 1 && agenda.papers[0]?.title) || agenda.title;
  const unused = useMemo(() => spareStops(source, stops), [stops]);
  const spares = uniqueBy([...allStops.filter((stop) => !stops.includes(stop)), ...unused], ({ id }) => id).filter(
    ({ isPersonal }) => !isPersonal,
  );
  const related = source.paper && !source.guide ? citedLabs(source.paper) : [];
  const labs = uniqueBy([...agenda.labs, ...related], ({ id }) => id);
  return (
    <>
      <Heading meeting={meeting} length={2 * title.length} isSmall={isPreparing}>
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
      {isPreparing && (
        <PreparationBar
          {...{ meeting, isOffering }}
          offerCount={offers.length}
          toggleOffers={() => setOffering(!isOffering)}
        />
      )}
      <nav class="meeting-overview" aria-label="Running order">
        <ol ref={list}>
          {[...stops, ...spares].map((stop, at) => (
            <StopCard key={stop.id} {...{ meeting, stop }} isSpare={at >= stops.length} />
          ))}
        </ol>
        {isOffering && offers.length > 0 && <Offers {...{ meeting, offers }} />}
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
          {!isPreparing && (
            <Button variant="link" onClick={meeting.toggleFullScreen}>
              {meeting.isOnWebsite || !meeting.isFullScreen ? "Full screen" : "Leave full screen"}
            </Button>
          )}
        </div>
      </nav>
    </>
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
