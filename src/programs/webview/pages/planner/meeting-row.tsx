// The cells of one meeting or day off: its date, its papers, its presenter, and the menu of everything else.
import type { JSX } from "preact";
import { memoize } from "#base/maps";
import { formatCount, upperFirst } from "#base/text";
import { findPaperId } from "#reading/importer/citations/identifiers";
import { doubtAboutReading, omitsSources } from "#reading/importer/reading-doubts";
import { lacksTitle, readTypedDate, readTypedPaper } from "#reading/importer/typed-cells";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { meetingOn } from "#reading/planner/edit-plan";
import { attachmentOf, findGuide, findMeeting, isOpen, meetingsAt, plannedMeetings } from "#reading/planner/plan";
import type { Plan } from "#reading/planner/plan";
import { candidateBooks, formatDay, formatRowDay } from "#reading/planner/review-plan";
import { openSlotTitle } from "#reading/model/session";
import { Button } from "../../ui/button";
import { MenuButton, type MenuItem } from "../../ui/menu";
import type { PlannerProps } from "./actions";
import { Cell, ParsedCell } from "./cell";
import { type MeetingProps, RowNotes } from "./notes";
import { isDayFirst } from "./state";
import { chapterLabel, chapterOf } from "#reading/papers/books/chapter";
import { readingNoun } from "#reading/session/reading-noun";
import { refersToBook } from "#reading/session/season-book";

interface RowProps extends MeetingProps {
  readonly showsYear: boolean;
  /** The importer's warning about the row. */
  readonly warning: string | undefined;
  /** The fields that an unsaved import will write, and that the table has no cell for. */
  readonly otherFields: readonly string[];
}

const nameOf = ({ meeting: { short, title, day } }: MeetingProps): string =>
  short || title || (day === "" ? "an untitled meeting" : formatDay(day));

/** Shows the saved value of a cell that has changed. */
const Was = ({ was, now }: { readonly was: string | undefined; readonly now: string }): JSX.Element | null =>
  was === undefined || was === now ? null : <small class="was">was {was || "empty"}</small>;

const RowMenu = ({ name, items }: { readonly name: string; readonly items: readonly MenuItem[] }): JSX.Element => (
  <td class="more">
    <MenuButton
      label={`Actions for ${name}`}
      class="icon-button"
      icon={<span aria-hidden="true">⋯</span>}
      items={items}
    />
  </td>
);

export function MeetingCells(props: RowProps): JSX.Element {
  const { meeting, state, actions } = props;
  const { key, presenter } = meeting;
  const paste = (event: ClipboardEvent): void => {
    const names = (event.clipboardData?.getData("text/plain") ?? "").replace(/\r?\n$/, "").split(/\r?\n/);
    if (names.length < 2) return;
    event.preventDefault();
    actions.edit({ kind: "presenters", key, names });
  };
  return (
    <>
      <DateCell {...props} />
      <PaperCell {...props} />
      <td class="presenter">
        <Cell
          column="presenter"
          label={`Presenter of ${nameOf(props)}`}
          placeholder="Presenter"
          value={presenter}
          onPaste={paste}
          onInput={({ currentTarget }) =>
            actions.edit({ kind: "describe", key, field: "presenter", text: currentTarget.value })
          }
        />
        <Was was={findMeeting(state.stored.plan, key)?.presenter} now={presenter} />
      </td>
      <RowMenu name={nameOf(props)} items={menuItems(props)} />
    </>
  );
}

function DateCell(props: RowProps): JSX.Element {
  const { meeting, showsYear, state, actions } = props;
  const { plan, stored, today } = state;
  const { key, day, time } = meeting;
  const was = findMeeting(stored.plan, key);
  const commit = (text: string): string | undefined => {
    const slot = readTypedDate(text, plan, meeting, { today, dayFirst: isDayFirst(state) });
    if (!slot) return "Type a date, such as 21 Jan.";
    return void actions.edit({ kind: "date", key, slot });
  };
  const isTaken = meeting.status === "planned" && meetingsAt(plan, meeting).length > 1;
  const value = day && formatRowDay(day, showsYear);
  return (
    <td class="date" data-date-of={key}>
      <ParsedCell
        column="date"
        label={`Date of ${nameOf(props)}`}
        placeholder="No date"
        value={value}
        commit={commit}
        onRejected={(isRejected) => actions.markRejected(key, isRejected)}
      />
      {time !== "" && (time !== plan.time || (was && was.time !== time)) && <small>{time}</small>}
      {isTaken && <small class="needed">double-booked</small>}
      {was?.day === day ? (
        <Was was={was.time} now={time} />
      ) : (
        <Was was={was?.day && formatDay(was.day, "short")} now="" />
      )}
    </td>
  );
}

function PaperCell(props: RowProps): JSX.Element {
  const { meeting, warning, otherFields, state, actions } = props;
  const { key, title, short, papers } = meeting;
  const was = findMeeting(state.stored.plan, key);
  const untitled = papers.find(lacksTitle);
  const id = papers[0] === untitled && findPaperId(untitled?.link ?? "");
  const commit = (text: string): undefined => {
    const edit = readTypedPaper(text, meeting, state.library);
    if (edit) actions.edit(edit);
  };
  const facts = factsOf(props).join(" · ");
  return (
    <td class="paper">
      <div>
        <ParsedCell
          column="paper"
          label={`Paper for ${meeting.day === "" ? nameOf(props) : formatDay(meeting.day)}`}
          placeholder={untitled ? "What is this paper called?" : "Choose a paper"}
          value={isOpen(meeting) ? "" : short || title}
          commit={commit}
        />
        {untitled && <small class="needed">needs a title</small>}
        {id && untitled && (
          <Button
            variant="link"
            title={`Sends “${id.id}”, and nothing else.`}
            onClick={() => actions.lookUp(key, untitled.link)}
          >
            Look it up online
          </Button>
        )}
        <small class="facts" title={facts}>
          {facts}
        </small>
        <KindTags {...props} />
        <GuideTag {...props} />
        {state.season !== undefined && !was && <small class="was">new</small>}
        {was?.status === "cancelled" && <small class="was">was cancelled</small>}
        <Was was={was && (was.short || was.title)} now={short || title} />
        {was && (was.notes ?? "") !== (meeting.notes ?? "") && <small class="was">note changed</small>}
      </div>
      <RowNotes {...props} />
      {otherFields.length > 0 && <small class="other-fields">{otherFields.join(" · ")}</small>}
      {warning && <small class="needed">{warning}</small>}
      <ReadingDoubts {...props} />
    </td>
  );
}

const isUnsourced = memoize((meetings: Plan["meetings"]) => omitsSources(meetings.flatMap(({ papers }) => papers)));

/** Offers near matches until the row is saved, and shows the other doubts while an import is being checked. */
function ReadingDoubts({ meeting: { key, papers }, state, actions }: MeetingProps): JSX.Element {
  const doubts = papers.map((paper, index) => {
    const doubt =
      state.pending || paper.id === undefined
        ? doubtAboutReading(paper, papers, isUnsourced(state.plan.meetings))
        : undefined;
    if (!doubt || !(doubt.suggestion ?? state.pending)) return null;
    const { text, suggestion } = doubt;
    const confirm = (): void =>
      actions.edit({ kind: "paper", key, index, paper: { ...paper, sameAs: suggestion?.id } });
    return (
      <p key={index} class="doubt">
        <small class="needed">{papers.length > 1 ? `“${paper.title}”: ${text}` : text}</small>{" "}
        {suggestion && (
          <Button variant="link" title={suggestion.title} onClick={confirm}>
            Yes, use its guide
          </Button>
        )}
      </p>
    );
  });
  return <>{doubts}</>;
}

function factsOf({ meeting, state: { library, stored } }: MeetingProps): readonly string[] {
  const { key, status, papers } = meeting;
  const name = meeting.short || meeting.title;
  const prefix = `${name.split(":")[0]}: `;
  const questions = stored.sessions.find((each) => each.key === key)?.questions ?? 0;
  const titles = papers.map(
    (paper) => (paper.title === name ? (findGuide(paper, library)?.paper ?? paper) : paper).title,
  );
  const others = titles
    .filter((title) => title.toLowerCase() !== name.toLowerCase())
    .map((title) => (title.startsWith(prefix) ? title.slice(prefix.length) : title));
  const host = /^https?:\/\/(?:www\.)?([^/]+)/.exec(papers[0]?.link ?? "")?.[1];
  return [
    ...(status === "planned" && questions > 0 ? [formatCount(questions, "question")] : []),
    ...(papers.some(attachmentOf) ? ["PDF attached"] : []),
    ...(others.length > 0 ? others : host ? [host] : []),
    ...(papers.length === 0 && !isOpen(meeting) ? ["no paper"] : []),
  ];
}

/** Says what each reading was taken to be, unless that is a paper. */
function KindTags({ meeting: { papers }, state: { plan } }: MeetingProps): JSX.Element {
  const labels = papers.map((paper) => {
    const chapter = chapterOf(paper);
    if (!chapter) return upperFirst(readingNoun(paper.kind));
    const isElsewhere =
      plan.book + plan.bookLink + plan.bookFile !== "" &&
      candidateBooks(plan).length === 0 &&
      !refersToBook(chapter.book, plan.book);
    return chapterLabel(chapter) + (isElsewhere ? " of another book" : "");
  });
  return (
    <>
      {[...new Set(labels)].map(
        (label) =>
          label !== "Paper" && (
            <span key={label} class="tag">
              {label}
            </span>
          ),
      )}
    </>
  );
}

/** Names the guide unless the row does, so that a wrong match is visible. */
function GuideTag({ meeting, state: { library, stored } }: MeetingProps): JSX.Element | null {
  const { key, papers } = meeting;
  const hasSavedPaper = papers.length === 0 || papers.some(({ id }) => id !== undefined);
  if (hasSavedPaper && stored.sessions.some((each) => each.key === key && each.hasOwnGuide))
    return <span class="tag guide">Own guide</span>;
  const names = papers.flatMap((paper) => findGuide(paper, library)?.name ?? []).join(", ");
  if (names !== "")
    return <span class="tag guide">{names === (meeting.short || meeting.title) ? "Guide" : `Guide: ${names}`}</span>;
  return papers.some((paper) => resolvePaper(paper).closest) ? <span class="tag">Simulation only</span> : null;
}

const deleteItem = (key: string, { state, actions }: PlannerProps): MenuItem => ({
  group: "dates",
  title: "Remove this row",
  small: "No other date moves",
  choose: () => (findMeeting(state.stored.plan, key) ? actions.edit({ kind: "delete", key }) : actions.remove(key)),
});

function menuItems({ meeting, state, actions }: MeetingProps): readonly MenuItem[] {
  const { plan, stored } = state;
  const { key, day, status } = meeting;
  const planned = plannedMeetings(plan);
  const index = planned.indexOf(meeting);
  const session = stored.sessions.find((each) => each.key === key);
  const swap = (step: -1 | 1) => (): void => actions.edit({ kind: "swap", key, step });
  const items = [
    { title: "Link, room, notes and other details…", choose: () => actions.unfold(key) },
    status === "planned" && { title: "Replace the paper…", choose: () => actions.replace(key) },
    session && { title: "Open the session", choose: () => actions.openSession(key, false) },
    session?.hasMinutes && { title: "Open the minutes", choose: () => actions.openSession(key, true) },
    index > 0 && { group: "dates", title: "Swap with the previous meeting", choose: swap(-1) },
    index >= 0 &&
      index < planned.length - 1 && { group: "dates", title: "Swap with the next meeting", choose: swap(1) },
    index >= 0 &&
      day !== "" && {
        group: "dates",
        title: "Skip this week",
        small: "Postpones this meeting and all later ones",
        choose: () => actions.edit({ kind: "skip", key }),
      },
    findMeeting(stored.plan, key) && {
      group: "dates",
      title: "Cancel this meeting",
      small: "The website shows it as cancelled",
      choose: () => actions.remove(key),
    },
    deleteItem(key, { state, actions }),
  ];
  return items.filter((item) => typeof item === "object");
}

interface FreeDayProps extends PlannerProps {
  readonly day: string;
  readonly showsYear: boolean;
  readonly cancelled: MeetingProps["meeting"] | undefined;
}

export function FreeDayCells({ day, showsYear, cancelled, state, actions }: FreeDayProps): JSX.Element {
  const { edit } = actions;
  const { plan, stored, season } = state;
  const name = cancelled && (cancelled.short || cancelled.title);
  const isNew = cancelled
    ? findMeeting(stored.plan, cancelled.key)?.status !== "cancelled"
    : !stored.plan.daysOff.includes(day);
  const slot = {
    ...meetingOn({ name: "", paper: { title: openSlotTitle, link: "" } }),
    papers: [],
    day,
    time: plan.time,
  };
  const items = cancelled
    ? [
        { title: "Restore", choose: () => edit({ kind: "restore", key: cancelled.key }) },
        deleteItem(cancelled.key, { state, actions }),
      ]
    : [
        { title: "Meet after all", choose: () => edit({ kind: "insert", meeting: slot }) },
        { title: "Remove this row", choose: () => edit({ kind: "dayOff", day, isOff: false }) },
      ];
  return (
    <>
      <td class="date">
        <span class="cell">{day && formatRowDay(day, showsYear)}</span>
      </td>
      <td class="paper" colSpan={2}>
        <div>
          <span class="cell">{cancelled ? `Cancelled: ${name}` : "No meeting"}</span>
          {season !== undefined && isNew && <small class="was">{cancelled ? "was planned" : "new"}</small>}
        </div>
      </td>
      <RowMenu name={name ?? formatDay(day)} items={items} />
    </>
  );
}
