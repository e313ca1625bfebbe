// A button on whatever the stream has shrunk, such as a figure that spans both columns. It shows the full size.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { PageLabels } from "#reading/papers/structure/page-labels";
import { Popover } from "../../ui/popover";
import { useLoaded } from "../../ui/use-loaded";
import type { PageArea } from "../page-map";
import { drawArea } from "../previews/draw-float";

interface Props {
  readonly pdf: PDFDocumentProxy;
  readonly names: PageLabels | undefined;
  readonly areas: readonly PageArea[];
}

/** CSS pixels per PDF unit, if the window has room. */
const enlargedScale = 2;

export const EnlargeButtons = ({ pdf, names, areas }: Props): JSX.Element => (
  <>
    {areas.map((area) => {
      const name = `the wide part of page ${names?.labelOf(area.page) ?? area.page}`;
      return (
        <EnlargeButton
          key={`${area.page} ${Math.round(area.box.top)} ${Math.round(area.box.left)}`}
          kind="picture"
          name={name}
          corner={area.rect}
        >
          {(close) => <Enlarged {...{ pdf, area, name, close }} />}
        </EnlargeButton>
      );
    })}
  </>
);

interface ButtonProps {
  readonly kind: "picture" | "listing";
  readonly name: string;
  /** The button stands above a picture's upper left corner, and a listing's upper right one. */
  readonly corner: DOMRect;
  readonly children: (close: () => void) => JSX.Element;
}

export function EnlargeButton({ kind, name, corner, children }: ButtonProps): JSX.Element {
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  return (
    <div class="enlarge" data-kind={kind} style={{ top: `${corner.top}px`, left: `${corner.left}px` }}>
      <button
        type="button"
        ref={button}
        aria-expanded={isOpen}
        aria-label={`Enlarge ${name}`}
        onClick={() => setOpen(!isOpen)}
      >
        Enlarge
      </button>
      {isOpen && button.current && (
        <Popover
          class={kind === "picture" ? "enlarged" : "whole-listing"}
          anchor={button.current}
          placement={kind === "picture" ? "bottom-start" : "bottom-end"}
          mayCover
          onDismiss={() => setOpen(false)}
        >
          {children(() => button.current?.click())}
        </Popover>
      )}
    </div>
  );
}

interface EnlargedProps extends Pick<Props, "pdf"> {
  readonly area: PageArea;
  readonly name: string;
  readonly close: () => void;
}

function Enlarged({ pdf, area: { page, box }, name, close }: EnlargedProps): JSX.Element {
  const { value: canvas, error } = useLoaded(() => drawArea(pdf, page, box));
  if (error !== undefined) return <p role="alert">{error}</p>;
  const width = box.right - box.left;
  const height = box.top - box.bottom;
  return (
    <div
      role="img"
      aria-label={name}
      tabIndex={0}
      style={{ inlineSize: `${enlargedScale * width}px`, aspectRatio: `${width} / ${height}` }}
      ref={(frame) => void (canvas && frame?.replaceChildren(canvas))}
      onClick={close}
    />
  );
}
