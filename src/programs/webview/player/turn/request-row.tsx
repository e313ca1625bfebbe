// The one row of requests under the picture, as `request-layout.ts` places them.
import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { clamp } from "#base/numbers";
import { deepEqual } from "#simulator/kernel/canonical";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { Icon } from "#simulator/views/icon.tsx";
import { MenuButton, type MenuItem } from "../../ui/menu";
import type { MoveSource } from "../clicks";
import type { Offer, Owner } from "./live-buttons";
import { layOutRequests, MENU_WIDTH, type RequestGroup, ROW_FONT_SIZE, verbOf } from "./request-layout";

interface RowProps {
  readonly source: MoveSource;
  readonly owners: readonly Owner[];
  /** The picture's width on screen, and its magnification. */
  readonly width: number;
  readonly scale: number;
  readonly suggested?: Move | undefined;
  readonly take: (move: Move) => void;
}

/** The row's type grows with the picture's, as far as the row's height allows. */
const ZOOM_MAX = 1.25;
/** The room between the buttons and the sides of the card. */
const INSET = 7;

const ems = (length: number): string => `${length / ROW_FONT_SIZE}em`;

interface Pressed extends Omit<Offer, "move"> {
  readonly key: string;
  readonly at: number;
}

/** A button that was clicked takes no other kind of request until the pointer leaves it, or this long has passed. */
const HOLD_MS = 1500;

function withPressed(group: RequestGroup, pressed: Pressed | undefined): RequestGroup {
  const slot = pressed?.key === group.key ? group.slots[pressed.at] : undefined;
  if (!pressed || !slot || verbOf(slot) === verbOf(pressed)) return group;
  const { at, text, name } = pressed;
  return { ...group, slots: group.slots.with(at, { ...slot, text, name, move: undefined }) };
}

export function RequestRow({ source, owners, width, scale, suggested, take }: RowProps): JSX.Element {
  const zoom = clamp(scale, 1, ZOOM_MAX);
  const shown = useMemo((): { groups?: readonly RequestGroup[] } => ({}), [source.setup, width, scale]);
  shown.groups = useMemo(
    () =>
      layOutRequests(
        owners,
        (width - 2 * INSET) / zoom,
        (scale * (1 - (2 * INSET) / (width || 1))) / zoom,
        source.cursor === source.from ? [] : shown.groups,
      ),
    [owners, shown],
  );
  const [pressed, setPressed] = useState<Pressed>();
  const release = (): void => setPressed(undefined);
  useEffect(() => {
    const timer = pressed && setTimeout(release, HOLD_MS);
    return () => clearTimeout(timer);
  }, [pressed]);
  const groups = shown.groups.map((group) => withPressed(group, pressed));
  return (
    <div
      class="request-row"
      role="group"
      aria-label="Requests"
      style={{ fontSize: `${ROW_FONT_SIZE * zoom}px`, "--menu": ems(MENU_WIDTH) }}
    >
      {groups.map(({ key, name, nameWidth, left, room, slots, menu }) => (
        <div
          key={key}
          class={[...slots, ...menu].some(({ move }) => move) ? "" : "is-idle"}
          style={{ left: `${(100 * (INSET + left * zoom)) / width}%`, maxWidth: ems(nameWidth + room) }}
        >
          {nameWidth > 0 && <b style={{ width: ems(nameWidth) }}>{name}</b>}
          {slots.map(({ text, name: label, move, ...slot }, at) => (
            <button
              key={at}
              type="button"
              class={move && deepEqual(move, suggested) ? "is-suggested" : ""}
              style={{ width: ems(slot.width), flexShrink: Number(at === slots.length - 1) }}
              aria-label={label}
              aria-disabled={!move}
              title={move ? label : "Not possible at the moment"}
              onClick={({ detail: clicks }) => {
                if (!move) return;
                if (clicks > 0) setPressed({ key, at, text, name: label });
                take(move);
              }}
              onMouseLeave={release}
            >
              {text}
            </button>
          ))}
          {menu.length > 0 && (
            <MenuButton
              class="more"
              label={name === "" ? "More requests" : `More requests of ${name}`}
              items={menuItems(slots, menu, take)}
              icon={<Icon name="down" />}
            />
          )}
        </div>
      ))}
    </div>
  );
}

/** Like a split button's menu, it repeats the requests that have a button, so that it offers a choice. */
function menuItems(slots: readonly Offer[], menu: readonly Offer[], take: (move: Move) => void): readonly MenuItem[] {
  const listed = menu.some(({ move }) => move) ? [...slots, ...menu] : [];
  return listed.flatMap(({ name: title, move }) => (move ? { title, choose: () => take(move) } : []));
}
