// A memoised component re-renders exactly when one of its props changes.
import type { JSX } from "preact";
import { expect, it } from "vitest";
import { memo } from "#simulator/views/memo";

interface Sign {
  readonly text: string;
  readonly faint: boolean;
}

const parts = (): { readonly anew: (next: Sign) => boolean } => {
  const Part = memo(({ text, faint }: Sign): JSX.Element => <b class={faint ? "faint" : ""}>{text}</b>);
  const part = new Part({ text: "A", faint: false });
  part.props = { text: "A", faint: false };
  return { anew: (next) => part.shouldComponentUpdate?.(next, {}, undefined) ?? true };
};

it("memo skips re-rendering while all props are unchanged", () => {
  expect(parts().anew({ text: "A", faint: false })).toBe(false);
});

it("memo re-renders when any prop changes", () => {
  expect(parts().anew({ text: "B", faint: false })).toBe(true);
  expect(parts().anew({ text: "A", faint: true })).toBe(true);
});
