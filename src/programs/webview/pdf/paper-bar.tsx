// The row of tools above a paper, which Find takes over while it is open.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { IconButton } from "../ui/button";
import { Menu } from "../ui/menu";
import { announce, announceFailure, copyText } from "../ui/status";
import { pageTalk } from "../ui/talk-item";
import { TextTools } from "../ui/text-tools";
import type { PaperController } from "./paper-controller";
import { ruleItems } from "./rules/rule-items";
import { viewMenu } from "./view-menu";

interface BarProps {
  readonly paper: PaperController;
  /** Undefined for a paper that always has its reading plan. */
  readonly plan: { readonly isShown: boolean; readonly toggle: () => void } | undefined;
  /** Set if the start of the bar has the button for the list of notes, which is otherwise in the menu. */
  readonly hasListButton: boolean;
  /** The start of the bar. */
  readonly children: ComponentChildren;
}

export function PaperBar({ paper, children, plan, hasListButton }: BarProps): JSX.Element {
  const { state, actions, navigation } = paper;
  const { currentPage, pages, names, history } = state;
  const original = state.savedArticle?.link;
  const [opened, open] = useState<"page" | "rules">();
  const bar = useRef<HTMLDivElement>(null);
  const hasGuide = plan?.isShown ?? true;
  useLayoutEffect(() => paper.viewer.setHasGuide(hasGuide), [hasGuide]);
  const close = (): void => {
    open(undefined);
    actions.focus();
  };
  const goBack = (): void => {
    actions.focus();
    navigation.retrace("back");
  };
  const rules = ruleItems(paper).map((item) => ({
    ...item,
    choose: () => {
      close();
      item.choose();
    },
  }));
  const canGoBack = history.back.length > 0;
  const places = [
    rules.length > 0 && { title: "Rules…", choose: () => open("rules") },
    !hasListButton && { group: "notes", title: "My notes", choose: () => actions.set({ listed: {} }) },
  ].filter((each) => typeof each === "object");
  const more = bar.current?.querySelector(".more-tools");
  const pageName = names?.labelOf(currentPage) ?? currentPage;
  return (
    <div class={state.find ? "paper-bar finding" : "paper-bar"} role="group" aria-label="Paper" ref={bar}>
      {children}
      {canGoBack && <IconButton icon="back" name="Go back" press={goBack} />}
      {opened === "page" ? (
        <PageField {...{ paper, close }} dismiss={() => open(undefined)} />
      ) : (
        pages > 0 &&
        !state.savedArticle && (
          <button type="button" class="page-field" title="Go to page…" onClick={() => open("page")}>
            {`p. ${pageName}`}
          </button>
        )
      )}
      {original !== undefined && (
        <IconButton icon="globe" name="Open the original" press={() => actions.openLink(original)} />
      )}
      <TextTools
        find={() => paper.find.open()}
        size={viewMenu(paper)}
        writeNote={() => paper.notes.composeAtLine(navigation.visibleLines()[0])}
        more={[...places, ...menuItems(paper, plan)]}
      />
      {opened === "rules" && more && <Menu label="Rules" opener={more} items={rules} close={close} />}
      {state.find && <FindBar paper={paper} />}
      <p class="print-advice">
        The paper cannot be printed from here. Print its PDF file instead
        {state.notes.length > 0 && ", or choose ⋯ → Export PDF with notes… and print that copy"}.
      </p>
    </div>
  );
}

function menuItems({ state, actions, host: { editor, reading } }: PaperController, plan: BarProps["plan"]) {
  const { content, mentioned, showsMentions, importable, details, citation } = state;
  const item = (group: string, title: string, choose: () => void, small?: string) => ({ group, title, choose, small });
  const link = state.savedArticle && (state.link ?? state.savedArticle.link);
  const embedded = importable.length === 1 ? "one annotation" : `${importable.length} annotations`;
  return [
    content && item("notes", "Write a note on an area", () => actions.set({ isSelectingArea: true })),
    content &&
      item("notes", "Highlight by keyboard", actions.focus, "Select with Shift and the arrows, then press Enter."),
    importable.length > 0 &&
      item("notes", "Import as notes", actions.importAnnotations, `This PDF contains ${embedded}.`),
    content && state.notes.length > 0 && item("notes", "Export PDF with notes…", actions.exportPdf),
    // A session's paper has this on the session's Notes screen.
    editor &&
      details &&
      item(
        "notes",
        "Export notes…",
        () => announceFailure(editor("run", { command: "exportSession" })),
        "As HTML, or open their Markdown file",
      ),
    editor && item("notes", "Lead the meeting", () => pageTalk.state?.open(), "Prepare a talk on this paper"),
    plan && item("view", `${plan.isShown ? "Hide" : "Show"} the reading plan`, plan.toggle),
    mentioned.length > 0 &&
      item("view", `${showsMentions ? "Hide" : "Mark"} what the guide cites`, () =>
        actions.set({ showsMentions: !showsMentions }),
      ),
    item("cite", "Copy citation", () => copyText(citation)),
    editor && item("cite", "Copy as BibTeX", () => announceFailure(editor("run", { command: "copyBibtex", reading }))),
    content &&
      details &&
      item(
        "file",
        "Edit title and authors…",
        () => actions.set({ isEditingDetails: true }),
        details.isGuess ? "Guessed from the PDF" : undefined,
      ),
    editor &&
      typeof link === "string" &&
      item(
        "file",
        "Get the article again",
        () => announceFailure(editor("downloadAgain", { reading, link })),
        `From ${URL.parse(link)?.host}. Your notes are kept.`,
      ),
    item("file", `Choose another ${state.savedArticle ? "file" : "PDF"}…`, actions.chooseFile),
  ].filter((each) => typeof each === "object");
}

interface PageFieldProps extends Pick<BarProps, "paper"> {
  /** Removes the field and focuses the pages. */
  readonly close: () => void;
  /** Removes the field after the focus has left it. */
  readonly dismiss: () => void;
}

/** Goes to the page whose printed number is entered. */
function PageField({ paper: { state, navigation }, close, dismiss }: PageFieldProps): JSX.Element {
  const { currentPage, pages, names } = state;
  const nameOf = (page: number): string => names?.labelOf(page) ?? String(page);
  const name = nameOf(currentPage);
  const [typed, setTyped] = useState(name);
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);
  const goTo = (wanted: string): void => {
    const page = (names ? names.pageOf(wanted) : Number(wanted)) ?? 0;
    if (Number.isInteger(page) && page >= 1 && page <= pages) navigation.goToPage(page);
    else announce(`There is no page ${wanted}. This PDF runs from page ${nameOf(1)} to page ${nameOf(pages)}.`);
  };
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    if (key === "Enter" && typed.trim() !== "") goTo(typed.trim());
    if (key === "Enter" || key === "Escape") close();
  };
  return (
    <label class="page-field">
      Page
      <input
        ref={field}
        type="text"
        aria-label="Page"
        value={typed}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        onBlur={dismiss}
        onKeyDown={onKeyDown}
      />
      {name === String(currentPage) ? `of ${pages}` : `(${currentPage} of ${pages})`}
    </label>
  );
}

const shortQueryDelayMs = 300;

function FindBar({ paper: { state, actions, find } }: Pick<BarProps, "paper">): JSX.Element {
  const { search, textProblem, content } = state;
  const field = useRef<HTMLInputElement>(null);
  const [query, setQuery] = useState("");
  const close = actions.closeFind;
  useLayoutEffect(() => {
    if (state.find?.query && field.current) setQuery((field.current.value = state.find.query));
    field.current?.focus();
    field.current?.select();
  }, [state.find]);
  useLayoutEffect(() => {
    // One or two letters match nearly everywhere, and are usually the start of a word.
    const timer = setTimeout(() => find.search(query), query.length < 3 ? shortQueryDelayMs : 0);
    return () => clearTimeout(timer);
  }, [query, content, state.find?.query && state.find]);
  const count = search?.matches.length;
  const where = find.current?.note === undefined ? "" : ", in a note";
  const status = !search ? "Searching…" : count ? `${search.current + 1} of ${count}${where}` : "No results";
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Enter") find.step(event.shiftKey ? -1 : 1);
    else if (event.key === "Escape") close();
    else return;
    event.preventDefault();
  };
  return (
    <div class="find-bar" role="search" aria-label="Find in paper" onKeyDown={onKeyDown}>
      <input
        ref={field}
        type="search"
        aria-label="Search text"
        placeholder="Find"
        onInput={({ currentTarget }) => setQuery(currentTarget.value)}
      />
      <span class="found" role="status">
        {textProblem ?? (query.trim() && status)}
      </span>
      <IconButton icon="up" name="Previous" press={() => find.step(-1)} />
      <IconButton icon="down" name="Next" press={() => find.step(1)} />
      <IconButton icon="close" name="Close" press={close} />
    </div>
  );
}
