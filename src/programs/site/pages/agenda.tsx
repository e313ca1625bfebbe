// A session's agenda, and the form with which a member adds to it.
import type { JSX } from "preact";
import { withCurlyQuotes } from "#reading/markdown/escape";
import type { AgendaQuestion } from "#reading/meeting/agenda";
import { agendaQuestions } from "#reading/typesetting";
import { guideAuthor } from "#reading/model/point-header";
import type { DiscussionPoint, Session } from "#reading/model/session";
import { sendingWords } from "#programs/wire/question-url";
import { meetingFragment, withAnchor } from "#programs/wire/site-links";
import { groupSetting } from "../content";
import { Icon } from "#simulator/views/icon.tsx";
import { type Entry, entryPath, guideNamed } from "./guides";
import { Avatar, type Place } from "./parts";

/** A longer agenda continues in the session's text. */
export const AGENDA_LENGTH_MAX = 10;

/** Returns the discussion points that are not nested under another. */
export const topLevelPoints = ({ points }: Session): readonly DiscussionPoint[] =>
  points.filter(({ under }) => under === undefined);

export function Agenda({ site, root, session }: Place & { readonly session: Session }): JSX.Element | null {
  const questions = agendaQuestions(session).filter(({ under }) => under === undefined);
  const own = questions.filter(({ guide, hands }) => !guide && !hands);
  const next = own[AGENDA_LENGTH_MAX];
  const original = own.find(({ credit }) => credit?.url)?.credit;
  const item = ({ id, text, by: author, credit, guide, hands }: AgendaQuestion): JSX.Element => {
    const by = author ?? (credit && !credit.url ? guideAuthor : undefined);
    const entry = guide && guideNamed(site, guide.name);
    const page = entry ? root + entryPath(entry) : "";
    const href = hands ? `#${meetingFragment}` : withAnchor(page, guide?.point ?? id);
    return (
      <li>
        <a href={href}>{withCurlyQuotes(text)}</a>
        {by && (
          <span class="site-by site-meta">
            {by === guideAuthor ? <Icon name="guide" /> : <Avatar name={by} />}
            {by === guideAuthor ? "From the guide" : by}
          </span>
        )}
      </li>
    );
  };
  if (questions.length === 0) return null;
  return (
    <ol class="site-agenda">
      {own.slice(0, AGENDA_LENGTH_MAX).map(item)}
      {next && (
        <li>
          <a href={withAnchor("", next.id)}>And {own.length - AGENDA_LENGTH_MAX} more…</a>
        </li>
      )}
      {questions.filter(({ guide, hands }) => guide ?? hands).map(item)}
      {original?.url && (
        <li class="site-meta">
          <a href={original.url}>{original.label}</a>
        </li>
      )}
    </ol>
  );
}

/** The question is addressed to the session `about`, which need not be the page that it is asked on. */
export function QuestionForm({ site, root, about }: Place & { readonly about: Entry }): JSX.Element {
  const { season } = about.source;
  const ask = season.ask ?? groupSetting(site, (each) => each.season.ask);
  const base = season.site ?? groupSetting(site, (each) => each.season.site) ?? root;
  return (
    <form
      class="site-stack site-pad site-ask"
      id="ask"
      data-ask={ask}
      data-group={groupSetting(site, (each) => each.season.group || each.season.title)}
      data-session={base + entryPath(about)}
      data-title={about.session.title}
    >
      <label class="site-label">
        Add a question
        <textarea class="site-field" name="question" rows={2} required placeholder="What puzzled you?" />
      </label>
      <input
        class="site-field"
        name="author"
        aria-label="Your name (optional)"
        placeholder="Your name (optional)"
        autocomplete="given-name"
        data-member
      />
      <div class="flex-row">
        {ask && (
          <button class="primary large" value="send">
            {sendingWords(ask).label}
          </button>
        )}
        <button class={ask ? "secondary large" : "primary large"} value="copy">
          Copy for chat
        </button>
      </div>
      <p class="site-meta" role="status">
        Once you have sent it, the presenter or the organiser adds it to the meeting.
      </p>
    </form>
  );
}
