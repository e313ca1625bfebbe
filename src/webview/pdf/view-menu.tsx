// The menu of a paper's size, layout and colours.
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { Menu, type MenuItem } from "../ui/menu";
import type { OpenPaper } from "./paper-actions";

interface Props {
  readonly paper: OpenPaper;
  readonly isStream: boolean;
  readonly setStream: (isOn: boolean) => void;
}

const label = "Size and layout";

export function ViewMenu({ paper: { state, viewer, actions }, isStream, setStream }: Props): JSX.Element {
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
    isCurrent: isOn === isStream,
    choose: closing(() => {
      viewer.zoom("page-width");
      setStream(isOn);
    }),
  });
  const { isDark, geometry } = state;
  const items: readonly MenuItem[] = [
    // The menu stays open, because one step is rarely enough.
    { group: "size", title: "Zoom in", choose: () => viewer.zoom("in") },
    { group: "size", title: "Zoom out", choose: () => viewer.zoom("out") },
    { group: "size", title: "Fit width", choose: closing(() => viewer.zoom("page-width")) },
    ...(geometry ? [layout("One column", true), layout("Whole pages", false)] : []),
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
      {isOpen && button.current && <Menu {...{ label, items, close }} handle={button.current} />}
    </>
  );
}
