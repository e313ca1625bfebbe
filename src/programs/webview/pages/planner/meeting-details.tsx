// The fields of one meeting, unfolded below its row.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { attachmentOf, kindOfPaper, type meetingTexts, type PlannedPaper } from "#reading/planner/plan";
import type { ReadingKind } from "#reading/model/session";
import { Button } from "../../ui/button";
import { Select, type SelectProps } from "../../ui/select";
import { ClockField, TextField } from "./fields";
import { type MeetingProps, NoteFields } from "./notes";

const kinds: SelectProps<ReadingKind>["options"] = [
  { id: "paper", title: "Paper or chapter" },
  { id: "article", title: "Web article" },
  { id: "documentation", title: "Documentation" },
  { id: "lecture", title: "Talk" },
  { id: "podcast", title: "Podcast" },
];

export function MeetingDetails(props: MeetingProps): JSX.Element {
  const { meeting, state, actions } = props;
  const { key, day, time, papers } = meeting;
  const { edit } = actions;
  const [hasOwnTitle] = useState(meeting.title !== papers[0]?.title);
  const form = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => form.current?.querySelector<HTMLElement>("[name=link]")?.focus(), []);
  const close = (): void => {
    form.current?.closest("tr")?.previousElementSibling?.querySelector<HTMLElement>(".more button")?.focus();
    actions.unfold(undefined);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const isSubmit = event.key === "Enter" && event.target instanceof HTMLInputElement;
    if (event.key !== "Escape" && !isSubmit) return;
    // Otherwise Enter would also press the button that receives the focus.
    event.preventDefault();
    close();
  };
  const text = (label: string, field: (typeof meetingTexts)[number], placeholder = ""): JSX.Element => (
    <TextField
      {...{ label, placeholder }}
      value={meeting[field] ?? ""}
      change={(value) => edit({ kind: "describe", key, field, text: value })}
    />
  );
  const setPaper = (index: number, paper: PlannedPaper): void => edit({ kind: "paper", key, index, paper });
  return (
    <div ref={form} class="card details" role="group" aria-label="Meeting details" onKeyDown={onKeyDown}>
      <div class="fields">
        {day !== "" && (
          <ClockField
            label="Starts at"
            type="time"
            value={time}
            change={(value) => edit({ kind: "date", key, slot: { day, time: value } })}
          />
        )}
        {text("Room", "where", state.plan.where)}
        {text("Call link", "call", state.plan.call)}
        {text("Short name", "short")}
      </div>
      <NoteFields {...props} />
      {hasOwnTitle && text("Session title", "title")}
      {(papers.length > 0 ? papers : [{ title: "", link: "" }]).map((paper, index) => (
        <div key={index} class="fields">
          <TextField label="Paper" value={paper.title} change={(title) => setPaper(index, { ...paper, title })} />
          <TextField
            label="Link"
            name="link"
            placeholder="https://"
            value={paper.link}
            change={(link) => setPaper(index, { ...paper, link })}
          />
          {index in papers && (
            <label class="field">
              <span>Kind</span>
              <Select
                value={kindOfPaper(paper)}
                options={kinds}
                choose={(kind) => setPaper(index, { ...paper, kind })}
              />
            </label>
          )}
          <p class="meta">
            {attachmentOf(paper) && `Attached: ${attachmentOf(paper)}`}
            <Button variant="link" onClick={() => actions.choosePdfs({ key, index })}>
              {attachmentOf(paper) ? "Attach another…" : "Attach a PDF…"}
            </Button>
            {index in papers && (
              <Button variant="link" onClick={() => edit({ kind: "removePaper", key, index })}>
                Remove this paper
              </Button>
            )}
          </p>
        </div>
      ))}
      <p>
        {papers.length > 0 && (
          <Button variant="link" onClick={() => setPaper(papers.length, { title: "", link: "" })}>
            Add another paper
          </Button>
        )}
        <Button class="push" onClick={close}>
          Done
        </Button>
      </p>
    </div>
  );
}
