// My papers as a table, with its tags, its filters and the ways to add to it.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { formatCount } from "#base/text";
import { shortAuthors } from "#reading/model/citation";
import type { OwnPaper } from "#programs/wire/library";
import { Button, IconButton } from "../../ui/button";
import { Select } from "../../ui/select";
import type { Actions } from "./actions";
import { countTags, selectPapers } from "./filter";
import { noFilters, type View } from "./state";

interface Props {
  readonly papers: readonly OwnPaper[];
  readonly view: View;
  readonly actions: Actions;
}

const statuses = [
  { id: "any", title: "Read or unread" },
  { id: "new", title: "Unread" },
  { id: "started", title: "In progress" },
  { id: "done", title: "Read" },
] as const;

const orders = [
  { id: "recent", title: "Recent first" },
  { id: "title", title: "By title" },
  { id: "author", title: "By author" },
  { id: "year", title: "By year" },
  { id: "notes", title: "By notes" },
] as const;

const tagsShownMax = 12;

export function OwnPapers({ papers, view, actions }: Props): JSX.Element {
  const shown = selectPapers(papers, view);
  const isFiltered = shown.length < papers.length;
  const adding = (
    <>
      <Button onClick={() => actions.run("readPdf")}>Open a PDF…</Button>
      <Button onClick={() => actions.run("importPapers")}>Import…</Button>
    </>
  );
  if (papers.length === 0)
    return (
      <div class="card own-empty">
        <p>A PDF joins My papers when you annotate it. You can also import a folder of PDFs or a Zotero export.</p>
        <p class="flex-row">{adding}</p>
      </div>
    );
  return (
    <div class="own-papers">
      <div class="flex-row">
        <Select
          aria-label="Status"
          value={view.status}
          options={statuses}
          choose={(status) => actions.view({ status })}
        />
        <Select
          aria-label="Order"
          value={view.order}
          options={orders}
          choose={(order) => actions.view({ order, isReversed: false })}
        />
        <span class="library-note" role="status">
          {isFiltered && `${shown.length} of `}
          {formatCount(papers.length, "paper")}
        </span>
        {isFiltered && (
          <Button variant="link" onClick={() => actions.view(noFilters)}>
            Show all
          </Button>
        )}
        <span class="flex-row own-actions">
          <Button disabled={shown.length === 0} onClick={() => actions.copyBibtex(shown.map((each) => each.session))}>
            {isFiltered ? `Copy ${shown.length} as BibTeX` : "Copy as BibTeX"}
          </Button>
          {adding}
        </span>
      </div>
      <TagFilter papers={shown} view={view} actions={actions} />
      <PaperTable papers={shown} view={view} actions={actions} />
    </div>
  );
}

/** Offers the commonest tags among the papers that are shown, so that each further tag narrows the list. */
function TagFilter({ papers, view, actions }: Props): JSX.Element | null {
  const counts = countTags(papers);
  const tags = [...new Set([...view.tags, ...[...counts.keys()].slice(0, tagsShownMax)])];
  if (tags.length === 0) return null;
  return (
    <div class="flex-row" role="group" aria-label="Filter by tag">
      {tags.map((tag) => {
        const isOn = view.tags.includes(tag);
        const toggled = isOn ? view.tags.filter((each) => each !== tag) : [...view.tags, tag];
        return (
          <Button key={tag} class="own-tag" aria-pressed={isOn} onClick={() => actions.view({ tags: toggled })}>
            {tag} {counts.get(tag) ?? 0}
          </Button>
        );
      })}
    </div>
  );
}

/** The editor builds a row's context menu from this, and passes it to the chosen command. */
const menuContext = ({ session, status }: OwnPaper): string =>
  JSON.stringify({ session, idsrgStatus: status, preventDefaultContextMenuItems: true });

function PaperTable({ papers, view, actions }: Props): JSX.Element {
  const heading = (order: View["order"], title: string): JSX.Element => {
    const isChosen = view.order === order;
    const isDescending = view.isReversed !== (order === "year" || order === "notes");
    const direction = isDescending ? "descending" : "ascending";
    return (
      <th scope="col" class={`own-${order}`} aria-sort={isChosen ? direction : undefined}>
        <button type="button" onClick={() => actions.view({ order, isReversed: isChosen && !view.isReversed })}>
          {title}
          {isChosen && <span aria-hidden="true">{isDescending ? " ↓" : " ↑"}</span>}
        </button>
      </th>
    );
  };
  return (
    <table>
      <thead>
        <tr>
          {heading("title", "Title")}
          {heading("author", "Authors")}
          {heading("year", "Year")}
          <th scope="col" class="own-tags">
            Tags
          </th>
          {heading("notes", "Notes")}
          <th scope="col" class="own-status">
            Status
          </th>
        </tr>
      </thead>
      <tbody>
        {papers.map((paper) => (
          <tr key={paper.session} data-vscode-context={menuContext(paper)}>
            <th scope="row" class="own-title">
              <button type="button" onClick={() => actions.open({ kind: "paper", session: paper.session })}>
                {paper.title}
              </button>
            </th>
            <td class="own-author" title={[paper.authors.join(", "), paper.venue].filter(Boolean).join("\n")}>
              {shortAuthors(paper.authors)}
            </td>
            <td class="own-year">{paper.year}</td>
            <Tags paper={paper} actions={actions} />
            <td class="own-notes">{paper.noteCount || ""}</td>
            <td class="own-status">{statuses.find(({ id }) => id === paper.status)?.title}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Enter or a click elsewhere saves, and Escape cancels. If the save fails, the field keeps its text. */
function Tags({ paper, actions }: { readonly paper: OwnPaper; readonly actions: Actions }): JSX.Element {
  const saved = paper.tags.join(", ");
  const [draft, setDraft] = useState<string>();
  const cell = useRef<HTMLTableCellElement>(null);
  /** Set when a key ends the edit. The focus then returns to the button, and losing it saves nothing. */
  const endedByKey = useRef(false);
  const isEditing = draft !== undefined;
  useLayoutEffect(() => {
    if (isEditing || endedByKey.current) cell.current?.querySelector<HTMLElement>("input, button")?.focus();
    endedByKey.current = false;
  }, [isEditing]);
  const save = async (text: string): Promise<void> => {
    if (text === saved || (await actions.setTags(paper.session, text.split(",")))) setDraft(undefined);
    else endedByKey.current = false;
  };
  return (
    <td ref={cell} class="own-tags">
      {isEditing ? (
        <input
          type="text"
          aria-label={`Tags of ${paper.title}, separated by commas`}
          placeholder="consensus, to read"
          value={draft}
          onInput={({ currentTarget }) => setDraft(currentTarget.value)}
          onBlur={({ currentTarget }) => void (endedByKey.current || save(currentTarget.value))}
          onKeyDown={({ key, currentTarget }) => {
            if (key !== "Enter" && key !== "Escape") return;
            endedByKey.current = true;
            void save(key === "Enter" ? currentTarget.value : saved);
          }}
        />
      ) : (
        <div>
          {saved}
          <IconButton icon="pencil" name={`Edit the tags of ${paper.title}`} press={() => setDraft(saved)} />
        </div>
      )}
    </td>
  );
}
