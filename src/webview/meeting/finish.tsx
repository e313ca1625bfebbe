// The end of a meeting: what it produced, and the way to the website or, for a draft, to the clipboard.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { errorMessage } from "../../base/errors";
import { formatCount } from "../../base/text";
import type { Agenda } from "../../reading/meeting/agenda";
import { useStore } from "../platform/store";
import { Button } from "../ui/button";
import type { Meeting } from "./meeting-model";
import { splitPictures } from "./pictures";

interface FinishProps {
  readonly meeting: Meeting;
  readonly close: () => void;
}

export function Finish({ meeting, close }: FinishProps): JSX.Element {
  const { file } = meeting.agenda;
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current?.focus(), []);
  return (
    <section class="card meeting-panel" aria-labelledby="meeting-finish">
      <h2 id="meeting-finish" tabIndex={-1} ref={heading}>
        {file ? "Finish the meeting" : "Take the minutes with you"}
      </h2>
      {file ? (
        <Publish {...{ meeting, close, file }} />
      ) : (
        <>
          <p>
            {describeMinutes(meeting)}. The draft stays on this device. To publish it, copy it into the session’s file,
            or send it to your organiser.
          </p>
          <p class="meeting-actions">
            <BackButton close={close} />
            <Button onClick={meeting.leave}>Close the meeting view</Button>
            <Button variant="primary" onClick={meeting.copyMinutes}>
              Copy minutes
            </Button>
          </p>
        </>
      )}
    </section>
  );
}

const BackButton = ({ close }: Pick<FinishProps, "close">): JSX.Element => (
  <Button variant="link" onClick={close}>
    Back to the meeting
  </Button>
);

function Publish({ meeting, close, file }: FinishProps & { readonly file: NonNullable<Agenda["file"]> }): JSX.Element {
  const [edited, setEdited] = [useStore(meeting.typedLinks), meeting.typedLinks.dispatch];
  const [error, setError] = useState<string>();
  const [hasPublished, setHasPublished] = useState(false);
  const { slides, recording } = { ...file, ...edited };
  const finish = async (publish: boolean): Promise<void> => {
    await meeting.minutes.sync();
    const { status } = meeting.minutes;
    if (publish && status.kind === "failed") throw new Error(status.reason);
    if (publish || Object.keys(edited).length > 0) await meeting.finish({ ...edited, publish });
    if (meeting.typedLinks.state === edited) setEdited({});
    // Leaving would take the focus from the editor's prompts, and show the notes on a screen that may still be shared.
    if (publish) setHasPublished(true);
    else meeting.leave();
  };
  const press = (publish: boolean) => (): void =>
    void finish(publish).catch((why: unknown) => setError(errorMessage(why)));
  return (
    <>
      <div class="meeting-fields">
        <label>
          Slides
          <input
            type="text"
            placeholder="A file beside the session, or a link"
            value={slides}
            onInput={({ currentTarget }) => setEdited({ ...edited, slides: currentTarget.value })}
          />
        </label>
        <label>
          Recording
          <input
            type="text"
            placeholder="https://"
            value={recording}
            onInput={({ currentTarget }) => setEdited({ ...edited, recording: currentTarget.value })}
          />
        </label>
      </div>
      <p>{describeMinutes(meeting)}. You review any new text before it goes on the website.</p>
      {error !== undefined && <p role="alert">{error}</p>}
      <p class="meeting-actions">
        <BackButton close={close} />
        <Button onClick={press(false)}>{hasPublished ? "Close the meeting view" : "Not now"}</Button>
        <Button variant="primary" onClick={press(true)}>
          Publish the website…
        </Button>
      </p>
    </>
  );
}

function describeMinutes({ agenda, minutes }: Meeting): string {
  const written = agenda.questions.map(({ id }) => minutes.entry(id).text).filter((text) => text.trim() !== "");
  const pictures = written.flatMap((text) => splitPictures(text).pictures).length;
  if (written.length === 0) return "No minutes on any question yet";
  return `Minutes on ${formatCount(written.length, "question")}${pictures === 0 ? "" : `, with ${formatCount(pictures, "picture")}`}`;
}
