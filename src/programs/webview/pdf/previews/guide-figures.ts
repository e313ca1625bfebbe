// Previews of the paper's figures and tables for the links in a guide. Uses a local copy only; nothing is downloaded.
import { errorMessage } from "#base/errors";
import { canonicalFloatName } from "#reading/papers/references/reference";
import { htmlElement } from "../../platform/html-element";
import type { PaperFigures } from "./paper-figures";
import { figurePreview, pinFigure } from "./pinned-figure";

export class PaperFigureCards {
  readonly #figures: PaperFigures;
  readonly #withoutPdf: string;

  /** `withoutPdf` is the card's text until the reader has a copy of the paper. */
  constructor(figures: PaperFigures, withoutPdf: string) {
    this.#figures = figures;
    this.#withoutPdf = withoutPdf;
  }

  /** Returns a card's content, which fills in later. Undefined for other kinds of link. */
  card({ dataset }: HTMLElement, close: () => void): Node | undefined {
    const { paper: reading, session, place = "" } = dataset;
    const name = canonicalFloatName(place);
    if (reading === undefined || name === undefined) return undefined;
    const card = htmlElement("span", { textContent: `Loading ${name}…` });
    void this.#figures
      .draw({ reading, session, name }, this.#withoutPdf)
      .catch(errorMessage)
      .then((image) => {
        if (typeof image === "string") card.textContent = image;
        else {
          const pin = (): void => {
            close();
            pinFigure(name, image);
          };
          card.replaceChildren(figurePreview(name, image, pin));
        }
      });
    return card;
  }
}
