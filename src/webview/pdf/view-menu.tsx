// The menu of a paper's size, layout and colours.
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { isInRange } from "../../reading/papers/plan-anchors";
import { Menu, type MenuItem } from "../ui/menu";
import type { OpenPaper } from "./paper-actions";

const label = "Size and layout";
const groupTitles = { size: "Size", layout: "Layout", colours: "Colours" };

export function ViewMenu({ paper }: { readonly paper: OpenPaper }): JSX.Element {
  const { state, viewer, actions } = paper;
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setOpen(false);
    button.current?.focus();
  };
  const closing = (act: () => void) => (): void => {
    close();
    act();
  };
  const layout = (title: string, isOn: boolean): MenuItem => ({
    group: "layout",
    title,
    isCurrent: isOn === viewer.map.isStream,
    choose: closing(() => chooseStream(paper, isOn)),
  });
  const { isDark } = state;
  const items: readonly MenuItem[] = [
    // The menu stays open, because one step is rarely enough.
    { group: "size", title: "Zoom in", choose: () => viewer.zoom("in") },
    { group: "size", title: "Zoom out", choose: () => viewer.zoom("out") },
    { group: "size", title: "Fit width", choose: closing(() => viewer.zoom("page-width")) },
    ...(viewer.map.stacks ? [layout("One column", true), layout("Whole pages", false)] : []),
    {
      group: "colours",
      title: isDark ? "Light pages" : "Dark pages",
      choose: closing(() => actions.set({ isDark: !isDark })),
    },
  ];
  return (
    <>
      <button
        type="button"
        class="icon-button view-menu"
        ref={button}
        title={label}
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <span aria-hidden="true" />
      </button>
      {isOpen && button.current && <Menu {...{ label, items, close, groupTitles }} handle={button.current} />}
    </>
  );
}

/** A position that was reached with both columns in view does not say which of them holds the current section. */
function chooseStream({ viewer, navigation, state: { extent } }: OpenPaper, isOn: boolean): void {
  const firstLineOfSection = (): number | undefined =>
    navigation.visibleLines().find((line) => extent && isInRange(line, extent));
  // A reader who can see the paper's first line may still be in its abstract.
  const line = navigation.visibleLines().includes(0) ? undefined : firstLineOfSection();
  viewer.chooseStream(isOn);
  if (line !== undefined && firstLineOfSection() === undefined) navigation.scrollToLine(line);
}
