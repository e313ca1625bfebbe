// Back and Forward history for navigation between panels. Each page keeps its own internal history.

export class PanelHistory<Panel extends object> {
  /** The panel that the user was most recently in. */
  #currentPanel: Panel | undefined;
  /** For each panel, the stack of panels that the user navigated to it from, most recent last. */
  readonly #backStacks = new Map<Panel, Panel[]>();
  /** For each panel reached with Back, the panel that Forward returns to. */
  readonly #forwardTargets = new Map<Panel, Panel>();

  get current(): Panel | undefined {
    return this.#currentPanel;
  }

  /** Records user activity in a panel, without adding a history entry. */
  recordActivity(panel: Panel): void {
    this.#currentPanel = panel;
  }

  /** Records navigation to a panel. Returns false if the user was already there or no panel was current. */
  recordNavigation(panel: Panel): boolean {
    const from = this.#currentPanel;
    this.#currentPanel = panel;
    if (from === undefined || from === panel) return false;
    this.#forwardTargets.delete(from);
    this.#backStacks.set(panel, [...(this.#backStacks.get(panel) ?? []), from]);
    return true;
  }

  /** Goes back to the panel that the user came from. Returns undefined if no such panel is still open. */
  back(panel: Panel): Panel | undefined {
    const to = this.#backStacks.get(panel)?.pop();
    if (to === undefined) return undefined;
    this.#forwardTargets.set(to, panel);
    this.#currentPanel = to;
    return to;
  }

  /** Goes forward to the panel in which the user pressed Back to reach this one. */
  forward(panel: Panel): Panel | undefined {
    const to = this.#forwardTargets.get(panel);
    if (to === undefined) return undefined;
    this.#forwardTargets.delete(panel);
    this.recordNavigation(to);
    return to;
  }

  closed(panel: Panel): void {
    if (this.#currentPanel === panel) this.#currentPanel = undefined;
    this.#backStacks.delete(panel);
    this.#forwardTargets.delete(panel);
    for (const [to, from] of this.#backStacks)
      this.#backStacks.set(
        to,
        from.filter((each) => each !== panel),
      );
    for (const [to, from] of this.#forwardTargets) if (from === panel) this.#forwardTargets.delete(to);
  }
}
