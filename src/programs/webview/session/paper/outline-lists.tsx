// The outline's lists of figures and of cited papers.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { CitedWork, PaperFigure } from "#reading/papers/plans/first-look";
import { guidesByReference } from "#reading/papers/references/cited-guides";
import type { PaperController } from "../../pdf/paper-controller";
import { CitedLink } from "../../pdf/previews/cited-link";
import { FigureCrop } from "../../pdf/previews/figure-view";
import { Button, IconButton } from "../../ui/button";
import { OwnReadingNotes, readingStatus } from "./cited/own-reading";

interface FigureProps {
  readonly paper: PaperController;
  readonly pdf: PDFDocumentProxy;
  readonly figures: readonly PaperFigure[];
  readonly used: () => void;
}

export function FigureList({ paper: { state, navigation, previews }, pdf, figures, used }: FigureProps): JSX.Element {
  const open = (place: string): void => {
    navigation.show({ place });
    used();
  };
  const pin = (name: string): void => {
    previews.pin(name);
    used();
  };
  return (
    <ul class="read-figures">
      {figures.map((figure, index) => (
        <li class={figure.line.page === state.currentPage ? "current" : ""}>
          <button
            type="button"
            tabIndex={index === 0 ? 0 : -1}
            title={figure.caption}
            onClick={() => open(figure.name)}
          >
            <span aria-hidden="true">
              <FigureCrop {...{ pdf, figure }} isThumbnail />
            </span>
            <span>
              <b>{figure.name}</b> {figure.caption}
            </span>
          </button>
          <Button tabIndex={-1} aria-label={`Pin ${figure.name}`} onClick={() => pin(figure.name)}>
            Pin
          </Button>
        </li>
      ))}
    </ul>
  );
}

interface CitedProps {
  readonly paper: PaperController;
  readonly references: readonly CitedWork[];
}

const timesCited = (count: number): string | undefined =>
  count === 0 ? undefined : `cited ${["once", "twice"][count - 1] ?? `${count} times`}`;

export function CitedPapers({ paper, references }: CitedProps): JSX.Element {
  const [open, setOpen] = useState<CitedWork>();
  const { assumed, citedReadings } = paper.state;
  const guides = useMemo(() => guidesByReference(references, assumed?.guided ?? []), [references, assumed]);
  return (
    <>
      <p class="path-meta">
        {references.length === 1 ? "1 paper" : `${references.length} papers, most mentioned first`}
      </p>
      <ul class="read-cited">
        {references.map((work) => (
          <li class={work === open ? "current" : ""}>
            <button
              type="button"
              title={work.text}
              aria-expanded={work === open}
              tabIndex={work === (open ?? references[0]) ? 0 : -1}
              onClick={() => setOpen(work === open ? undefined : work)}
            >
              <span>{work.title}</span>{" "}
              <span class="path-meta">
                {[work.label, timesCited(work.citations.length)].filter(Boolean).join(" · ")}
                {guides.has(work) && <b class="read-guided"> · Has a guide</b>}
                {citedReadings?.has(work) && <b class="read-guided"> · {readingStatus(citedReadings.get(work))}</b>}
              </span>
            </button>
            <OwnReadingNotes reading={citedReadings?.get(work)} />
            {work === open && <Citations {...{ paper, work }} />}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Steps through the sentences that cite a work, and shows each in the paper. */
function Citations({
  paper: { navigation, host },
  work,
}: Pick<CitedProps, "paper"> & { readonly work: CitedWork }): JSX.Element {
  const [at, setAt] = useState(0);
  const { citations } = work;
  const move = (by: number): void => {
    const next = (at + by + citations.length) % citations.length;
    setAt(next);
    navigation.recordPosition();
    navigation.scrollToLine(citations[next]?.line ?? -1, 0.3);
  };
  return (
    <>
      <p aria-live="polite">
        {citations[at] ? (
          <button type="button" title="Show in the paper" onClick={() => move(0)}>
            <q>{citations[at].sentence}</q>
          </button>
        ) : (
          work.text
        )}
      </p>
      <p class="read-citations">
        <CitedLink work={work} host={host} />
        {citations.length > 1 && (
          <span>
            <IconButton icon="up" name="Previous citation" press={() => move(-1)} />
            {`${at + 1} of ${citations.length}`}
            <IconButton icon="down" name="Next citation" press={() => move(1)} />
          </span>
        )}
      </p>
    </>
  );
}
