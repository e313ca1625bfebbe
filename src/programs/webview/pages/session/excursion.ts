// An excursion is a visit to a simulation's passage. It does not count as reading, and one click returns from it.
// It lasts until the reader turns to other text, so that the next one returns to that text instead.
// The page's state records it, and `GuideView` scrolls back when it ends.
import type { ReadingPosition } from "#programs/wire/reader";
import { isReadingRun } from "../../guide/entries";
import { isScreenAwayFrom, positionOfNextBlock } from "../../guide/reading-position";
import { type Store, watch } from "../../platform/store";
import { announceFailure } from "../../ui/status";
import type { Actions } from "./actions";
import { focusText } from "./focus-text";
import type { GuideView } from "./guide-view";
import type { ScreenEvent } from "./screens";
import type { Excursion, PageEvent, State } from "./state";

interface Visit extends Pick<Excursion, "anchor" | "origin"> {
  /** Leads to the screen that holds the passage. */
  readonly arrival: ScreenEvent;
  readonly openRun: () => void;
  /** Scrolls to the passage, and returns whether that is in the guide. */
  readonly scroll: () => boolean;
}

export class Excursions {
  readonly #store: Store<State, PageEvent>;
  readonly #actions: Actions;
  readonly #guide: GuideView;
  /** The position of the visited passage. After a reload, the page's restored position stands in for it. */
  #passage: ReadingPosition | undefined;

  constructor(store: Store<State, PageEvent>, actions: Actions, guide: GuideView) {
    this.#store = store;
    this.#actions = actions;
    this.#guide = guide;
    this.#passage = store.state.place;
    watch(
      store,
      ({ place }) => place,
      () =>
        store.state.excursion &&
        isScreenAwayFrom((this.#passage ??= positionOfNextBlock())) &&
        !isReadingRun() &&
        this.readOn(),
    );
    const report = (origin: string | undefined): void => announceFailure(actions.editor?.("originChanged", { origin }));
    watch(store, ({ excursion }) => excursion?.origin, report);
    // An excursion outlasts a reload of the window, but the host's record of it does not.
    if (store.state.excursion?.origin !== undefined) report(store.state.excursion.origin);
  }

  start({ openRun, scroll, ...visit }: Visit): void {
    this.#guide.savePosition();
    const { pane } = this.#actions;
    const runs = { run: pane.run, closed: pane.state.closed };
    // The run comes first, because making room for it can reflow the text.
    openRun();
    pane.leaveFocus();
    this.#store.dispatch({ kind: "excursionBegan", ...visit, runs });
    const isInGuide = scroll();
    this.#passage = positionOfNextBlock();
    if (isInGuide) this.#guide.hold(this.#passage);
    else focusText();
  }

  /** Whether an excursion is under way that left this position. */
  beganAt({ block, offset }: Excursion["place"]): boolean {
    const place = this.#store.state.excursion?.place;
    return place?.block === block && place.offset === offset;
  }

  /** Returns to the place, the screen and the run that the reader left in this session. */
  readonly restore = (): void => {
    const { excursion } = this.#store.state;
    if (!excursion) return;
    this.#actions.pane.store.dispatch({ kind: "returned", run: excursion.run, closed: excursion.closed });
    this.#store.dispatch({ kind: "wentBack" });
  };

  /** Like `restore`, and focuses the text. */
  end(): void {
    if (!this.#store.state.excursion) return;
    this.restore();
    focusText();
  }

  /** Ends the excursion, and returns to the session from which it began. */
  readonly goBack = (): void => {
    const session = this.#store.state.excursion?.origin;
    this.end();
    if (session !== undefined) announceFailure(this.#actions.editor?.("goBackTo", { session }));
  };

  /** Ends the excursion in place, unless that would choose a paper for the reader by counting its article as read. */
  readOn(): void {
    const { excursion } = this.#store.state;
    if (!excursion || !this.#guide.isChosen(excursion.anchor)) return;
    // The visited entry folds, which must not move the text.
    const position = positionOfNextBlock();
    this.#store.dispatch({ kind: "readOn" });
    this.#guide.hold(position);
  }
}
