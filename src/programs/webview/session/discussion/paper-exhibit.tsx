// Extracts from the reader's own copy of the paper, shown beside a check.
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { SectionRef } from "#reading/papers/structure/body";
import { citedSection } from "#reading/papers/quotations/cited-section";
import { type FirstLook, firstLook, type PaperFigure } from "#reading/papers/plans/first-look";
import { canonicalFloatName } from "#reading/papers/references/reference";
import type { CheckStep } from "#reading/path/path";
import type { PaperState } from "../../pdf/paper-state";
import { FigureView } from "../../pdf/previews/figure-view";
import { Button, IconButton } from "../../ui/button";
import { usePaper } from "../paper/use-paper";
import type { PathHost, StepProps } from "../step-props";
import { TextAction } from "../text-action";

interface Source {
  readonly host: PathHost;
  readonly reading: string;
}

interface Props extends StepProps<CheckStep>, Source {
  /** Shown if the PDF is missing. */
  readonly fallback: JSX.Element;
}

export const SectionLink = ({ host, reading, section }: Source & { readonly section: SectionRef }): JSX.Element => (
  <Button variant="link" class="in-sentence" onClick={() => host.showPaper({ reading, place: section.place })}>
    {section.label}
  </Button>
);

/** The figure that a guide's question names. */
export function NamedFigure({ host, reading, label }: Source & { readonly label: string }): JSX.Element {
  const content = usePaper(host, reading).state?.content;
  const figure =
    content && firstLook(content.passages.paper).figures.find(({ name }) => name === canonicalFloatName(label));
  return (
    <>
      {content && figure && <FigureView pdf={content.pdf} figure={figure} />}
      <TextAction icon="paper" onClick={() => host.showPaper({ reading, place: label })}>
        {`Find ${label} in the paper`}
      </TextAction>
    </>
  );
}

/** The passages and highlights that bear on a standard question. */
export function StandardExtracts({ step, notes, host, reading, fallback }: Props): JSX.Element {
  const content = usePaper(host, reading).state?.content;
  const highlights = useMemo(
    () =>
      notes.filter(
        ({ author, citation }) =>
          content &&
          author === undefined &&
          citation?.reading === reading &&
          citation.quotation !== "" &&
          (citedSection(content.passages, citation)?.topic ?? "problem") === step.standard,
      ),
    [content, notes, step.standard],
  );
  if (!content) return fallback;
  const look = firstLook(content.passages.paper);
  const hasContributions = step.standard === "idea" && look.contributions !== undefined;
  return (
    <div class="discussion-exhibit" tabIndex={0}>
      {step.standard === "evidence" ? (
        <Figures {...{ host, reading, content }} figures={look.figures.filter(({ isEvidence }) => isEvidence)} />
      ) : (
        <Passage {...{ host, reading }} {...passageFor(look, step.standard === "problem")} isList={hasContributions} />
      )}
      {highlights.length > 0 && <p class="path-label mine">What I highlighted</p>}
      {highlights.map((note) => (
        <button key={note.id} type="button" class="path-passage" onClick={() => host.showNote(note)}>
          {`“${note.citation?.quotation}”`}
        </button>
      ))}
    </div>
  );
}

interface Extract {
  readonly title: string;
  readonly section?: SectionRef | undefined;
  readonly paragraphs: readonly string[];
}

function passageFor({ abstract, contributions, conclusion }: FirstLook, isOpening: boolean): Extract {
  if (!isOpening && contributions)
    return {
      title: "What the authors say they contribute",
      section: contributions.section,
      paragraphs: contributions.items,
    };
  if (!isOpening && conclusion)
    return { title: "The authors conclude", section: conclusion.section, paragraphs: [conclusion.text] };
  return { title: "Abstract", paragraphs: abstract.split("\n").filter(Boolean) };
}

function Passage({
  title,
  section,
  paragraphs,
  isList,
  ...source
}: Source & Extract & { readonly isList: boolean }): JSX.Element | null {
  if (paragraphs.length === 0) return null;
  return (
    <>
      <p class="path-label">
        {title} {section && <SectionLink {...source} section={section} />}
      </p>
      {isList ? (
        <ol class="brief-points">
          {paragraphs.map((text) => (
            <li class="path-voice">{text}</li>
          ))}
        </ol>
      ) : (
        paragraphs.map((text) => <p class="path-voice">{text}</p>)
      )}
    </>
  );
}

interface FiguresProps extends Source {
  readonly content: NonNullable<PaperState["content"]>;
  readonly figures: readonly PaperFigure[];
}

function Figures({ content, figures, ...source }: FiguresProps): JSX.Element | null {
  const [index, setIndex] = useState(0);
  const figure = figures[index];
  if (!figure) return null;
  return (
    <>
      <p class="flex-row spread">
        <span class="path-label">
          Figures in the evaluation {figure.section && <SectionLink {...source} section={figure.section} />}
        </span>
        {figures.length > 1 && (
          <span class="flex-row path-meta">
            <IconButton name="Previous figure" icon="back" off={index === 0} press={() => setIndex(index - 1)} />
            <span aria-live="polite">{`${index + 1} of ${figures.length}`}</span>
            <IconButton
              name="Next figure"
              icon="next"
              off={index === figures.length - 1}
              press={() => setIndex(index + 1)}
            />
          </span>
        )}
      </p>
      <FigureView pdf={content.pdf} figure={figure} />
    </>
  );
}
