// The passages that a chart's lesson has left in the text.
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { studyPassagesOf } from "../../lab-kit/charts/study-passages";
import { Lead } from "../ui/prose";
import { TintedText } from "./study-frame";
import type { TransportProps } from "./study-transport";

export function StudyPassages({ playback: { present }, shown }: TransportProps): JSX.Element {
  // Until the next drawing arrives, the card still has the words of the frame that the move has left.
  const drawn = useRef(present);
  if (!shown?.run.isStale) drawn.current = present;
  const { finding, settings, seed, input } = drawn.current;
  const passages = finding.picture ? studyPassagesOf(finding.picture, settings, seed, input?.text ?? "") : [];
  return (
    <>
      {passages.map(({ at, title, text, label }) => (
        <section key={at} class="lesson-passage is-still">
          <p>
            <Lead title={title} />
            <TintedText text={text} />
          </p>
          {label !== undefined && (
            <div class="lesson-move">
              <span>You: {label}</span>
            </div>
          )}
        </section>
      ))}
    </>
  );
}
