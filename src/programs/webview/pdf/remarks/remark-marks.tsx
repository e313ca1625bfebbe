// The marks of remarks in a paper's margin: a numbered bar beside each passage, and the values of its picture.
import { Fragment, type JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { PaperLine } from "#reading/papers/text/lines";
import type { PaperParts } from "../paper-parts";
import { MarginValues } from "./margin-values";
import { type PassageBox, passageBoxes } from "./passage-boxes";
import { markerId, type NumberedRemark, type ShownRemarks } from "./shown-remarks";
import { stackedTops } from "./stacked-tops";

interface Props extends ShownRemarks {
  readonly paper: PaperParts;
  readonly lines: readonly PaperLine[];
}

/** In pixels. */
const NUMBER_HEIGHT = 21;

/** Two remarks may share a passage, so a bar starts lower if its number would cover another. */
function withNumbersApart(passages: readonly (readonly PassageBox[])[]): readonly (readonly PassageBox[])[] {
  const firsts = passages.flatMap(([first]) => first ?? []);
  const tops = stackedTops(
    firsts.map(({ side, top }) => ({ side, middle: top + NUMBER_HEIGHT / 2, height: NUMBER_HEIGHT })),
  );
  return passages.map((boxes) =>
    boxes.map((box) => {
      const top = tops[firsts.indexOf(box)] ?? box.top;
      return { ...box, top, bottom: Math.max(box.bottom, top) };
    }),
  );
}

export function RemarkMarks({ paper, lines, placed, current, seen, pacing, choose }: Props): JSX.Element {
  const { map } = paper.viewer;
  const passages = useMemo(() => {
    const boxes = withNumbersApart(placed.map((each) => passageBoxes(map, lines, each.lines)));
    return placed.map((each, at) => ({ each, boxes: boxes[at] ?? [] }));
  }, [placed, lines, map.layoutCount]);
  const { currentPage } = paper.state;
  const isNear = ({ lines: { start, end } }: NumberedRemark): boolean =>
    (lines[start]?.page ?? 0) <= currentPage + 1 && (lines[end - 1]?.page ?? 0) >= currentPage - 2;
  return (
    <div class="remark-marks" role="group" aria-label="Remarks">
      {passages.map(({ each, boxes }) => (
        <Fragment key={each.number}>
          {boxes.map(({ top, bottom, side, edge }, at) => (
            <div
              class={`remark-bar at-${side}${each === current ? " has-pane" : ""}${isNear(each) ? " is-near" : ""}`}
              style={{ top: `${top}px`, height: `${bottom - top}px`, "--edge": `${edge}px` }}
              onClick={({ detail: clicks }) => choose(each, clicks === 0 ? "pane" : "pages")}
            >
              {at === 0 && (
                <button
                  type="button"
                  id={markerId(each, paper.host.reading)}
                  aria-label={`Remark ${each.number}: ${each.remark.scene.headline}`}
                  aria-description={each.remark.text}
                  aria-current={each === current}
                >
                  <span class="remark-number" data-seen={seen.includes(each.remark.id)}>
                    {each.number}
                  </span>
                </button>
              )}
            </div>
          ))}
        </Fragment>
      ))}
      <MarginValues {...{ map, lines, placed, current, pacing }} isPressed={paper.state.pressed !== undefined} />
    </div>
  );
}
