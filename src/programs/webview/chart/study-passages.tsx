// The passages that a chart's lesson has left in the text.
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { type StudyPassage, studyPassagesOf } from "#simulator/lab-kit/charts/study-passages";
import { PastAnswers, VerdictLine } from "../player/turn/prediction-view";
import { Lead } from "../ui/prose";
import { TintedText } from "./study-frame";
import type { TransportProps } from "./study-transport";

function Passage({ title, paragraphs, label, options, verdict }: StudyPassage): JSX.Element {
  return (
    <section class="lesson-passage is-still">
      {paragraphs.map((text, nth) => (
        <p>
          {nth === 0 && <Lead title={title} />}
          <TintedText text={text} />
        </p>
      ))}
      {options && label !== undefined && <PastAnswers {...{ options }} prediction={label} answer={verdict?.answer} />}
      {label !== undefined && (!options || verdict) && (
        <div class="lesson-move">{verdict ? <VerdictLine {...verdict} /> : <span>You: {label}</span>}</div>
      )}
      {verdict?.reply && <p>{verdict.reply}</p>}
    </section>
  );
}

export function StudyPassages({ playback: { present }, shown }: TransportProps): JSX.Element {
  // Until the next drawing arrives, the card still has the words of the frame that the move has left.
  const drawn = useRef(present);
  if (!shown?.run.isStale) drawn.current = present;
  const { finding, settings, seed, input } = drawn.current;
  const passages = finding.picture ? studyPassagesOf(finding.picture, settings, seed, input?.text ?? "") : [];
  return (
    <>
      {passages.map((passage) => (
        <Passage key={passage.at} {...passage} />
      ))}
    </>
  );
}
