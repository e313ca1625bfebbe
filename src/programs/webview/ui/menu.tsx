// A popup menu. Arrow keys move, Enter chooses, and Escape closes it.
import type { ComponentChildren, JSX } from "preact";
import { useCallback, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Icon } from "#simulator/views/icon.tsx";
import type { MenuAnchor } from "#simulator/views/selection";
import { anchorAt, Popover } from "./popover";
import { useUniqueId } from "./use-unique-id";

export interface MenuItem {
  readonly title: string;
  /** Small print below the title. */
  readonly small?: string | undefined;
  /** Ticks the item. */
  readonly isCurrent?: boolean;
  /** Makes the item a tick box. */
  readonly isChecked?: boolean;
  /** A separator is drawn where the group changes. Undefined in a menu with one group. */
  readonly group?: string;
  /** Leaves a button's menu open, for a step that is usually repeated. */
  readonly isRepeatable?: boolean;
  readonly choose: () => void;
}

interface MenuProps {
  readonly label: string;
  /** Shown above the items. A menu that opens from a button needs none. */
  readonly heading?: string;
  /** Shown between the heading and the items. */
  readonly details?: ComponentChildren;
  readonly items: readonly MenuItem[];
  /** The headings of the groups that have one. */
  readonly groupTitles?: Readonly<Record<string, string>>;
  readonly opener: MenuAnchor;
  /** Closes the menu. The caller restores focus. */
  readonly close: () => void;
}

export function Menu({ label, heading, details, items, groupTitles, opener, close }: MenuProps): JSX.Element {
  const menu = useRef<HTMLDivElement>(null);
  const [at, setAt] = useState(0);
  const detailsId = useUniqueId();
  // The menu stays where it opened, even if its subject moves or disappears.
  const anchor = useMemo(() => anchorAt(openingBox(opener)), [opener]);
  useLayoutEffect(
    () => menu.current?.querySelectorAll<HTMLElement>(".menu-item")[at]?.focus({ preventScroll: true }),
    [at, anchor],
  );
  const onKeyDown = (event: KeyboardEvent): void => {
    const to = indexAfterKey(event.key, at, items.length);
    if (to !== undefined) {
      setAt(to);
      menu.current?.querySelectorAll(".menu-item")[to]?.scrollIntoView({ block: "nearest" });
    } else if (event.key === "Tab") close();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const button = ({ title, small, isCurrent, isChecked, choose }: MenuItem, index: number): JSX.Element => (
    <button
      type="button"
      role={isChecked === undefined ? "menuitem" : "menuitemcheckbox"}
      aria-checked={isChecked}
      class="menu-item"
      tabIndex={index === at ? 0 : -1}
      aria-current={isCurrent || undefined}
      onPointerMove={({ movementX, movementY }) => {
        if (movementX !== 0 || movementY !== 0) setAt(index);
      }}
      onClick={choose}
    >
      <span>
        {isChecked !== undefined && <span aria-hidden="true">{isChecked ? "☑ " : "☐ "}</span>}
        {title}
      </span>
      {small !== undefined && <span class="reason-why">{small}</span>}
      {isCurrent && <Icon name="tick" />}
    </button>
  );
  return (
    <Popover
      class="menu"
      anchor={anchor}
      mayCover
      opener={opener instanceof Element ? opener : undefined}
      onDismiss={close}
      onKeyDown={onKeyDown}
    >
      {heading !== undefined && (
        <div class="menu-title" aria-hidden="true">
          {heading}
        </div>
      )}
      {details && <div id={detailsId}>{details}</div>}
      <div role="menu" ref={menu} aria-label={label} {...(details && { "aria-describedby": detailsId })}>
        {items.length === 0 && (
          <button type="button" role="menuitem" class="menu-item" aria-disabled>
            <span>No actions available.</span>
          </button>
        )}
        {groupsOf(items).map(({ group = "", start, end }) => {
          const title = groupTitles?.[group];
          const buttons = items.slice(start, end).map((one, nth) => button(one, start + nth));
          return (
            <>
              {start > 0 && <div class="menu-line" role="separator" />}
              {title === undefined ? (
                buttons
              ) : (
                <div role="group" aria-label={title}>
                  <div class="menu-group-title" aria-hidden="true">
                    {title}
                  </div>
                  {buttons}
                </div>
              )}
            </>
          );
        })}
      </div>
    </Popover>
  );
}

/** Returns the ranges of neighbouring items that belong to one group. */
function groupsOf(items: readonly MenuItem[]) {
  const starts = [...items.keys()].filter((at) => at === 0 || items[at]?.group !== items[at - 1]?.group);
  return starts.map((start, nth) => ({ group: items[start]?.group, start, end: starts[nth + 1] }));
}

function indexAfterKey(key: string, at: number, count: number): number | undefined {
  switch (key) {
    case "ArrowDown":
      return (at + 1) % Math.max(count, 1);
    case "ArrowUp":
      return (at - 1 + count) % Math.max(count, 1);
    case "Home":
      return 0;
    case "End":
      return count - 1;
    default:
      return undefined;
  }
}

/** A menu opens below a small element, and at the centre of a large one such as a link. */
function openingBox(opener: MenuAnchor): DOMRect {
  const { left, top, width, height } = opener.getBoundingClientRect();
  if (height > 120) return new DOMRect(left + width / 2, top + height / 2);
  return new DOMRect(width > 220 ? left + width / 2 : left, top, 0, height);
}

interface MenuButtonProps extends Pick<MenuProps, "groupTitles"> {
  readonly label: string;
  readonly class: string;
  readonly items: readonly MenuItem[];
  /** Shown instead of the label. */
  readonly icon?: JSX.Element;
  /** The tooltip. */
  readonly title?: string;
}

/** A button that opens a menu. Choosing an item closes the menu and returns focus to the button. */
export function MenuButton({
  label,
  class: className,
  items,
  icon,
  title,
  groupTitles = {},
}: MenuButtonProps): JSX.Element {
  const [open, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = useCallback((): void => {
    setOpen(false);
    button.current?.focus();
  }, []);
  // The last item may go while the menu is open.
  useLayoutEffect(() => {
    if (open && items.length === 0) close();
  });
  const closing = items.map((item) => ({
    ...item,
    choose: () => {
      if (!item.isRepeatable) close();
      item.choose();
    },
  }));
  return (
    <>
      <button
        type="button"
        class={className}
        ref={button}
        title={title}
        aria-haspopup="menu"
        aria-expanded={open}
        aria-label={icon && label}
        aria-disabled={items.length === 0 || undefined}
        onClick={() => setOpen(!open && items.length > 0)}
      >
        {icon ?? label}
      </button>
      {open && button.current && <Menu {...{ label, groupTitles, close }} items={closing} opener={button.current} />}
    </>
  );
}
