// The tools above a session's text. Every tab has them in the same places: contents, then Find, size, Note and ⋯.
import type { JSX } from "preact";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { Icon, type IconName } from "#simulator/views/icon.tsx";
import { IconButton } from "./button";
import { MenuButton, type MenuItem } from "./menu";

interface ContentsProps {
  /** The current section's name. */
  readonly here: string;
  readonly isPrivate: boolean;
  readonly items: readonly MenuItem[];
}

export function ContentsMenu({ here, isPrivate, items }: ContentsProps): JSX.Element {
  const face = (
    <>
      <Icon name="outline" />
      <span {...shadingIf(isPrivate)}>{here}</span>
      <Icon name="down" />
    </>
  );
  return <MenuButton label={`Contents: ${here}`} class="contents-menu" items={items} icon={face} />;
}

const NoteButton = ({ press }: { readonly press: () => void }): JSX.Element => (
  <button
    type="button"
    class="write-note"
    aria-label="Write a note"
    // Keep the selection, which the note is about.
    onMouseDown={(event) => event.preventDefault()}
    onClick={press}
  >
    <Icon name="pencil" />
  </button>
);

export interface SizeMenu {
  readonly label: string;
  readonly items: readonly MenuItem[];
  readonly groupTitles?: Readonly<Record<string, string>>;
}

/** `resize` changes the size of the text by a number of pixels. */
export const textSizeMenu = (resize: (by: number) => void): SizeMenu => ({
  label: "Text size",
  items: [
    { title: "Larger text", isRepeatable: true, choose: () => resize(1) },
    { title: "Smaller text", isRepeatable: true, choose: () => resize(-1) },
  ],
});

interface Tool extends MenuItem {
  /** Needed by a tool that may be the only one. */
  readonly icon?: IconName;
}

export interface TextToolsProps {
  /** Undefined if there is nothing to search, or the browser's own Find does the job. */
  readonly find: (() => void) | undefined;
  /** Set if Find shows and hides a field in the page. */
  readonly isFinding?: boolean;
  readonly size: SizeMenu;
  readonly writeNote: () => void;
  readonly more?: readonly Tool[];
}

export const TextTools = ({ find, isFinding, size, writeNote, more = [] }: TextToolsProps): JSX.Element => (
  <div class="text-tools">
    {find && <IconButton name="Find" icon="search" press={find} isExpanded={isFinding} />}
    <MenuButton {...size} title={size.label} class="icon-button view-menu" icon={<span aria-hidden="true" />} />
    <NoteButton press={writeNote} />
    <MoreTools items={more} />
  </div>
);

/** A single tool is a button. Without any, the space stays empty, so that the other tools keep their places. */
function MoreTools({ items }: { readonly items: readonly Tool[] }): JSX.Element {
  const [first, second] = items;
  if (!first) return <span class="no-more-tools" />;
  if (first.icon && !second) return <IconButton name={first.title} icon={first.icon} press={first.choose} />;
  return <MenuButton label="More tools" class="icon-button more-tools" icon={<Icon name="options" />} items={items} />;
}
