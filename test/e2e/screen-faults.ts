// What a session's page must satisfy on a laptop. The function runs in the page, so it imports nothing.

/** Lists the ways in which the page fails to show a page of the reading, a whole note and one simulation together. */
export function screenFaults(noteText: string): readonly string[] {
  const faults: string[] = [];
  const all = (selector: string): readonly HTMLElement[] =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter(
      (one) => one.checkVisibility({ visibilityProperty: true }) && !one.closest(".visually-hidden"),
    );
  const report = (one: Element, fault: string): void =>
    void faults.push(`“${one.ariaLabel ?? one.textContent.slice(0, 40)}” (${one.className}) ${fault}`);
  const isInFullView = (one: Element): boolean => {
    const { left, right, top, bottom, width, height } = one.getBoundingClientRect();
    const edges = [
      [left + 2, top + height / 2],
      [right - 2, top + height / 2],
      [left + width / 2, top + 2],
      [left + width / 2, bottom - 2],
    ] as const;
    return edges.every(([x, y]) => one.contains(document.elementFromPoint(x, y)));
  };
  const overflows = (one: Element): boolean => one.scrollHeight > one.clientHeight || one.scrollWidth > one.clientWidth;

  const lines = all(".textLayer span:not(.markedContent)").filter(isInFullView);
  if (lines.length < 5) faults.push(`Only ${lines.length} lines of the reading are in view`);

  const notes = all(".note-body").filter((one) => one.textContent.includes(noteText));
  if (notes.length !== 1) faults.push(`The note appears ${notes.length} times`);
  for (const note of notes) if (!isInFullView(note) || overflows(note)) report(note, "is not whole");

  const simulations = all(".simulation-beside, .beside-picture, .guide-stage");
  if (simulations.length !== 1) faults.push(`${simulations.length} simulations are in view`);

  // The transparent handles over a picture overlap by design.
  const buttons = "button:not(.hit, .message, .chart-targets *, .chart-slider *, .timeline *)";
  for (const one of all(`:is(.pane, .path-bar, .paper-bar) ${buttons}`))
    if (!isInFullView(one)) report(one, "is clipped or covered");

  // The window takes the root's `overflow` or, if that is visible, the body's.
  const { documentElement: root, body } = document;
  const windowStyle = getComputedStyle(getComputedStyle(root).overflow === "visible" ? body : root);
  const canScroll = (one: Element): boolean =>
    one === root
      ? /visible|auto|scroll/.test(windowStyle.overflow)
      : /auto|scroll/.test(getComputedStyle(one).overflow);
  const scrollers = all("html, body :not(svg *, .textLayer *)").filter((one) => canScroll(one) && overflows(one));
  for (const one of scrollers) {
    if (one.scrollWidth > one.clientWidth) report(one, "scrolls sideways");
    if (scrollers.some((outer) => outer !== one && outer.contains(one))) report(one, "scrolls inside another scroller");
  }
  return faults;
}
