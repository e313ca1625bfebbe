// The layer over the pages: the current section, annotated areas, remarks, rules, play buttons, and a guide's mentions.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { lineBlocks } from "#reading/papers/plans/plan-anchors";
import { boxStyle } from "../platform/html-element";
import { MentionMarks } from "./mention-marks";
import { AreaMarks } from "./notes/area-marks";
import type { OpenPaper } from "./paper-actions";
import { PlayButtons } from "./play-buttons";
import { RemarkMarks } from "./remarks/remark-marks";
import { RuleSwitches } from "./rules/rule-switches";
import { EnlargeButtons } from "./stream/enlarge-buttons";
import { ListingButtons } from "./stream/listing-buttons";

export function PaperMarks({ paper }: { readonly paper: OpenPaper }): JSX.Element | null {
  const { state, viewer, actions, notes } = paper;
  const { content, extent, pressed } = state;
  const { map } = viewer;
  const blocks = useMemo(
    () => (content && extent ? lineBlocks(content.passages.paper.lines, extent) : []),
    [content, extent],
  );
  if (!content) return null;
  const played = content.passages.floats.find(({ name }) => pressed?.kind === "run" && name === pressed.figure);
  return (
    <>
      {!map.isStream &&
        blocks.flatMap(({ page, isLeftColumn, ...block }) => {
          const { left, right } = map.position(page, 0, undefined);
          const x = isLeftColumn ? left : right - 3;
          return map
            .rectangles(page, { ...block, right: block.left + 1 })
            .map(({ top, height }) => <div class="section-extent" style={boxStyle(new DOMRect(x, top, 3, height))} />);
        })}
      {played &&
        map.rectangles(played.line.page, played.box).map((box) => <div class="playing-figure" style={boxStyle(box)} />)}
      <EnlargeButtons pdf={content.pdf} names={state.names} areas={map.shrunkNear(state.currentPage)} />
      <ListingButtons passages={content.passages} map={map} currentPage={state.currentPage} />
      {state.remarks && <RemarkMarks {...state.remarks} paper={paper} lines={content.passages.paper.lines} />}
      <RuleSwitches paper={paper} />
      <AreaMarks areas={state.areas} viewer={viewer} reveal={(id) => void notes.reveal(id)} />
      <PlayButtons paper={paper} />
      {state.showsMentions && (
        <MentionMarks
          marks={state.mentioned}
          positionOf={({ page, left, top }) => map.position(page, left, top)}
          open={state.mention}
          setOpen={(mention) => actions.set({ mention })}
          follow={actions.followMention}
        />
      )}
    </>
  );
}
