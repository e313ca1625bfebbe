// Marks the words that cite a figure, more strongly if the pane shows it, and the sentence that an answer cites.
import type { TextSpan } from "#reading/anchors/searchable-text";
import { findMentions } from "#reading/papers/references/mentions";
import { paintHighlight } from "../../platform/paint-highlight";
import type { PaperState } from "../paper-state";

export function paintCiting({ content, links, citing = [], evidence = [] }: PaperState): void {
  const figures = content ? findMentions(content.passages, links).figures : [];
  const paint = (name: string, spans: readonly TextSpan[]): void =>
    paintHighlight(
      name,
      spans.flatMap((span) => content?.textLayers.ranges(span) ?? []),
    );
  paint("citing", figures);
  paint("citing-shown", citing);
  paint("evidence", evidence);
}
