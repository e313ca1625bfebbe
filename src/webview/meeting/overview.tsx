// Every stop of the meeting as a card, with the session's simulations and the way to its PDF.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { withCurlyQuotes } from "../../reading/markdown/escape";
import { isLeftOpen } from "../../reading/publishing/public-recap";
import { otherFigures } from "../../reading/meeting/running-order";
import { Icon } from "../../views/icon";
import { FileStatus } from "../pdf/file-status";
import { FigureCrop } from "../pdf/previews/figure-view";
import { Button } from "../ui/button";
import { Select } from "../ui/select";
import { Heading } from "./heading";
import type { Meeting } from "./use-meeting";

export function Overview({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const { agenda, stops, stop: current, source, minutes, open } = meeting;
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => list.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" }), [current]);
  const title = (agenda.papers.length === 1 && agenda.papers[0]?.title) || agenda.title;
  return (
    <>
      <Heading meeting={meeting} length={2 * title.length}>
        {withCurlyQuotes(title)}
      </Heading>
      <nav class="meeting-overview" aria-label="Running order">
        <ol ref={list}>
          {[...stops, ...otherFigures(source, stops)].map(({ id, kind, label, heading, spot, run }, at) => (
            <li key={id}>
              <button
                type="button"
                data-kind={at < stops.length ? kind : "other"}
                aria-current={id === current.id ? "step" : undefined}
                onClick={() => (at < stops.length ? open(id) : open(current.id, { detour: { label, spot, run } }))}
              >
                <b>
                  {at < stops.length ? label : `If needed: ${label}`}{" "}
                  {minutes.entry(id).text.trim() !== "" && !isLeftOpen(minutes.entry(id).text) && (
                    <span role="img" aria-label="has minutes">
                      <Icon name="tick" />
                    </span>
                  )}
                </b>
                {kind === "paper" && spot?.figure && source.pdf && (
                  <FigureCrop pdf={source.pdf} figure={spot.figure} pixelsMax={600} />
                )}
                <span>{heading !== label && withCurlyQuotes(heading)}</span>
              </button>
            </li>
          ))}
        </ol>
        <div class="flex-row">
          <PaperChoice meeting={meeting} />
          {agenda.labs.map(({ id, title }) => (
            <Button
              key={id}
              onClick={() => open(current.id, { detour: { label: title, run: { target: { lab: id } } } })}
            >
              <Icon name="simulation" /> {title}
            </Button>
          ))}
          {agenda.file && (
            <Button variant="link" onClick={meeting.pasteQuestions}>
              Paste questions…
            </Button>
          )}
          {meeting.isOnWebsite && (
            <Button variant="link" onClick={() => meeting.fillWindow(true)}>
              Full screen
            </Button>
          )}
        </div>
      </nav>
    </>
  );
}

function PaperChoice({ meeting: { agenda, source, choosePaper } }: { readonly meeting: Meeting }): JSX.Element {
  const { file, reading, download } = source;
  return (
    <>
      {agenda.papers.length > 1 && (
        <Select aria-label="Paper" value={reading} options={agenda.papers} choose={source.choose} />
      )}
      {file.kind === "locked" ? (
        <FileStatus file={file} cancel={() => {}} />
      ) : file.kind !== "missing" ? (
        !source.paper && <span role="status">{file.kind === "downloading" ? "Downloading" : "Opening"} the paper…</span>
      ) : (
        reading !== "" && (
          <>
            <Button data-wants-pdf={reading} onClick={() => choosePaper(reading)}>
              <Icon name="paper" /> Show your copy of the paper…
            </Button>
            {download && <Button onClick={download}>Download the paper</Button>}
            <span role="alert">{file.sentence}</span>
          </>
        )
      )}
    </>
  );
}
