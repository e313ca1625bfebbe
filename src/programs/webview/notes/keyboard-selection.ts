// Keyboard selection for pages without a caret. Shift+arrow selects the first word of the current paragraph. After
// that, arrows move by word or line, Shift+arrow extends the selection, and Escape clears it.

const controlSelector = "textarea, input, select, button, summary, [role=toolbar], .player, .lab-stage, .study";

/** `currentBlock` returns the block in which a selection starts. */
export function enableKeyboardSelection(currentBlock: () => Element | undefined): void {
  let selecting = false;
  document.addEventListener("keydown", (event) => {
    const selection = getSelection();
    const { key, shiftKey, ctrlKey, metaKey, altKey, target } = event;
    if (
      !selection ||
      ctrlKey ||
      metaKey ||
      altKey ||
      event.defaultPrevented ||
      (target instanceof Element && target.closest(controlSelector))
    )
      return;
    selecting &&= !selection.isCollapsed;
    const movement = movements[key];
    if (movement !== undefined && !selecting && shiftKey && selection.isCollapsed)
      selecting = startSelection(selection, currentBlock());
    else if (movement !== undefined && selecting) moveSelection(selection, movement, shiftKey);
    else if (key === "Escape" && selecting) selection.removeAllRanges();
    else return;
    event.preventDefault();
    const end = selection.focusNode?.parentElement;
    end?.scrollIntoView({ block: "nearest", behavior: "instant" });
  });
}

interface Movement {
  readonly direction: "forward" | "backward";
  readonly by: "word" | "line";
}

const movements: Readonly<Record<string, Movement | undefined>> = {
  ArrowRight: { direction: "forward", by: "word" },
  ArrowLeft: { direction: "backward", by: "word" },
  ArrowDown: { direction: "forward", by: "line" },
  ArrowUp: { direction: "backward", by: "line" },
};

function startSelection(selection: Selection, block: Element | undefined): boolean {
  if (!block) return false;
  selection.collapse(block, 0);
  selection.modify("extend", "forward", "word");
  return !selection.isCollapsed;
}

function moveSelection(selection: Selection, { direction, by }: Movement, extend: boolean): void {
  if (extend) return selection.modify("extend", direction, by);
  if (direction === "forward") selection.collapseToEnd();
  else selection.collapseToStart();
  selection.modify("move", direction, by);
  // Moving forward stops at the end of a word, so go back to its start.
  if (direction === "forward" && by === "word") selection.modify("move", "backward", "word");
  selection.modify("extend", "forward", "word");
}
