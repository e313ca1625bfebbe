// Takes the reader to a sentence of the paper, from any screen, and back to where they were before the first such jump.
import type { Evidence } from "#reading/ask/evidence";
import type { PaperController } from "../../pdf/paper-controller";
import { createStore } from "../../platform/store";
import type { PathHost } from "../step-props";

export type Sentence = Pick<Evidence, "spans" | "line">;

interface WayBack {
  readonly label: string;
  readonly go: () => void;
}

export class EvidenceVisit {
  readonly wayBack = createStore<WayBack | undefined, WayBack | undefined>(undefined, (_, next) => next);
  #marked: PaperController | undefined;

  constructor(readonly host: PathHost) {}

  show(paper: PaperController, { spans, line }: Sentence): void {
    const { viewer, navigation, elements, state } = paper;
    this.#marked = paper;
    paper.actions.set({ evidence: spans });
    if (!elements.scroller.isConnected) {
      this.host.showPaper({ reading: paper.host.reading });
      this.wayBack.dispatch({ label: "Back to where you were", go: this.host.leavePaper });
    } else if (navigation.visibleLines().slice(0, -spans.length).includes(line)) return;
    else if (!this.wayBack.state) {
      const { view } = viewer;
      navigation.recordPosition();
      this.wayBack.dispatch({
        label: `Back to p. ${state.names?.labelOf(state.currentPage)}`,
        go: () => viewer.goTo(view),
      });
    }
    navigation.show({ line });
  }

  /** Returns false if the reader has not left their place. */
  goBack(): boolean {
    const way = this.wayBack.state;
    this.end();
    way?.go();
    return way !== undefined;
  }

  end(): void {
    this.#marked?.actions.set({ evidence: undefined });
    this.wayBack.dispatch(undefined);
  }
}
