// What is known without a model: the paper's own sentence for a selected term, and our closest remarks and ideas.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { lettersAndDigits } from "#base/text";
import { findEvidence } from "#reading/ask/evidence";
import { findDefinition } from "#reading/search/definitions";
import type { RelatedText } from "#reading/search/related-texts";
import type { Note } from "#programs/wire/note";
import { Button } from "../../ui/button";
import { useLoaded } from "../../ui/use-loaded";
import { openRelated } from "../related/related";
import { type AnswerSource, passageOf } from "./answer-source";
import type { EvidenceVisit } from "./evidence-visit";
import type { Question } from "./question";

interface Props {
  readonly question: Question;
  /** The question or the follow-up that is open. */
  readonly text: string;
  /** Undefined while the paper is being read. */
  readonly source: AnswerSource | undefined;
  readonly visit: EvidenceVisit;
  /** Whether only the titles are shown, to leave the room to an answer. */
  readonly isFolded: boolean;
}

/** Whether a text is the part of the guide in which the question was asked. */
const isBeingRead = ({ kind, text }: RelatedText, { target: { quote } }: Note): boolean =>
  kind === "passage" &&
  quote !== undefined &&
  lettersAndDigits(text).includes(lettersAndDigits(quote.exact + quote.suffix).slice(0, 40));

export function RelatedList({ question, text, source, visit, isFolded }: Props): JSX.Element | null {
  const { host, note, path } = question;
  const { value: related } = useLoaded(() => question.related(text), text);
  const term = passageOf(note.current, path);
  const items = related?.items.filter((item) => !isBeingRead(item, note.current)) ?? [];
  const passages = source?.pdf?.passages;
  const definition = useMemo(() => {
    const found = passages && findDefinition(passages.paper, term);
    return found && { ...found, evidence: findEvidence(found.text, passages, 0) };
  }, [passages, term]);
  if (items.length === 0 && !definition?.isMarked) return null;
  const open = (item: RelatedText): void => {
    if (item.link?.session === undefined) host.pane.close();
    openRelated(host, item);
  };
  const { viewer, pdf } = source ?? {};
  return (
    <section class="answer-related" aria-label="Related">
      <h4>Related</h4>
      {definition?.isMarked && viewer && pdf && (
        <details open={!isFolded}>
          <summary>How the paper introduces “{term}”</summary>
          <p>
            <q>{definition.text}</q>{" "}
            <Button
              variant="link"
              class="in-sentence"
              onClick={() => visit.show(viewer, { spans: definition.evidence?.spans ?? [], line: definition.line })}
            >
              p. {pdf.labels.labelOf(pdf.passages.paper.lines[definition.line]?.page ?? 1)}
            </Button>
          </p>
        </details>
      )}
      {items.map((item) => (
        <details key={item.title} open={!isFolded}>
          <summary>{item.title}</summary>
          <p>
            {item.lead}{" "}
            {item.link && (
              <Button variant="link" class="in-sentence" aria-description={item.title} onClick={() => open(item)}>
                {item.source === "" ? "Read more" : `Go to ${item.source}`}
              </Button>
            )}
          </p>
        </details>
      ))}
    </section>
  );
}
