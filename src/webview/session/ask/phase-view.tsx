// What stands between a request and its reply: consent, copying and pasting, or the reason that there is none.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Button } from "../../ui/button";
import { copyText } from "../../ui/status";
import type { Exchange, Phase, Prepared } from "./exchange";

interface Props<Kind = Phase["kind"]> {
  readonly exchange: Exchange;
  readonly phase: Phase & { readonly kind: Kind };
}

interface PhaseProps extends Props {
  /** A sentence on what a failure has not lost. */
  readonly kept: string;
  readonly askLabel?: string;
}

export function PhaseView({ exchange, phase, kept, askLabel = "Ask" }: PhaseProps): JSX.Element | null {
  switch (phase.kind) {
    case "writing":
      return null;
    case "preparing":
      return <p class="answer-waiting">Reading the paper</p>;
    case "private":
      return <p class="answer-note">{exchange.privacyNotice}</p>;
    case "consent":
      return <Consent {...{ exchange, phase }} />;
    case "copy":
      return <CopyAndPaste key={phase.request.part} {...{ exchange, phase }} />;
    case "idle":
      return (
        <p class="answer-buttons">
          <Button onClick={() => exchange.ask()}>{askLabel}</Button>
        </p>
      );
    case "failed":
      return (
        <div class="answer-card">
          <p role="alert">
            <b>{phase.problem}</b> {kept}
          </p>
          <p class="answer-buttons">
            <Button onClick={() => exchange.ask()}>Try again</Button>
            <Button variant="link" onClick={() => exchange.ask("choose")}>
              Choose a model
            </Button>
            <UseChat exchange={exchange} />
          </p>
        </div>
      );
  }
}

const UseChat = ({ exchange }: Pick<Props, "exchange">): JSX.Element => (
  <Button variant="link" onClick={() => exchange.ask("copy")}>
    Use a chat instead
  </Button>
);

const Contents = ({ title, hasPaper, extras }: Prepared["contents"]): JSX.Element => (
  <>
    {hasPaper ? <b>the whole text of this PDF</b> : "the paper’s title"}
    {title && ` (“${title}”)`}
    {extras}
  </>
);

/** No button takes the focus, so that a second Enter cannot give consent by accident. */
function Consent({ exchange, phase }: Props<"consent">): JSX.Element {
  const { models, last = "copilot/auto" } = phase;
  const [model, choose] = useState(models.find(({ id }) => id === last) ?? models[0]);
  return (
    <section class="answer-card" aria-label="Ask a language model">
      <h3>
        Ask{" "}
        {models.length === 1 ? (
          model?.name
        ) : (
          <select aria-label="Model" onChange={({ currentTarget }) => choose(models[currentTarget.selectedIndex])}>
            {models.map((each) => (
              <option selected={each === model}>{`${each.name} (${each.vendor})`}</option>
            ))}
          </select>
        )}{" "}
        about this paper?
      </h3>
      <p>
        With each request on this paper, your editor’s “{model?.vendor}” provider gets{" "}
        <Contents {...phase.prepared.contents} />. Your notes are never sent.
      </p>
      <p class="answer-buttons">
        <Button variant="primary" onClick={() => model && exchange.allow(model)}>
          Allow for this paper
        </Button>
        <UseChat exchange={exchange} />
      </p>
    </section>
  );
}

function CopyAndPaste({ exchange, phase }: Props<"copy">): JSX.Element {
  const [isCopied, setCopied] = useState(false);
  const [problem, setProblem] = useState<string>();
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => void (isCopied && field.current?.scrollIntoView({ block: "nearest" })), [isCopied]);
  const copy = (): void => {
    field.current?.focus();
    copyText(phase.request.text, "Copied. Paste it into your chat.");
    setCopied(true);
  };
  const paste = (event: ClipboardEvent): void => {
    event.preventDefault();
    setProblem(exchange.paste(event.clipboardData?.getData("text/plain") ?? ""));
  };
  return (
    <section class="answer-card" aria-label="Ask in a chat">
      <h3>Ask in any chat, and bring the reply back{phase.request.part && ` (${phase.request.part})`}</h3>
      <p>
        The request has <Contents {...phase.prepared.contents} />. It has none of your notes.
      </p>
      <p class="answer-buttons">
        <Button variant={isCopied ? "secondary" : "primary"} onClick={copy}>
          Copy the request
        </Button>
        <textarea
          ref={field}
          rows={1}
          aria-label="Paste the reply"
          placeholder="Paste the reply here"
          onPaste={paste}
        />
      </p>
      <p role="alert">{problem}</p>
    </section>
  );
}
