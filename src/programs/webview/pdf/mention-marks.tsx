// Marks in the page margin for the sections and figures that a guide, a rule or a scenario mentions. Each opens a card
// of its mentions.
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { PaperMention } from "#programs/wire/paper";
import { Button } from "../ui/button";
import { Popover } from "../ui/popover";
import type { PageLocation, LocationResolver } from "./location-resolver";
import type { PagePosition } from "./page-map";

export interface MentionedLocation extends PageLocation {
  readonly mentions: readonly PaperMention[];
}

/** Groups mentions by their location in the paper, omitting locations that this file does not have. */
export async function locateMentions(
  resolver: LocationResolver,
  mentions: readonly PaperMention[],
): Promise<readonly MentionedLocation[]> {
  const found = new Map<string, MentionedLocation>();
  const cache = new Map<string, PageLocation | undefined>();
  for (const mention of mentions) {
    const name = mention.place;
    if (!cache.has(name)) cache.set(name, await resolver.find(name));
    const location = cache.get(name);
    if (!location) continue;
    const key = `${location.page} ${Math.round(location.top ?? 0)}`;
    found.set(key, { ...location, mentions: [...(found.get(key)?.mentions ?? []), mention] });
  }
  return [...found.values()].toSorted(
    (one, other) => one.page - other.page || (other.top ?? Infinity) - (one.top ?? Infinity),
  );
}

interface Props {
  readonly marks: readonly MentionedLocation[];
  readonly positionOf: (location: PageLocation) => PagePosition;
  readonly open: number | undefined;
  readonly setOpen: (index: number | undefined) => void;
  readonly follow: (mention: PaperMention) => void;
}

export const MentionMarks = ({ marks, positionOf, open, setOpen, follow }: Props): JSX.Element => (
  <div class="mention-marks" role="group" aria-label="Mentioned in the session">
    {marks.map((mark, index) => (
      <MentionMark
        mentions={mark.mentions}
        position={positionOf(mark)}
        isOpen={open === index}
        setOpen={(isOpen) => setOpen(isOpen ? index : undefined)}
        follow={follow}
      />
    ))}
  </div>
);

interface MarkProps extends Pick<Props, "follow"> {
  readonly mentions: readonly PaperMention[];
  readonly position: PagePosition;
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
}

/** A mark sits at the nearer edge of its page. */
function MentionMark({ mentions, position, isOpen, setOpen, follow }: MarkProps): JSX.Element {
  const button = useRef<HTMLButtonElement>(null);
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => list.current?.querySelector("button")?.focus({ preventScroll: true }), [isOpen]);
  const countText = mentions.length === 1 ? "once" : `${mentions.length} times`;
  const isAtRight = position.nearer === "right";
  const style = { top: `${position.top}px`, left: `${position[position.nearer]}px` };
  return (
    <div class={isAtRight ? "mention-mark at-right" : "mention-mark"} style={style}>
      <button
        type="button"
        ref={button}
        aria-expanded={isOpen}
        aria-label={`${mentions[0]?.place ?? ""}, mentioned in the session ${countText}`}
        title={`Mentioned in the session ${countText}`}
        onClick={() => setOpen(!isOpen)}
      />
      {isOpen && button.current && (
        <Popover
          class="mention-card"
          anchor={button.current}
          placement={isAtRight ? "bottom-end" : "bottom-start"}
          onDismiss={() => setOpen(false)}
        >
          <ul ref={list}>
            {mentions.map((mention) => (
              <li>
                <Button variant="quiet" onClick={() => follow(mention)}>
                  {mention.title}
                </Button>
                <p>{mention.sentence}</p>
              </li>
            ))}
          </ul>
        </Popover>
      )}
    </div>
  );
}
