// An old virtual DOM tree must not reference later ones. Otherwise, at 60 frames per second, it would retain all of
// them.
import { type ComponentChildren, type JSX, options, render, type VNode } from "preact";
import { expect, it } from "vitest";
import { unlinkReplacedTrees } from "#programs/webview/player/unlink-replaced-trees";
import { memo } from "#simulator/views/memo";
import { FakeElement } from "#test/support/fake-element";

/** Returns every node reachable from `from` through parent and child pointers. */
function reached(from: VNode): ReadonlySet<unknown> {
  const seen = new Set<unknown>();
  const look = (thing: unknown): void => {
    if (thing === null || typeof thing !== "object" || thing instanceof FakeElement || seen.has(thing)) return;
    seen.add(thing);
    const { __, __k } = thing as { readonly __?: unknown; readonly __k?: unknown };
    look(__);
    if (Array.isArray(__k)) __k.forEach(look);
  };
  look(from);
  return seen;
}

const Steady = memo(({ word }: { readonly word: string }): JSX.Element => (
  <p>
    <b>{word}</b>
  </p>
));
const Whole = ({ children }: { readonly children: ComponentChildren; readonly at: number }): JSX.Element => (
  <div>{children}</div>
);

it("leaves no path from an old virtual DOM tree to a later one, even through memoised subtrees", () => {
  const page = new FakeElement() as unknown as Element;
  const pictures: VNode[] = [];
  unlinkReplacedTrees();
  const { diffed } = options;
  options.diffed = (vnode) => {
    diffed?.(vnode);
    if (vnode.type === Whole) pictures.push(vnode);
  };
  // The memoised part re-renders on every third frame, and its old output stays attached to the old tree.
  for (let at = 0; at < 12; at++)
    render(
      <Whole at={at}>
        <Steady word={`since ${at - (at % 3)}`} />
        <i>{at}</i>
      </Whole>,
      page,
    );
  expect(pictures).toHaveLength(12);
  for (const [at, picture] of pictures.entries()) {
    const there = reached(picture);
    expect(
      pictures.findIndex((later, when) => when > at && there.has(later)),
      `what picture ${at} leads to`,
    ).toBe(-1);
  }
  expect(reached(pictures.at(-1)!).size, "the last picture is whole").toBeGreaterThan(6);
});
