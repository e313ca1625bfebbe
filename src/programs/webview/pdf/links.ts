// Our version of pdf.js's link service, which leaves the scrolling to the viewer.
import { PDFLinkService } from "pdfjs-dist/web/pdf_viewer.mjs";

/** Reports a click on an internal link instead of following it. The page handles external links. */
export class Links extends PDFLinkService {
  linked = (_destination: string | readonly unknown[]): void => {};

  override async goToDestination(destination: string | unknown[]): Promise<void> {
    this.linked(destination);
  }
}
