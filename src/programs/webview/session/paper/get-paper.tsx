// The row that leads to the reading itself: its link, a download, or the reader's own copy.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { PathReading } from "#reading/path/path";
import { isArticle, isText } from "#reading/model/reading-kind";
import { openLabel, readingNoun } from "#reading/session/reading-noun";
import { Icon } from "#simulator/views/icon.tsx";
import type { PaperController } from "../../pdf/paper-controller";
import { Button } from "../../ui/button";
import type { PathHost } from "../step-props";
import { usePaper } from "./use-paper";
import { announceFailure } from "../../ui/status";
import { linkedPages } from "#reading/articles/linked-pages";

export function GetPaper({ reading, host }: { readonly reading: PathReading; readonly host: PathHost }): JSX.Element {
  const { paper, state, error } = usePaper(host, reading.id);
  const noun = readingNoun(reading.kind, reading.title);
  const url = reading.pdf ?? reading.link;
  const problem = error ?? (state?.file.kind === "missing" ? state.file.sentence : "");
  const pages = linkedPages(reading);
  return (
    <div class="read-get" role="group" aria-label={reading.title}>
      {problem !== "" && <p role="alert">{problem}</p>}
      {paper && host.editor ? (
        <EditorChoices paper={paper} title={reading.title} noun={noun} />
      ) : (
        url && (
          <a class="primary" href={url}>
            {reading.kind === "paper" ? `Get the ${noun} ↗` : `${openLabel(reading.kind, reading.title)} ↗`}
          </a>
        )
      )}
      {!host.editor && isText(reading.kind) && (
        <div class={isArticle(reading.kind) ? "read-own-copy site-wide-only" : "read-own-copy"}>
          <Button
            data-wants-pdf={reading.id}
            onClick={() => announceFailure(host.call("choosePaper", { reading: reading.id }))}
          >
            <Icon name="paper" />
            Read your copy here
          </Button>
          <p class="path-meta">
            {isArticle(reading.kind) && "Print the article to PDF. "}Your PDF opens with notes in its margin, and never
            leaves this browser.
          </p>
        </div>
      )}
      {noun === "chapter" && <p class="path-meta">Choose the whole book once, and each week opens at its chapter.</p>}
      {host.editor && isArticle(reading.kind) && problem === "" && state?.link && (
        <p class="path-meta">
          Saves its text and pictures from {URL.parse(state.link)?.hostname}, to read here with notes.
        </p>
      )}
      {host.editor && isArticle(reading.kind) && pages.length > 1 && (
        <p class="path-meta">
          To use copies saved from your browser, choose these {pages.length} pages together:{" "}
          {pages.map((page, at) => [at > 0 && ", ", <a href={page}>{page.split("/").findLast(Boolean)}</a>])}.
        </p>
      )}
    </div>
  );
}

/** The first button does what the message above it advises. After the browser, that is to choose the saved file. */
function EditorChoices({
  paper: { state, actions },
  title,
  noun,
}: {
  readonly paper: PaperController;
  readonly title: string;
  readonly noun: string;
}): JSX.Element {
  const [opened, setOpened] = useState<string>();
  const failure = state.file.kind === "missing" && state.file.sentence !== "" ? state.file : undefined;
  // A failure without a remedy comes from the reader's own file.
  const remedy = failure && (failure.remedy ?? "choose");
  const link = remedy === "search" ? searchUrl(title) : (failure?.link ?? state.link);
  const download = failure?.canReadPage
    ? { label: "Read this page as the article", act: actions.readPage }
    : { label: remedy === "retry" ? "Try again" : `Get the ${noun}`, act: actions.download };
  const choose = { label: noun === "article" ? "Choose a file…" : "Choose a PDF…", act: actions.chooseFile };
  const browse = link !== null && {
    label: remedy === "search" ? "Search the web" : "Open in the browser",
    act: (): void => {
      setOpened(link);
      actions.openLink(link);
    },
  };
  const byHand = opened === link ? [choose, browse, download] : [browse, choose, download];
  const orders = {
    retry: [download, choose, browse],
    read: [download, browse, choose],
    choose: [choose, download, browse],
    browse: byHand,
    search: byHand,
  };
  const order = orders[remedy ?? (state.needsBrowser ? "browse" : "retry")];
  const choices = browse ? order.filter((choice) => choice !== false) : [choose];
  return (
    <>
      {choices.map(({ label, act }, at) => (
        <Button variant={at === 0 ? "primary" : "link"} onClick={act}>
          {label}
        </Button>
      ))}
    </>
  );
}

const searchUrl = (title: string): string => `https://scholar.google.com/scholar?q=${encodeURIComponent(`"${title}"`)}`;
