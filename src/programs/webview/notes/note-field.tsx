// The text area in which a note is written. It completes tags and, after "[[", links to papers, notes and files.
import type { JSX, RefObject, TextareaHTMLAttributes } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { tagCompletions } from "#reading/markdown/notes-tags";
import { ignoring } from "#programs/wire/failures";
import type { NoteLink } from "#programs/wire/note";
import type { ReaderHost } from "../platform/connection";
import { announce, announceFailure } from "../ui/status";
import { useUniqueId } from "../ui/use-unique-id";
import { continueList, insertPicture, pastedPicture, type StorePicture, toggleEmphasis, type } from "./field-editing";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { privacyOfText } from "#reading/publishing/privacy";
import { FormulaPreview } from "./formula-preview";

/** What a field needs from the editor. */
export interface FieldHost {
  readonly completeLink: (query: string) => Promise<readonly NoteLink[]>;
  readonly storePicture: StorePicture;
}

/** Undefined on a website, whose notes link to nothing. `reading` is set beside a paper. */
export const fieldHostOf = (editor: ReaderHost["editor"], reading?: string): FieldHost | undefined =>
  editor && {
    completeLink: async (query) => (await editor("completeLink", { query })).choices,
    storePicture: async (bytes) => (await editor("pastePicture", { bytes, reading })).path,
  };

interface Props extends TextareaHTMLAttributes<HTMLTextAreaElement> {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly value: string;
  readonly host: FieldHost | undefined;
  /** Returns the tags to complete. */
  readonly tags: () => readonly string[];
  readonly change: (text: string) => void;
}

/** Returns what has been typed of the link that ends at the caret. */
const queryIn = ({ value, selectionEnd }: HTMLTextAreaElement): string | undefined =>
  /\[\[([^[\]|\n]{0,60})$/.exec(value.slice(0, selectionEnd))?.[1];

export function NoteField({ field, host, tags, change, ...attributes }: Props): JSX.Element {
  const [choices, setChoices] = useState<readonly NoteLink[]>([]);
  const [active, setActive] = useState(0);
  const list = useRef<HTMLUListElement>(null);
  const id = useUniqueId();
  useLayoutEffect(() => {
    if (!list.current) return;
    // A card in the margin is placed again after each input, and the list has just made it taller.
    list.current.dispatchEvent(new Event("input", { bubbles: true }));
    requestAnimationFrame(() => requestAnimationFrame(() => list.current?.scrollIntoView({ block: "nearest" })));
  }, [choices]);
  const tagIn = ({ value, selectionEnd }: HTMLTextAreaElement) =>
    /[\p{L}\p{N}]/u.test(value.charAt(selectionEnd)) ? undefined : tagCompletions(value.slice(0, selectionEnd), tags);
  const offer = async (area: HTMLTextAreaElement): Promise<void> => {
    const query = queryIn(area);
    const found =
      query === undefined
        ? tagIn(area)?.tags.map((tag) => ({ link: `#${tag}`, label: `#${tag}`, detail: "" }))
        : await host?.completeLink(query).catch(ignoring("a link can be typed without suggestions", []));
    if (query !== queryIn(area) || document.activeElement !== area) return;
    setChoices(found ?? []);
    setActive(0);
  };
  const accept = ({ link }: NoteLink): void => {
    const area = field.current;
    setChoices([]);
    if (!area) return;
    const query = queryIn(area);
    const typed = query === undefined ? tagIn(area)?.typed : `[[${query}`;
    if (typed === undefined) return;
    const end = area.selectionEnd;
    const isClosed = query !== undefined && area.value.startsWith("]]", end);
    area.setSelectionRange(end - typed.length, isClosed ? end + 2 : end);
    type(area, link);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey } = event;
    if (field.current) toggleEmphasis(field.current, event);
    const choice = choices[active];
    if (!choice && field.current) continueList(field.current, event);
    if (!choice || ctrlKey || metaKey) return;
    if (key === "Enter" || key === "Tab") accept(choice);
    else if (key === "Escape") setChoices([]);
    else if (key === "ArrowDown") setActive((active + 1) % choices.length);
    else if (key === "ArrowUp") setActive((active + choices.length - 1) % choices.length);
    else return void (/^(Arrow|Home|End)/.test(key) && setChoices([]));
    event.preventDefault();
    event.stopPropagation();
  };
  const onPaste = (event: ClipboardEvent): void => {
    const picture = pastedPicture(event);
    if (!picture || !field.current) return;
    event.preventDefault();
    if (host) announceFailure(insertPicture(field.current, picture, host.storePicture));
    else announce("Notes on a website cannot hold pictures.");
  };
  const isOpen = choices.length > 0;
  return (
    <>
      <textarea
        {...attributes}
        {...(isOpen && { "aria-controls": id, "aria-activedescendant": `${id}-${active}` })}
        {...shadingIf(privacyOfText(attributes.value) !== undefined)}
        ref={field}
        onKeyDown={onKeyDown}
        onPaste={onPaste}
        onBlur={() => setChoices([])}
        onInput={({ currentTarget }) => {
          change(currentTarget.value);
          void offer(currentTarget);
        }}
      />
      {isOpen && (
        <ul
          ref={list}
          id={id}
          class="link-choices"
          role="listbox"
          aria-label={choices[0]?.link.startsWith("#") ? "Tags" : "Link to"}
        >
          {choices.map((choice, at) => (
            <li
              key={choice.link}
              id={`${id}-${at}`}
              role="option"
              aria-selected={at === active}
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => accept(choice)}
            >
              {choice.label} <small>{choice.detail}</small>
            </li>
          ))}
        </ul>
      )}
      <FormulaPreview text={attributes.value} />
    </>
  );
}
