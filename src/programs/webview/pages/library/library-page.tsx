// The Library page: its tabs, its filter and the chosen tab's content.
import type { JSX } from "preact";
import { sum } from "#base/numbers";
import { Icon } from "#simulator/views/icon.tsx";
import type { LibraryContent, LibraryTab } from "#programs/wire/library";
import { type ReadableStore, useStore } from "../../platform/store";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import type { Actions } from "./actions";
import { filterShelves, selectPapers } from "./filter";
import { OwnPapers } from "./own-papers";
import { Shelves } from "./shelves";
import type { State, View } from "./state";

const tabs: readonly (readonly [LibraryTab, string])[] = [
  ["papers", "Papers"],
  ["ideas", "Ideas"],
  ["simulations", "Simulations"],
  ["mine", "My papers"],
];

const countIn = (content: LibraryContent, tab: LibraryTab, view: View): number =>
  tab === "mine"
    ? selectPapers(content.mine, view).length
    : sum(filterShelves(content[tab], view.query).map(({ cards }) => cards.length));

export function LibraryPage({
  store,
  actions,
}: {
  readonly store: ReadableStore<State>;
  readonly actions: Actions;
}): JSX.Element {
  const { view, content, failure } = useStore(store);
  const query = view.query.trim();
  return (
    <div class="library" aria-busy={!content && failure === undefined}>
      <header>
        <h1>Library</h1>
        <nav aria-label="Library">
          {tabs.map(([tab, title]) => (
            <button key={tab} type="button" aria-current={tab === view.tab} onClick={() => actions.view({ tab })}>
              {title}
              {content && query !== "" && <span class="library-count"> {countIn(content, tab, view)}</span>}
            </button>
          ))}
        </nav>
        <label class="library-filter">
          <Icon name="search" />
          <input
            type="search"
            aria-label="Filter the library"
            placeholder={view.tab === "mine" ? "A title, an author, a year or a tag" : "A paper, an idea or a question"}
            value={view.query}
            onInput={({ currentTarget }) => actions.view({ query: currentTarget.value })}
            onKeyDown={({ key }) => {
              if (key === "Enter" && content && query !== "" && countIn(content, view.tab, view) === 0)
                actions.searchText();
            }}
          />
        </label>
      </header>
      <Alert kind="banner" text={failure} />
      {content &&
        (view.tab === "mine" ? (
          <OwnPapers papers={content.mine} view={view} actions={actions} />
        ) : (
          <Shelves key={view.tab} shelves={filterShelves(content[view.tab], query)} view={view} actions={actions} />
        ))}
      <p class="library-note" role="status">
        {content && query !== "" && (
          <>
            {countIn(content, view.tab, view) === 0 && "Nothing here matches. "}
            <Button variant="link" onClick={actions.searchText}>
              Search the text of guides, notes and PDFs for “{query}”
            </Button>
          </>
        )}
      </p>
    </div>
  );
}
