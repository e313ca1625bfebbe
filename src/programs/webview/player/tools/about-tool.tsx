// “About this simulation”: its scenarios or its author's guide, its scope and simplifications, and keyboard shortcuts.
import type { JSX } from "preact";
import { scenarioGuide } from "#simulator/lab-kit/guide";
import { withAttributedOpinion } from "#reading/model/departures";
import { isDraftedLab } from "../code/lab-code";
import { GuideText } from "../guide-text";
import { LinkedNotes } from "../linked-notes";
import { followLink } from "../state/opening";
import type { ToolProps } from "./tool-props";

export const AboutTool = ({ state: { lab, scenario }, setState, port }: ToolProps): JSX.Element => (
  <div class="guide">
    <GuideText
      lab={{ id: lab.id, guide: lab.guide.length > 0 ? lab.guide : scenarioGuide(lab) }}
      follow={(target) => setState((prev) => followLink(prev, target))}
    />
    <LinkedNotes port={port} />
    <section>
      <h2>About this simulation</h2>
      <p>{lab.summary}</p>
      {lab.paper !== "" && (
        <p>
          <b>Paper:</b> {lab.paper}.
        </p>
      )}
      {scenario.claim !== "" && (
        <p>
          <b>Conclusion of the unchanged scenario:</b> {scenario.claim}
        </p>
      )}
      {lab.simplifications.length > 0 && (
        <>
          <p>
            <b>Simplifications</b>
          </p>
          <ul>
            {lab.simplifications.map((sentence) => (
              <li key={sentence}>{isDraftedLab(lab.id) ? withAttributedOpinion(sentence) : sentence}</li>
            ))}
          </ul>
        </>
      )}
    </section>
    <section>
      <h2>Keyboard shortcuts</h2>
      <dl class="keys">
        {shortcuts.map(([key, description]) => (
          <div key={key}>
            <dt>{key}</dt>
            <dd>{description}</dd>
          </div>
        ))}
      </dl>
    </section>
  </div>
);

const shortcuts = [
  ["Space", "play or pause"],
  ["← →", "previous or next step or, in the picture during your turn, the same as ↑ ↓"],
  ["Home, End", "start or end of the run"],
  ["P N", "previous or next key step"],
  ["E", "select the current step, to see which steps happened before it, after it or concurrently"],
  ["C, X", "C: start or end a comparison with the previous run; X: swap both runs"],
  ["Escape", "clear the selection, then end the comparison, then close the tool"],
  ["↑ ↓", "in the picture: next or previous node, link or message (Page Up and Page Down change the kind)"],
  ["Enter", "in the picture: make the usual move or, in a narrated run, list the moves"],
  ["Shift+Enter", "in the picture: list every move"],
] as const;
