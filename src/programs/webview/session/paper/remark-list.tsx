// The titles of the remarks on this screen, and the entry for their section's note.
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { capitalise } from "#base/text";
import { shadingIf } from "#reading/markdown/shading-plugin";
import type { Remark } from "#reading/remarks/remark";
import { REST_MS } from "../../pdf/remarks/shown-remarks";
import { Button } from "../../ui/button";
import type { PaperProps } from "../step-props";
import { sectionName } from "./step-facts";
import { type Annotations, focusPane } from "./use-annotations";

type Props = Pick<PaperProps, "paper" | "step"> & { readonly annotations: Annotations };

/**
 * Splits the list around the open remark. Titles before it hang from the top of the pane, and those after it stand on
 * its foot. One that was opened from the foot also stays there, so that no title ever moves under the pointer.
 */
function splitList(listed: readonly Remark[], open: Remark | undefined, keptAtFoot: Remark | undefined) {
  const next = open === undefined ? 0 : listed.indexOf(open) + 1;
  const kept = keptAtFoot === undefined ? -1 : listed.indexOf(keptAtFoot);
  return { head: listed.slice(0, next), foot: listed.slice(kept < 0 ? next : Math.min(kept, next)) };
}

/** Returns the titles that stand above the open remark's words, its own last, and those below its picture. */
export function useRemarkList({ paper, annotations }: Props): Record<"head" | "foot", JSX.Element | false> {
  const { remarks, listed, current, seen, choose, point } = annotations;
  const kept = useRef<{ readonly first: Remark | undefined; readonly opened: Remark } | undefined>(undefined);
  const resting = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const stop = (): void => clearTimeout(resting.current);
  useEffect(() => stop, [current]);
  if (kept.current?.opened !== current) kept.current = undefined;
  const parts = splitList(listed, current, kept.current?.first);
  const open = (remark: Remark, how: (remark: Remark) => void): void => {
    stop();
    if (remark === current) return;
    kept.current = { first: parts.foot[0], opened: remark };
    how(remark);
  };
  const title = (remark: Remark): JSX.Element => (
    <li key={remark.id} {...shadingIf(remark.isPrivate)}>
      <h3>
        <button
          type="button"
          aria-expanded={remark === current}
          onPointerMove={({ movementX, movementY }) => {
            stop();
            if (movementX !== 0 || movementY !== 0) resting.current = setTimeout(() => open(remark, point), REST_MS);
          }}
          onPointerLeave={stop}
          onClick={({ detail: clicks }) => {
            open(remark, choose);
            // After a click, Page Down should still turn the page.
            if (clicks > 0) paper.actions.focus();
          }}
        >
          <span class="remark-number" data-seen={seen.includes(remark.id)}>
            {remarks.remarks.indexOf(remark) + 1}
          </span>
          {remark.scene.headline}
        </button>
      </h3>
    </li>
  );
  const list = (part: "head" | "foot", label: string): JSX.Element | false =>
    parts[part].length > 0 && (
      <ol class={`remark-list at-${part}`} aria-label={label}>
        {parts[part].map(title)}
      </ol>
    );
  return { head: list("head", "Remarks on this screen"), foot: list("foot", "Further remarks on this screen") };
}

/** The section's name, which opens its note. */
export function NoteEntry({ step, paper, open }: Omit<Props, "annotations"> & { open: () => void }): JSX.Element {
  const name = capitalise(sectionName(step) ?? "this reading");
  const press = (): void => {
    open();
    paper.actions.focus();
  };
  return (
    <button type="button" class="note-entry" title={`Show the commentary on ${name}`} onClick={press}>
      <b>{name}</b> {step.number && step.title}
    </button>
  );
}

/** A remark whose passage this edition lacks is never guessed at, but listed under its section's note. */
export function UnplacedRemarks({ step, annotations: { unplaced, choose } }: Omit<Props, "paper">): JSX.Element | null {
  const own = unplaced.filter((remark) => remark.step === step.id);
  if (own.length === 0) return null;
  return (
    <div class="stray-remarks path-meta">
      On passages that were not found in this copy:
      {own.map((remark) => (
        <Button
          key={remark.id}
          variant="link"
          onClick={() => {
            choose(remark);
            focusPane();
          }}
        >
          {remark.scene.headline}
        </Button>
      ))}
    </div>
  );
}
