// What a simulation must satisfy in a pane of any size. The functions run in the page, so they import nothing.

/** Lists clipped and covered controls, clipped words and scrollbars, and a picture with less than half of the pane. */
export async function paneFaults(): Promise<readonly string[]> {
  await document.fonts.ready;
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  const faults: string[] = [];
  const all = (selector: string): readonly HTMLElement[] =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter(
      (one) => one.checkVisibility({ visibilityProperty: true }) && !one.closest(".visually-hidden"),
    );
  const report = (one: Element, fault: string): void =>
    void faults.push(`“${one.ariaLabel ?? one.textContent.slice(0, 40)}” (${one.className}) ${fault}`);

  // A table of results may be longer than any pane, and so may a lesson's paragraphs, whose buttons stay in view.
  const mayScroll = "svg *, textarea, .study-lead, .study-lead *, .outcome.is-guided > [aria-live]";
  for (const one of all(`html, body, #page, #page :not(${mayScroll})`)) {
    const scrolls = one === document.documentElement || /auto|scroll/.test(getComputedStyle(one).overflow);
    if (scrolls && (one.scrollHeight > one.clientHeight || one.scrollWidth > one.clientWidth))
      report(one, `scrolls by ${one.scrollWidth - one.clientWidth}×${one.scrollHeight - one.clientHeight}`);
  }

  // The transparent handles over a picture overlap by design, and a slider lies under its marks.
  const controls = ":is(button, select, input):not(.hit, .message, .chart-targets *, .chart-slider *, .study-lead *)";
  for (const one of all(`#page ${controls}`)) {
    const { left, right, top, bottom, width, height } = one.getBoundingClientRect();
    const own = one.closest("label, .timeline") ?? one;
    const edges = [
      [left + 2, top + height / 2],
      [right - 2, top + height / 2],
      [left + width / 2, top + 2],
      [left + width / 2, bottom - 2],
    ] as const;
    const cover = edges.map(([x, y]) => document.elementFromPoint(x, y)).find((hit) => !own.contains(hit));
    if (cover !== undefined) report(one, `is clipped, or covered by ${cover?.outerHTML.slice(0, 60)}`);
    if (one.matches("button") && (one.scrollWidth > one.clientWidth + 1 || one.scrollHeight > one.clientHeight + 2))
      report(one, "is too small for its label");
  }

  const picture = all(".pictures")[0]!.getBoundingClientRect();
  const cardTop = Math.min(...all(".words, .words > *").map((one) => one.getBoundingClientRect().top));
  if (cardTop < picture.bottom - 4) faults.push(`The card covers ${Math.round(picture.bottom - cardTop)} px`);
  const { height } = all(".stage-pane, .study-headline + .study-picture")[0]?.getBoundingClientRect() ?? picture;
  if (height < innerHeight / 2) faults.push(`The picture is only ${Math.round(height)} px high`);
  if (innerWidth >= 500) for (const one of all(".is-brief")) report(one, "leaves out some of its words");
  return faults;
}

/** Lists the controls and narration that are drawn smaller than 13 px, and the labels smaller than 12 px. */
export function smallText(root: Element = document.body): readonly string[] {
  const bands = ".lab-header, .request-row, .words, .controls, .stage-heading, .stage-caption, .study-headline";
  const controls = "button, label, select, summary, a, .verbs, .handle-grip";
  const labels = "svg, small, kbd, .run-ending, .caption-label, .reason-why";
  return [...root.querySelectorAll("*")].flatMap((one) => {
    const hasText = [...one.childNodes].some((child) => child instanceof Text && child.data.trim() !== "");
    if (!(hasText || one.matches("select")) || one.closest(".visually-hidden")) return [];
    if (!one.checkVisibility({ visibilityProperty: true })) return [];
    const { a = 1, b = 0 } = (one instanceof SVGGraphicsElement && one.getScreenCTM()) || {};
    const size = Number.parseFloat(getComputedStyle(one).fontSize) * Math.hypot(a, b);
    const least = one.closest(`${bands}, ${controls}`) && !one.closest(labels) ? 13 : 12;
    // A picture is laid out in whole pixels, so its scale may fall just short of 1.
    return size < least - 0.05
      ? `“${one.textContent.slice(0, 40)}” (${one.closest("[class]")?.classList}) is ${size.toFixed(1)} px`
      : [];
  });
}
