// The end of a meeting: its minutes, the questions that are still open, the next meeting, and the way to the website.
import type { JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import { agendaAt } from "#reading/meeting/agenda-at";
import { carriedOver, withAsker } from "#reading/meeting/recap";
import { useStore } from "../platform/store";
import { Alert } from "../ui/alert";
import { Button } from "../ui/button";
import { useSize } from "../ui/use-size";
import { Heading } from "./heading";
import { useKeys } from "./use-keys";
import type { Meeting } from "./use-meeting";

interface ListProps {
  readonly title: string;
  readonly lines: readonly string[];
  /** Whether the title is our own label, rather than a stop's heading. */
  readonly isLabel?: boolean;
}

export const RecapList = ({ title, lines, isLabel }: ListProps): JSX.Element | null =>
  lines.length === 0 ? null : (
    <section>
      <h2 data-kind="guide">{isLabel ? <b>{title}</b> : title}</h2>
      <ul>
        {lines.map((line) => (
          <li>{line}</li>
        ))}
      </ul>
    </section>
  );

export function RecapView({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const { agenda } = meeting;
  const recap = meeting.recap();
  const { concluded, actions } = recap;
  const { next } = agendaAt(agenda, Date.now());
  const [list, { height }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const [hasMore, setMore] = useState(false);
  const measure = (): void => setMore((list.current?.scrollHeight ?? 0) > (list.current?.scrollTop ?? 0) + height + 4);
  useLayoutEffect(measure);
  const scroll = (): void => (hasMore ? list.current?.scrollBy(0, 0.8 * height) : list.current?.scrollTo(0, 0));
  useKeys(({ key }, isLineEmpty) => (isLineEmpty && key === "ArrowDown" ? scroll : undefined));
  const hasMinutes = concluded.length + actions.length > 0;
  return (
    <>
      <Heading meeting={meeting}>{meeting.stop.heading}</Heading>
      <div class="meeting-recap">
        <div ref={list} class="meeting-lists" tabIndex={0} role="group" aria-label="Recap" onScroll={measure}>
          {!hasMinutes && <h2>There are no minutes yet. Type them in the line below.</h2>}
          <RecapList title="To do" lines={actions} isLabel />
          {concluded.map((topic) => (
            <RecapList key={topic.id} title={withAsker(topic)} lines={topic.lines} />
          ))}
          <RecapList title="Still open" lines={carriedOver(recap).map(withAsker)} isLabel />
        </div>
        <aside>
          {next && (
            <p class="card">
              {next.moves[0]?.id === next.id ? "Next, moved to" : "Next, on"} {next.when} <b>{next.title}</b>{" "}
              {next.presenter && `${next.presenter} leads`}
            </p>
          )}
          {hasMore && <Button onClick={scroll}>More of the recap ↓</Button>}
          {agenda.file ? (
            <Publish meeting={meeting} />
          ) : (
            <p>These minutes are only on this device. Post them in the chat so that the organiser can file them.</p>
          )}
        </aside>
      </div>
    </>
  );
}

export function Publish({ meeting }: { readonly meeting: Meeting }): JSX.Element {
  const { typedLinks, minutes, agenda } = meeting;
  const edited = useStore(typedLinks);
  const [error, setError] = useState<string>();
  const [outcome, setOutcome] = useState("");
  // The view stays open, because leaving would show the notes on a screen that may still be shared.
  const finish = async (publish: boolean): Promise<void> => {
    const links = typedLinks.state;
    await minutes.sync();
    if (publish && minutes.status.kind === "failed") throw new Error(minutes.status.reason);
    if (publish) setOutcome("Publishing…");
    setOutcome(await meeting.finish({ ...links, publish }));
    if (typedLinks.state === links) typedLinks.dispatch({});
    setError(undefined);
  };
  const save = (publish: boolean) => (): void =>
    void finish(publish).catch((why: unknown) => {
      setOutcome("");
      setError(errorMessage(why));
    });
  const field = (name: "slides" | "recording", label: string, placeholder: string): JSX.Element => (
    <label>
      {label}
      <input
        type="text"
        placeholder={placeholder}
        value={edited[name] ?? agenda.file?.[name]}
        onInput={({ currentTarget }) => typedLinks.dispatch({ ...edited, [name]: currentTarget.value })}
        onChange={save(false)}
      />
    </label>
  );
  return (
    <>
      <details>
        <summary>Slides and recording…</summary>
        {field("slides", "Slides", "A file beside the session, or a link")}
        {field("recording", "Recording", "https://")}
      </details>
      <Alert kind="problem" text={error} />
      <p role="status">{outcome}</p>
      <Button onClick={save(true)}>Publish the website…</Button>
    </>
  );
}
