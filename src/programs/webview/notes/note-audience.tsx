// Says who can read a note, and lets its writer change that: a menu on a card, and a switch in an editor.
import type { JSX, Ref } from "preact";
import { isOnPaper, isSummary, type NoteAudience, noteAudiences } from "#reading/model/note";
import { type PrivacyCause, privacyOf } from "#reading/publishing/privacy";
import { Icon } from "#simulator/views/icon.tsx";
import type { Note, NoteGroup } from "#programs/wire/note";
import { useStore } from "../platform/store";
import { MenuButton } from "../ui/menu";
import { useUniqueId } from "../ui/use-unique-id";
import { pageGroup } from "./page-group";

type Website = NoteGroup["website"];

const labels = { personal: "Only me", group: "Group" } as const;
const icons = { personal: "lock", group: "group" } as const;

const titleOf = (audience: NoteAudience, website: Website): string =>
  audience === "group" && website ? `Group, and its ${website} website` : labels[audience];

const groupReaders = "Anyone who can see the group’s folder or repository can read it";

const details = {
  personal: "The group cannot read it.",
  group: `${groupReaders}. Copies that others have fetched cannot be taken back.`,
};

function describe(audience: NoteAudience, website: Website): string {
  if (audience === "personal") return `For your personal folder. ${details.personal}`;
  return `${groupReaders}${website ? `, and so can the readers of its ${website} website` : ""}.`;
}

const privacyReasons: Readonly<Record<PrivacyCause, string>> = {
  tag: "it is tagged #private",
  file: "its whole file is tagged as private",
  passage: "it is on private text",
  comment: "it has a comment (%% or <!--)",
  "other mark": "its file has a private mark that may be meant for it, or the property “held-back”",
  "note above": "part of it directly follows a private note in its file",
  copy: "it is private in a conflict copy of its file",
};

export const explainPrivacy = (cause: PrivacyCause): string =>
  `Exports and websites leave all of this out, because ${privacyReasons[cause]}.`;

/** Whether the note is on something that the group has. `isAboutPaper` is false for the text around the paper. */
const canShare = (group: NoteGroup | undefined, isAboutPaper: boolean, note: Note | undefined): boolean =>
  group !== undefined && (isAboutPaper || (!group.isOnlyForPaper && note?.origin === undefined));

interface MenuProps {
  readonly note: Note;
  readonly choose: (audience: NoteAudience) => void;
}

/** A private note shows a lock instead. Nothing is shown to a reader without a group, or on another member's note. */
export function AudienceMenu({ note, choose }: MenuProps): JSX.Element | null {
  const group = useStore(pageGroup);
  const { audience = "personal", author } = note;
  const cause = privacyOf(note);
  // A note that is withheld out of caution stays in the group's file without a warning, so it must not look personal.
  if (cause !== undefined && (audience === "personal" || note.isExposed || author !== undefined))
    return (
      <span class="note-audience note-lock" title={explainPrivacy(cause)}>
        <Icon name="lock" />
        Private<span class="visually-hidden">. {explainPrivacy(cause)}</span>
      </span>
    );
  if (author !== undefined || (!group && audience === "personal")) return null;
  const website = audience === "group" || isSummary(note) ? note.website : group?.website;
  const isShareable = audience === "group" || canShare(group, isOnPaper(note) || isSummary(note), note);
  const items = noteAudiences
    .filter((each) => each === "personal" || isShareable)
    .map((each) => ({
      title: titleOf(each, website),
      small:
        each !== audience && each === "group" && isSummary(note)
          ? `Only its first section. ${details.group}`
          : details[each],
      isCurrent: each === audience,
      choose: () => void (each !== audience && choose(each)),
    }));
  const isPublic = audience === "group" && website === "public";
  return (
    <MenuButton
      class={`note-audience for-${audience}`}
      label={`Who can read this: ${titleOf(audience, website)}`}
      items={items}
      icon={
        <>
          <Icon name={isPublic ? "globe" : icons[audience]} />
          {labels[audience]}
          <Icon name="down" />
        </>
      }
    />
  );
}

interface NoticeProps {
  readonly audience: NoteAudience;
  /** What makes the text private as it now stands, which overrides `audience`. */
  readonly cause: PrivacyCause | undefined;
  /** Undefined for a new note. */
  readonly note: Note | undefined;
  /** Set for a summary, which no website includes. */
  readonly isNeverPublished?: boolean;
}

interface SwitchProps extends NoticeProps, Pick<MenuProps, "choose"> {
  readonly isAboutPaper: boolean;
}

export function AudienceSwitch({ audience, cause, note, isAboutPaper, choose }: SwitchProps): JSX.Element | null {
  const group = useStore(pageGroup);
  const name = useUniqueId();
  if (note?.audience !== "group" && !canShare(group, isAboutPaper, note)) return null;
  return (
    <span class="audience-switch" role="radiogroup" aria-label="Who can read this">
      {noteAudiences.map((each) => (
        <label>
          <input
            type="radio"
            name={name}
            checked={each === (cause ? "personal" : audience)}
            disabled={each === "group" && cause !== undefined}
            onChange={() => choose(each)}
          />
          <Icon name={icons[each]} />
          {labels[each]}
        </label>
      ))}
    </span>
  );
}

/** Says where the text that is being written will go. */
export function AudienceNotice({
  audience,
  cause,
  note,
  isNeverPublished,
  isUnsaved,
  id,
}: NoticeProps & { readonly isUnsaved?: boolean | undefined; readonly id?: string }): JSX.Element {
  const group = useStore(pageGroup);
  const readers = note?.audience === "group" ? note : group;
  return (
    <p class="audience-notice" id={id} aria-live="polite">
      {isUnsaved && <b>This draft is not saved yet. </b>}
      {cause ? (
        <>
          <Icon name="lock" /> Private. {explainPrivacy(cause)}
        </>
      ) : (
        readers && describe(audience, isNeverPublished ? undefined : readers.website)
      )}
    </p>
  );
}

/** The switch and the notice in one row, for a field that has no editor around it. */
export function AudienceRow({
  row = null,
  ...props
}: SwitchProps & { readonly row?: Ref<HTMLDivElement> }): JSX.Element | null {
  const group = useStore(pageGroup);
  if (!group && !props.cause && props.note?.audience !== "group") return null;
  return (
    <div class="audience-row" ref={row}>
      <AudienceSwitch {...props} />
      <AudienceNotice {...props} />
    </div>
  );
}
