// The values of the remarks' pictures, each beside its line. Those of a remark that has closed stay, in a quieter ink.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { PaperLine } from "#reading/papers/text/lines";
import type { Watches } from "#simulator/views/diagram/board/contract";
import { useStore } from "../../platform/store";
import type { PageMap } from "../page-map";
import { lineBox, marginOf } from "./passage-boxes";
import type { NumberedRemark, ShownRemarks } from "./shown-remarks";
import { stackedTops } from "./stacked-tops";

interface Props extends Pick<ShownRemarks, "placed" | "current" | "pacing"> {
  readonly map: PageMap;
  readonly lines: readonly PaperLine[];
  /** Whether the pane shows something that the reader has pressed, of which the resting values may be false. */
  readonly isPressed: boolean;
}

function valuesOf(placed: NumberedRemark, watches: Watches, { map, lines }: Props) {
  return placed.remark.fragments.flatMap(({ watch: name, words }, at) => {
    const line = lines[placed.fragments[at]?.line ?? -1];
    const watch = name !== undefined && Object.hasOwn(watches, name) ? watches[name] : undefined;
    if (!line || !watch?.text) return [];
    const { top, height } = lineBox(map, line);
    const key = `${placed.number} ${at}`;
    return [{ ...watch, ...marginOf(map, line), key, placed, words, middle: top + 0.6 * height }];
  });
}

export function MarginValues(props: Props): JSX.Element {
  const { placed, current, pacing, isPressed } = props;
  const root = useRef<HTMLDivElement>(null);
  const pictured = useStore(pacing.watches);
  const values = placed.flatMap((each) => {
    const watches = (each === current ? pictured : undefined) ?? (isPressed ? undefined : each.pacing.restingWatches);
    return watches ? valuesOf(each, watches, props) : [];
  });
  useLayoutEffect(() => {
    const elements = [...(root.current?.children ?? [])] as HTMLElement[];
    const boxes = values.map((value, at) => ({ ...value, height: elements[at]?.offsetHeight ?? 0 }));
    for (const [at, top] of stackedTops(boxes).entries()) elements[at]?.style.setProperty("top", `${top}px`);
  }, [values.map(({ key, text, middle, side }) => `${key} ${text} ${middle} ${side}`).join()]);
  return (
    <div ref={root}>
      {values.map(({ key, side, edge, tone, words, text, placed: owner }) => (
        <p
          key={key}
          class={`remark-value at-${side}`}
          data-tone={owner === current ? tone : "closed"}
          style={{ "--edge": `${edge}px` }}
        >
          <span class="visually-hidden">In the example, beside “{words}”: </span>
          {text}
        </p>
      ))}
    </div>
  );
}
