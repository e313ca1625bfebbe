// The menu of a paper's size, layout and colours, and of whose notes it shows.
import { isInRange } from "#reading/papers/plans/plan-anchors";
import type { MenuItem } from "../ui/menu";
import type { SizeMenu } from "../ui/text-tools";
import { whoseNotesItems } from "./notes/whose-notes";
import type { OpenPaper } from "./paper-actions";

export const viewMenuLabel = "Size and layout";
const groupTitles = { size: "Size", layout: "Layout", colours: "Colours", notes: "Notes on the page" };

export function viewMenu(paper: OpenPaper): SizeMenu {
  const { state, viewer, actions } = paper;
  const layout = (title: string, isOn: boolean): MenuItem => ({
    group: "layout",
    title,
    isCurrent: isOn === viewer.map.isStream,
    choose: () => chooseStream(paper, isOn),
  });
  const { isDark } = state;
  const { stacks } = viewer.map;
  const items: readonly MenuItem[] = [
    { group: "size", title: "Zoom in", isRepeatable: true, choose: () => viewer.zoom("in") },
    { group: "size", title: "Zoom out", isRepeatable: true, choose: () => viewer.zoom("out") },
    { group: "size", title: "Fit width", choose: () => viewer.zoom("page-width") },
    ...(stacks && !stacks.geometry.isArticle ? [layout("One column", true), layout("Whole pages", false)] : []),
    {
      group: "colours",
      title: isDark ? "Light pages" : "Dark pages",
      choose: () => actions.set({ isDark: !isDark }),
    },
    ...whoseNotesItems(paper),
  ];
  return { label: viewMenuLabel, items, groupTitles };
}

/** A position that was reached with both columns in view does not say which of them holds the current section. */
function chooseStream({ viewer, navigation, actions, state: { extent } }: OpenPaper, isOn: boolean): void {
  const firstLineOfSection = (): number | undefined =>
    navigation.visibleLines().find((line) => extent && isInRange(line, extent));
  // A reader who can see the paper's first line may still be in its abstract.
  const line = navigation.visibleLines().includes(0) ? undefined : firstLineOfSection();
  viewer.chooseStream(isOn);
  if (line !== undefined && firstLineOfSection() === undefined) navigation.scrollToLine(line);
  // Page Down should turn the page.
  actions.focus();
}
