// What stands between a request and its reply: consent, copying and pasting, or the reason that there is none.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { type ConversationState, type LanguageModel, limitsOf, type Route } from "#reading/ask/conversation";
import type { Failure } from "#reading/ask/failures";
import { cropNames } from "#reading/ask/request";
import { type Contents, lengthOfRequest, type ModelRequest } from "#reading/ask/task";
import { copyPicture } from "../../pdf/notes/area-picture";
import { useStore } from "../../platform/store";
import { Button } from "../../ui/button";
import { announceFailure, copyText } from "../../ui/status";
import type { Conversation } from "./conversation";

interface Props<Progress, Change> {
  readonly conversation: Conversation<Progress, Change>;
  /** A choice that goes with the request, above the buttons that send or copy it. */
  readonly option?: ComponentChildren;
}

type PhaseProps<Progress, Change, Kind> = Props<Progress, Change> & {
  readonly phase: ConversationState<Progress, Change>["phase"] & { readonly kind: Kind };
};

interface ViewProps<Progress, Change> extends Props<Progress, Change> {
  /** A sentence on what a failure has not lost. */
  readonly kept: string;
  /** Tells the reader why nothing is sent. */
  readonly privacyNotice: string;
}

export function PhaseView<P, C>({ conversation, kept, privacyNotice, option }: ViewProps<P, C>): JSX.Element | null {
  const { phase, attempt } = useStore(conversation);
  switch (phase.kind) {
    case "idle":
    case "writing":
    case "review":
      return null;
    case "preparing":
      return <p class="answer-waiting">Reading the paper</p>;
    case "private":
      return <p class="answer-note">{privacyNotice}</p>;
    case "consent":
      return <Consent {...{ conversation, phase, option }} />;
    case "copy":
      return <CopyAndPaste key={attempt} {...{ conversation, phase, option }} />;
    case "failed":
      return <Failed {...{ conversation, phase, kept }} />;
  }
}

interface RouteProps<Progress, Change> extends Props<Progress, Change> {
  readonly route: Route;
  readonly label: string;
  readonly isFirst?: boolean;
}

const RouteButton = <P, C>({ conversation, route, label, isFirst }: RouteProps<P, C>): JSX.Element => (
  <Button variant={isFirst ? "secondary" : "link"} onClick={() => conversation.dispatch({ kind: "ask", route })}>
    {label}
  </Button>
);

const useChat = { route: "copy", label: "Use a chat instead" } as const;
const retryLabels: Readonly<Record<Failure["remedy"], string>> = {
  retry: "Try again",
  choose: "Try again",
  less: "Send less",
  text: "Ask without the picture",
  continue: "Continue",
};

/** The likeliest remedy comes first. */
function Failed<P, C>({
  conversation,
  phase,
  kept,
}: PhaseProps<P, C, "failed"> & { readonly kept: string }): JSX.Element {
  const { message, remedy } = phase.failure;
  const retry = { route: "usual", label: retryLabels[remedy] } as const;
  const choose = { route: "choose", label: "Choose a model" } as const;
  return (
    <div class="answer-card">
      <p role="alert">
        <b>{message}</b> {kept}
      </p>
      <p class="answer-buttons">
        {(remedy === "choose" ? [choose, retry, useChat] : [retry, choose, useChat]).map((each, at) => (
          <RouteButton key={each.route} conversation={conversation} {...each} isFirst={at === 0} />
        ))}
      </p>
    </div>
  );
}

const ContentsText = ({ title, hasPaper, extras }: Contents): JSX.Element => (
  <>
    {hasPaper ? <b>the text of this PDF</b> : "the paper’s title"}
    {title && ` (“${title}”)`}
    {extras}
  </>
);

/** English has about four characters to a token. */
function sizeOf(request: ModelRequest): string {
  const tokens = new Intl.NumberFormat("en-GB", { maximumSignificantDigits: 2 }).format(lengthOfRequest(request) / 4);
  return `about ${tokens} tokens${request.scope?.match(/^(?:from|part) /) ? ` (${request.scope})` : ""}`;
}

const choiceAmong = (models: readonly LanguageModel[], ...preferred: readonly (string | undefined)[]) =>
  preferred.map((wanted) => models.find(({ id }) => id === wanted)).find(Boolean) ?? models[0];

/** No button takes the focus, so that a second Enter cannot give consent by accident. */
function Consent<P, C>({ conversation, phase, option }: PhaseProps<P, C, "consent">): JSX.Element | null {
  const { task, list } = phase;
  const { models, allowed, last } = list;
  const [picked, pick] = useState<string>();
  // A model that has just failed is allowed, but is no longer the best guess.
  const model = choiceAmong(
    models,
    picked,
    conversation.state.route === "usual" ? allowed : undefined,
    last,
    "copilot/auto",
  );
  const request = useMemo(() => model && task.exchange(limitsOf(model))?.request, [task, model]);
  if (!model) return null;
  const { neededCrops, hasPaper } = task.contents;
  const lacksPicture = !model.takesPictures && neededCrops.length > 0;
  return (
    <section class="answer-card" aria-label="Ask a language model">
      <h3>
        Ask{" "}
        {models.length === 1 ? (
          model.name
        ) : (
          <select aria-label="Model" onChange={({ currentTarget }) => pick(models[currentTarget.selectedIndex]?.id)}>
            {models.map((each) => (
              <option selected={each === model}>{`${each.name} (${each.vendor})`}</option>
            ))}
          </select>
        )}{" "}
        about this paper?
      </h3>
      <p>
        With each request on this paper, your editor’s “{model.vendor}” provider gets{" "}
        <ContentsText {...task.contents} />.{" "}
        {model.takesPictures && "It also gets pictures of the figures, areas and formulas concerned. "}
        {request && `This request is ${sizeOf(request)}. `}
        Your notes and highlights are never sent.
      </p>
      <p aria-live="polite">
        {lacksPicture ? (
          <b>
            {model.name} takes no pictures, so it will not see {cropNames(neededCrops)}.
          </b>
        ) : (
          !model.takesPictures && hasPaper && `${model.name} takes no pictures, so it will not see the figures.`
        )}
      </p>
      {option}
      <p class="answer-buttons">
        <Button variant="primary" onClick={() => conversation.dispatch({ kind: "allow", model: model.id })}>
          {lacksPicture && model.id === allowed ? retryLabels.text : "Allow for this paper"}
        </Button>
        <RouteButton conversation={conversation} {...useChat} />
      </p>
    </section>
  );
}

function CopyAndPaste<P, C>({ conversation, phase, option }: PhaseProps<P, C, "copy">): JSX.Element {
  const { task, exchange, text, isFollowUp, obstacle, problem } = phase;
  const { neededCrops, chatHeading } = task.contents;
  const [isCopied, setCopied] = useState(false);
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => void (isCopied && field.current?.scrollIntoView({ block: "nearest" })), [isCopied]);
  const copy = (): void => {
    field.current?.focus();
    copyText(text, "Copied. Paste it into your chat.");
    setCopied(true);
  };
  const copyCrops = (): void =>
    announceFailure(copyPicture(conversation.subject.draw(neededCrops).then((canvas) => canvas.toDataURL())));
  const paste = (event: ClipboardEvent): void => {
    event.preventDefault();
    conversation.dispatch({ kind: "paste", text: event.clipboardData?.getData("text/plain") ?? "" });
  };
  const isSignedOut = obstacle === "signedOut";
  return (
    <section class="answer-card" aria-label="Ask in a chat">
      {isSignedOut && (
        <p class="answer-buttons">
          <Button variant="primary" onClick={() => announceFailure(conversation.host.editor?.("signIn", {}))}>
            Sign in to Copilot
          </Button>
        </p>
      )}
      <h3>
        {chatHeading ??
          (isFollowUp
            ? "That reply could not be used"
            : `${isSignedOut ? "Or ask" : "Ask"} in any chat, and bring the reply back`)}
      </h3>
      {isFollowUp ? (
        <p>Send this short request in the same chat, and paste the new reply.</p>
      ) : (
        <p>
          {obstacle === "turnedOff" && "The setting chat.disableAIFeatures hides your editor’s models. "}
          The request has <ContentsText {...task.contents} />, and none of your notes. It is {sizeOf(exchange.request)}.
          {neededCrops.length > 0 &&
            ` The chat will not see ${cropNames(neededCrops)} unless you also paste the picture.`}
        </p>
      )}
      {option}
      <p class="answer-buttons">
        <Button variant={isCopied || isSignedOut ? "secondary" : "primary"} onClick={copy}>
          Copy the request
        </Button>
        {neededCrops.length > 0 && <Button onClick={copyCrops}>Copy the picture</Button>}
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
