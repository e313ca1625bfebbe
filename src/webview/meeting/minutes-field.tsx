// The field in which the current question's minutes are typed.
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import type { AgendaQuestion } from "../../reading/meeting/agenda";
import { newPrivateLineTest } from "../../reading/publishing/private-lines";
import { Icon } from "../../views/icon";
import { useAutosave } from "../notes/use-autosave";
import { Button } from "../ui/button";
import type { Meeting } from "./meeting-model";
import type { SaveStatus } from "./minutes-store";
import { captionOf, type IllustratedText, joinPictures, splitPictures } from "./pictures";

interface FieldProps {
  readonly meeting: Meeting;
  readonly question: AgendaQuestion;
  /** Returns a `lab` block for the simulation on screen, once it has loaded. */
  readonly picture: (() => string | undefined) | undefined;
}

export function MinutesField({ meeting, question, picture }: FieldProps): JSX.Element {
  const { minutes, agenda } = meeting;
  const { prose, pictures } = splitPictures(minutes.entry(question.id).text);
  const change = (parts: Partial<IllustratedText>): void =>
    meeting.edit(question, { text: joinPictures({ prose, pictures, ...parts }) });
  const insertPicture = (): void => {
    const block = picture?.()?.trimEnd();
    if (block !== undefined && !pictures.includes(block)) change({ pictures: [...pictures, block] });
  };
  const { status } = minutes;
  const field = useRef<HTMLTextAreaElement>(null);
  useAutosave(field, { hasDraft: status.kind !== "saved", save: () => void minutes.sync() });
  return (
    <section class="card meeting-minutes">
      <div class="meeting-row">
        <h2>
          <label for="meeting-minutes">Minutes</label>
        </h2>
        {status.kind === "failed" ? (
          <p class="meeting-status" role="alert" key="failed">
            {status.reason}
          </p>
        ) : (
          <p class="meeting-status meeting-soft">
            <Icon name={agenda.file ? "globe" : "lock"} /> {describeStatus(status)}
          </p>
        )}
        {agenda.file && status.kind === "failed" && <Link label="Try again" act={() => void minutes.sync()} />}
        {(!agenda.file || status.kind === "failed") && <Link label="Copy minutes" act={meeting.copyMinutes} />}
        {picture && <Link label="Insert this picture" act={insertPicture} />}
      </div>
      <textarea
        id="meeting-minutes"
        ref={field}
        rows={3}
        placeholder="What did the group conclude?"
        value={prose}
        onInput={({ currentTarget }) => change({ prose: currentTarget.value })}
      />
      {prose.split("\n").some(newPrivateLineTest(minutes.savedText(question.id))) && (
        <p class="meeting-row" role="status">
          Lines tagged #private stay in a draft on this device.
        </p>
      )}
      {pictures.length > 0 && (
        <ul class="meeting-pictures" aria-label="Pictures in the minutes">
          {pictures.map((block) => (
            <li key={block}>
              <span>{captionOf(block)}</span>
              <Button
                variant="link"
                aria-label={`Remove the picture “${captionOf(block)}”`}
                onClick={() => change({ pictures: pictures.filter((other) => other !== block) })}
              >
                <Icon name="close" />
              </Button>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

const Link = ({ label, act }: { readonly label: string; readonly act: () => void }): JSX.Element => (
  <Button variant="link" onClick={act}>
    {label}
  </Button>
);

function describeStatus({ kind }: Exclude<SaveStatus, { kind: "failed" }>): string {
  switch (kind) {
    case "saved":
      return "Saved in the group’s folder";
    case "saving":
      return "Saving…";
    case "draft":
      return "A draft, kept on this device only";
  }
}
