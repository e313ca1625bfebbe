// One meeting in the schedule: its date, its papers and their guides, and the controls that move it.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { formatCount } from "../../../base/text";
import { findPaperId } from "../../../importer/citations/identifiers";
import { resolvePaper } from "../../../reading/papers/resolve-paper";
import { laterMeetings } from "../../../reading/planner/edit-plan";
import {
  attachmentOf,
  findGuide,
  findMeeting,
  isSaved,
  type PlannedMeeting,
  type PlannedPaper,
  plannedMeetings,
} from "../../../reading/planner/plan";
import { formatDay, needsTitle } from "../../../reading/planner/review-plan";
import { Icon } from "../../../views/icon";
import { Button, IconButton } from "../../ui/button";
import { useLoaded } from "../../ui/use-loaded";
import type { Actions } from "./actions";
import { MeetingDetails, type MeetingProps } from "./meeting-details";
import { PresenterCell } from "./presenter-cell";

const dragType = "application/x-idsrg-meeting";

export function MeetingRow({ number, ...props }: MeetingProps & { readonly number: number }): JSX.Element {
  const { meeting, state, actions } = props;
  const { key, status, papers } = meeting;
  const [isTarget, setTarget] = useState(false);
  // The title's input stays until it loses the focus, although its first letter already makes a title.
  const [isNaming, setNaming] = useState(false);
  const isUnfolded = state.unfolded === key;
  const isPlanned = status === "planned";
  const untitled = !isUnfolded && (isNaming || papers[0]?.title.trim() === "") ? papers[0] : undefined;
  const lab = papers.flatMap(
    (paper) => findGuide(paper, state.library)?.lab ?? resolvePaper(paper).closest?.labs ?? [],
  )[0];
  const toggle = (): void => actions.unfold(isUnfolded ? undefined : key);
  const dragOver = (event: DragEvent): void => {
    if (!isPlanned || !event.dataTransfer?.types.includes(dragType)) return;
    event.preventDefault();
    setTarget(true);
  };
  const drop = ({ dataTransfer }: DragEvent): void => {
    setTarget(false);
    const to = plannedMeetings(state.plan).indexOf(meeting);
    actions.edit({ kind: "move", key: dataTransfer?.getData(dragType) ?? "", to });
  };
  return (
    <li onDragOver={dragOver} onDragLeave={() => setTarget(false)} onDrop={drop}>
      <button
        type="button"
        class={`date ${status}`}
        title="Change the date"
        aria-expanded={isUnfolded}
        onClick={toggle}
      >
        <MeetingDate {...props} />
      </button>
      <div
        class={`week ${status}${isTarget || state.replacing === key ? " target" : ""}`}
        role="group"
        aria-label={`${number}. ${meeting.short || meeting.title}`}
        draggable={isPlanned && !untitled}
        onDragStart={({ dataTransfer }) => dataTransfer?.setData(dragType, key)}
      >
        <Icon name={isPlanned ? "grip" : "tick"} />
        <span class="poster">{lab ? <Poster key={lab} lab={lab} load={actions.poster} /> : <Icon name="paper" />}</span>
        <span class="about">
          <b>
            {number}. {!untitled && (meeting.short || meeting.title)}
          </b>
          {untitled ? <TitleInput {...props} paper={untitled} setNaming={setNaming} /> : <Subtitle {...props} />}
        </span>
        <GuideTag {...props} />
        {isPlanned && <Controls {...props} />}
        {!isPlanned && state.stored.sessions.some((each) => each.key === key && each.hasMinutes) && (
          <Button variant="link" onClick={() => actions.openSession(key, true)}>
            Minutes
          </Button>
        )}
      </div>
      <PresenterCell {...props} />
      {isUnfolded && <MeetingDetails {...props} />}
      {state.moved?.key === key && <FollowOffer {...props} from={state.moved.from} />}
    </li>
  );
}

function FollowOffer({ meeting, from, state, actions }: MeetingProps & { readonly from: string }): JSX.Element | null {
  if (meeting.day === from || laterMeetings(state.plan, meeting, from).length === 0) return null;
  return (
    <p class="meta offer" role="status">
      Moved from {formatDay(from)}.
      <Button variant="link" onClick={() => actions.edit({ kind: "follow", key: meeting.key, from })}>
        Move later meetings too
      </Button>
    </p>
  );
}

function MeetingDate({ meeting: { key, day, time, status }, state: { plan, stored } }: MeetingProps): JSX.Element {
  const before = findMeeting(stored.plan, key)?.day ?? day;
  return (
    <>
      <time class={before === day ? "" : "moved"}>{day === "" ? "No date" : formatDay(day, "short")}</time>
      {before !== day && before !== "" && (
        <s class="meta">
          <span class="visually-hidden">was </span>
          {formatDay(before, "short")}
        </s>
      )}
      {status === "planned" && time !== plan.time && <span class="meta">{time}</span>}
    </>
  );
}

function Poster({ lab, load }: { readonly lab: string; readonly load: Actions["poster"] }): JSX.Element {
  const { value = {} } = useLoaded(() => load(lab));
  return (
    <>
      {Object.entries<string>(value).map(([theme, svg]) => (
        <img key={theme} class={theme} alt="" draggable={false} src={`data:image/svg+xml,${encodeURIComponent(svg)}`} />
      ))}
    </>
  );
}

interface TitleInputProps extends MeetingProps {
  readonly paper: PlannedPaper;
  readonly setNaming: (isNaming: boolean) => void;
}

function TitleInput({ meeting: { key }, paper, setNaming, actions }: TitleInputProps): JSX.Element {
  const id = findPaperId(paper.link);
  return (
    <>
      <input
        aria-label="What is this paper called?"
        placeholder="What is this paper called?"
        value={paper.title}
        onFocus={() => setNaming(true)}
        onBlur={() => setNaming(false)}
        onInput={({ currentTarget }) =>
          actions.edit({ kind: "paper", key, index: 0, paper: { ...paper, title: currentTarget.value } })
        }
      />
      {id && paper.title === "" && (
        <Button
          variant="link"
          title={`Sends “${id.id}”, and nothing else.`}
          onClick={() => actions.lookUp(key, paper.link)}
        >
          Look it up online
        </Button>
      )}
      <span class="meta" title={paper.link}>
        {paper.file ?? paper.link.replace(/^https?:\/\//, "")}
      </span>
    </>
  );
}

const lacksLink = ({ papers: [first] }: PlannedMeeting): boolean => first?.link === "" && first.file === undefined;

function Subtitle({ meeting, state: { plan, stored } }: MeetingProps): JSX.Element {
  const { key, status, papers } = meeting;
  const name = meeting.short || meeting.title;
  const prefix = `${name.split(":")[0]}: `;
  const questions = stored.sessions.find((each) => each.key === key)?.questions ?? 0;
  const facts = [
    status === "past" && "Met",
    isSaved(meeting) && meeting.day !== "" && meeting === plannedMeetings(plan)[0] && "Next meeting",
    status === "planned" &&
      questions > 0 &&
      `${formatCount(questions, "question")} from ${questions > 1 ? "members" : "a member"}`,
    papers.some(attachmentOf) && "PDF attached",
    ...papers.map(({ title }) => title !== name && (title.startsWith(prefix) ? title.slice(prefix.length) : title)),
    status === "planned" && lacksLink(meeting) && "No link",
  ].filter(Boolean);
  return (
    <span class="meta" title={facts.join("\n")}>
      {facts.join(" · ")}
    </span>
  );
}

/** Names the guide unless the row does, so that a wrong match is visible. */
function GuideTag({ meeting, state: { library, stored } }: MeetingProps): JSX.Element {
  const { key, papers } = meeting;
  if (needsTitle(meeting)) return <span class="tag needed">Needs a title</span>;
  const hasSavedPaper = papers.length === 0 || papers.some(({ id }) => id !== undefined);
  if (hasSavedPaper && stored.sessions.some((each) => each.key === key && each.hasOwnGuide))
    return <span class="tag guide">Own guide</span>;
  const names = papers.flatMap((paper) => findGuide(paper, library)?.name ?? []).join(", ");
  if (names !== "")
    return <span class="tag guide">{names === (meeting.short || meeting.title) ? "Guide" : `Guide: ${names}`}</span>;
  if (papers.some((paper) => resolvePaper(paper).closest)) return <span class="tag">Simulation only</span>;
  return <span class="tag">{papers.length === 0 ? "No paper" : "No guide"}</span>;
}

function Controls({ meeting, state, actions: { edit, unfold } }: MeetingProps): JSX.Element {
  const { key } = meeting;
  const toggle = (): void => unfold(state.unfolded === key ? undefined : key, lacksLink(meeting) ? "link" : undefined);
  const planned = plannedMeetings(state.plan);
  const index = planned.indexOf(meeting);
  const move = (to: number) => (): void => edit({ kind: "move", key, to });
  return (
    <span class="controls">
      <Button variant="link" aria-expanded={state.unfolded === key} onClick={toggle}>
        {lacksLink(meeting) ? "Add a link" : "Edit"}
      </Button>
      {meeting.day !== "" && (
        <Button variant="link" onClick={() => edit({ kind: "skip", key })}>
          Skip this week
        </Button>
      )}
      <IconButton name="Move earlier" icon="up" off={index === 0} press={move(index - 1)} />
      <IconButton name="Move later" icon="down" off={index === planned.length - 1} press={move(index + 1)} />
      <IconButton
        name={isSaved(meeting) ? "Cancel this meeting" : "Remove"}
        icon="close"
        press={() => edit({ kind: "remove", key })}
      />
    </span>
  );
}
