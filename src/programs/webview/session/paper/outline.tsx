// The paper's contents, which drop down over its pages: sections, a first look, ideas, figures and references.
import type { JSX, TargetedKeyboardEvent } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { firstLook } from "#reading/papers/plans/first-look";
import { type OutlineRow, outlineRows } from "#reading/papers/plans/outline-rows";
import type { ReadStep } from "#reading/path/path";
import type { OutlineNode } from "../../pdf/bookmarks";
import { IdeaList } from "../ideas/idea-list";
import { CommentaryButton, type OfferProps, offersCommentary } from "./commentary-offer";
import { FirstLook } from "./first-look";
import { useOtherPaper } from "./other-paper";
import { CitedPapers, FigureList } from "./outline-lists";
import { SectionLabel } from "./section-label";
import type { FollowedPlan } from "./use-followed-plan";
import { citedQuote, type Note } from "#reading/model/note";
import type { PassageFinder } from "#reading/papers/quotations/passages";

interface Props extends OfferProps {
  readonly plan: FollowedPlan;
  /** Whether to leave out the plan's advice and ticks. */
  readonly isPlain: boolean;
  /** Called when the reader has gone somewhere. */
  readonly used: () => void;
}

const tabs = ["Sections", "About", "Ideas", "Figures", "Cited"] as const;

export function Outline(props: Props): JSX.Element {
  const { paper, reading, used } = props;
  const { content } = paper.state;
  const [chosen, setTab] = useState<(typeof tabs)[number]>("Sections");
  const { figures = [], references = [] } = content ? firstLook(content.passages.paper) : {};
  const found = paper.state.assumed?.found ?? [];
  const sizes = {
    Sections: 1,
    About: reading.hasWrittenPlan ? 0 : 1,
    Ideas: found.length,
    Figures: figures.length,
    Cited: references.length,
  };
  const offered = tabs.filter((name) => sizes[name] > 0);
  const tab = offered.includes(chosen) ? chosen : "Sections";
  const toRead = reading.steps.filter(({ depth }) => depth !== "skip");
  const done = toRead.filter(({ id }) => props.progress.done.includes(id));
  const root = useRef<HTMLElement>(null);
  useLayoutEffect(() => root.current?.querySelector<HTMLElement>("[aria-selected=true]")?.focus(), []);
  return (
    <nav ref={root} class="read-outline" aria-label="Contents">
      <div
        role="tablist"
        aria-label="Lists"
        onKeyDown={(event) => moveFocus(event, "ArrowLeft", "ArrowRight")?.click()}
      >
        {offered.map((name) => (
          <button
            key={name}
            type="button"
            role="tab"
            aria-selected={name === tab}
            tabIndex={name === tab ? 0 : -1}
            onClick={() => setTab(name)}
          >
            {name}
          </button>
        ))}
      </div>
      <div
        key={tab}
        role="tabpanel"
        aria-label={tab}
        onKeyDown={(event) => event.target instanceof HTMLInputElement || moveFocus(event, "ArrowUp", "ArrowDown")}
      >
        {tab === "Sections" && <Sections {...props} />}
        {tab === "About" && offersCommentary(props) && !props.own.commentary && <CommentaryButton {...props} />}
        {tab === "About" && <FirstLook {...props} />}
        {tab === "Ideas" && <IdeaList {...{ paper, found, used }} />}
        {tab === "Figures" && content && <FigureList {...{ paper, figures, used }} pdf={content.pdf} />}
        {tab === "Cited" && <CitedPapers {...{ paper, references }} />}
      </div>
      {tab === "Sections" && !props.isPlain && toRead.length > 1 && (
        <p class="read-progress">{`${done.length} of ${toRead.length} sections read`}</p>
      )}
    </nav>
  );
}

/** The rows of a list share one tab stop, and the arrow keys move between them. Returns the row that got the focus. */
function moveFocus(event: TargetedKeyboardEvent<HTMLElement>, previous: string, next: string): HTMLElement | undefined {
  const rows = [...event.currentTarget.querySelectorAll<HTMLElement>("button, summary")].filter((row) =>
    row.checkVisibility(),
  );
  const at = rows.findIndex((row) => row === event.target);
  const row = rows[{ [previous]: at - 1, [next]: at + 1, Home: 0, End: rows.length - 1 }[event.key] ?? -1];
  if (row) event.preventDefault();
  row?.focus();
  return row;
}

function Sections(props: Props): JSX.Element {
  const { paper, reading, progress, isPlain, used } = props;
  const { ranges, shown, show } = props.plan;
  // The guide's sections would be mixed with those of the wrong paper.
  const isOther = useOtherPaper(props) !== undefined;
  const { state, navigation, actions } = paper;
  const { content, bookmarks } = state;
  const rows = useMemo(
    () => outlineRows(isOther ? [] : reading.steps, (!isOther && ranges) || [], content?.passages.paper.lines ?? []),
    [ranges, reading.steps.length, isOther],
  );
  const current = rows.find(({ step, startsStep }) => startsStep && step?.id === shown.id);
  const rowsOfNotes = useMemo(
    () => state.notes.map((note) => content && rowOfNote(note, rows, content.passages)),
    [rows, state.notes],
  );
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(
    () => void list.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" }),
    [current],
  );
  const open = (row: OutlineRow<ReadStep>): void => {
    const inside = rows[rows.indexOf(row) + 1];
    const step = row.step ?? (inside && inside.level > row.level ? inside.step : undefined);
    if (step?.id !== shown.id) paper.notes.saveOpenNotes();
    if (step) show(step);
    if (row.start !== undefined) {
      navigation.recordPosition();
      navigation.scrollToLine(row.start);
    }
    actions.focus();
    used();
  };
  const depthOf = ({ step }: OutlineRow<ReadStep>): ReadStep["depth"] | undefined =>
    isPlain ? undefined : step?.depth;
  const follow = (target: OutlineNode["target"]): void => {
    navigation.follow(target);
    used();
  };
  return (
    <>
      <ol ref={list}>
        {rows.map((row) => (
          <li>
            <button
              type="button"
              class={`read-row to-${depthOf(row) ?? "read"}`}
              style={{ "--level": Math.min(row.level, 3) }}
              aria-current={row === current ? "step" : undefined}
              tabIndex={row === (current ?? rows[0]) ? 0 : -1}
              onClick={() => open(row)}
            >
              <SectionLabel
                {...row}
                depth={row.startsStep ? depthOf(row) : undefined}
                noteCount={rowsOfNotes.filter((each) => each === row).length}
                isDone={!isPlain && progress.done.includes(row.step?.id ?? "")}
              />
            </button>
          </li>
        ))}
      </ol>
      {bookmarks.length > 0 && (
        <details open={rows.length === 0}>
          <summary>The PDF’s bookmarks</summary>
          <Bookmarks nodes={bookmarks} follow={follow} />
        </details>
      )}
      {content && rows.length + bookmarks.length === 0 && <p class="path-meta">No headings were found in this PDF.</p>}
    </>
  );
}

/** Returns undefined for a bare highlight, and for a note whose passage this copy lacks. */
function rowOfNote(
  { body, citation }: Note,
  rows: readonly OutlineRow<ReadStep>[],
  passages: PassageFinder,
): OutlineRow<ReadStep> | undefined {
  const span = body !== "" && citation?.quotation ? passages.findAnywhere(citedQuote(citation)) : undefined;
  const first = span && passages.paper.characterAt(span.start);
  if (!first) return undefined;
  const line = passages.paper.lines.findIndex(
    ({ page, pieces }) => page === first.page && pieces[0] <= first.piece && first.piece <= pieces[1],
  );
  return rows.findLast(({ start }) => start !== undefined && start <= line);
}

interface BookmarksProps {
  readonly nodes: readonly OutlineNode[];
  readonly follow: (target: OutlineNode["target"]) => void;
}

const Bookmarks = ({ nodes, follow }: BookmarksProps): JSX.Element => (
  <ul class="read-bookmarks">
    {nodes.map(({ title, target, children }) => (
      <li>
        <button type="button" class="read-row" tabIndex={-1} onClick={() => follow(target)}>
          {title}
        </button>
        {children.length > 0 && <Bookmarks nodes={children} follow={follow} />}
      </li>
    ))}
  </ul>
);
