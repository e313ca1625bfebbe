// A whole figure, as large as the tab allows. Escape or a click closes it.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { CitedItem } from "#reading/papers/references/mentions";
import { drawFloat } from "#programs/webview/pdf/previews/draw-float";
import { IconButton } from "#programs/webview/ui/button.tsx";
import { useLoaded } from "#programs/webview/ui/use-loaded";

interface Props {
  readonly pdf: PDFDocumentProxy;
  readonly figure: CitedItem;
  readonly onClose: () => void;
}

export function EnlargedFigure({ pdf, figure, onClose }: Props): JSX.Element {
  // Rendered once at the largest canvas size, so that it stays sharp when the tab is resized or pinched.
  const { value: canvas, error } = useLoaded(() => drawFloat(pdf, figure, { scale: Infinity }));
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const close = (): void => dialog.current?.close();
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Escape") return;
    // The pane would also act on the key.
    event.preventDefault();
    close();
  };
  return (
    <dialog class="enlarged-figure" ref={dialog} aria-label={`${figure.name}, enlarged`} {...{ onClose, onKeyDown }}>
      <IconButton name="Close" keys="Escape" icon="close" press={close} />
      {canvas ? (
        <div class="cited-sheet" ref={(sheet) => sheet?.replaceChildren(canvas)} onClick={close} />
      ) : (
        <p class="path-meta" role="status">
          {error === undefined ? `Drawing ${figure.name}…` : `The figure could not be drawn: ${error}`}
        </p>
      )}
    </dialog>
  );
}
