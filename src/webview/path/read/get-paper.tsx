// The card that leads to the reading itself: its link, a download, or the reader's own copy.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { shortAuthors } from "../../../reading/page/citation";
import type { PathReading, ReadStep } from "../../../reading/path/path";
import { Icon } from "../../../views/icon";
import type { PaperController } from "../../pdf/paper-controller";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import type { PathHost } from "../step-props";

export interface GetPaperProps {
  readonly reading: PathReading;
  readonly step: ReadStep;
  readonly host: PathHost;
  readonly paper: PaperController | undefined;
  /** Why the viewer could not be loaded. */
  readonly error: string | undefined;
}

export function GetPaper({ reading, step, host, paper, error }: GetPaperProps): JSX.Element {
  const url = step.link ?? reading.pdf ?? reading.link;
  const site = url && /^https?:\/\/(?:[^/@]*@)?(?:www\.)?([^/?#]+)/i.exec(url)?.[1];
  const byline = [shortAuthors(reading.authors), reading.year].filter(Boolean).join(", ");
  const problem = error ?? (paper?.state.file.kind === "missing" ? paper.state.file.sentence : "");
  return (
    <Card class="read-get" aria-label={`The ${reading.kind}`}>
      <h2>{reading.title}</h2>
      <p class="path-meta">{[byline, site].filter(Boolean).join(" · ")}</p>
      {problem !== "" && <p role="alert">{problem}</p>}
      {paper && !host.isWebsite ? (
        <EditorChoices paper={paper} hasFailed={problem !== ""} />
      ) : (
        url && (
          <a class="secondary large" href={url}>{`Open ${step.link ? "this section" : `the ${reading.kind}`} ↗`}</a>
        )
      )}
      {host.isWebsite && reading.kind === "paper" && (
        <>
          <Button class="large" data-wants-pdf={reading.id} onClick={() => host.papers.choose(reading.id)}>
            <Icon name="paper" />
            Read your copy here
          </Button>
          <p class="path-meta">Choose or drop the PDF to read it beside your notes and highlight it.</p>
          <p class="read-promise">
            <Icon name="lock" />
            The file never leaves this browser.
          </p>
        </>
      )}
    </Card>
  );
}

/** The first button is the next thing to try: the download, then the browser, then the file that the browser saved. */
function EditorChoices({
  paper: { state, actions },
  hasFailed,
}: {
  readonly paper: PaperController;
  readonly hasFailed: boolean;
}): JSX.Element {
  const [hasOpened, setOpened] = useState(false);
  const download = { label: "Download the paper", act: actions.download };
  const choose = { label: "Choose a PDF…", act: actions.chooseFile };
  const browse = {
    label: "Open in the browser",
    act: (): void => {
      setOpened(true);
      actions.openLink();
    },
  };
  const byHand = hasOpened ? [choose, browse, download] : [browse, choose, download];
  const choices =
    state.link === null ? [choose] : hasFailed || state.needsBrowser ? byHand : [download, choose, browse];
  return (
    <>
      {choices.map(({ label, act }, at) => (
        <Button variant={(["primary", "secondary"] as const)[at] ?? "link"} class="large" onClick={act}>
          {label}
        </Button>
      ))}
      <p class="path-meta">Any edition will do. It opens here, ready to highlight.</p>
    </>
  );
}
