// The source's side of the table: its lines with the unused text marked, the menus of its columns, and those of marks.
import { Fragment, type CSSProperties, type JSX } from "preact";
import { useState } from "preact/hooks";
import { ellipsise, formatCount } from "#base/text";
import type { GroupPage, PageTable } from "#reading/importer/page";
import { extraColumns, withPublicColumn } from "#reading/importer/public-lines";
import { type ColumnKind, columnKinds } from "#reading/importer/text/column-names";
import { type MarkedLine, unusedIn } from "#reading/importer/marked-source/lines";
import type { UnusedMark, Use } from "#reading/importer/marked-source/marks";
import type { Span, UnusedText } from "#reading/importer/marked-source/spans";
import { findMeeting } from "#reading/planner/plan";
import { formatDay } from "#reading/planner/review-plan";
import { Button } from "../../ui/button";
import { Menu, type MenuItem } from "../../ui/menu";
import { Select } from "../../ui/select";
import type { PlannerProps } from "./actions";

export interface SourceProps extends PlannerProps {
  readonly page: GroupPage;
  readonly marks: ReadonlyMap<UnusedText, UnusedMark>;
}

const columnTitles: Readonly<Record<ColumnKind, string>> = {
  date: "Date",
  time: "Time",
  end: "End",
  number: "Number",
  topic: "Topic",
  paper: "Paper",
  authors: "Authors",
  year: "Year of the paper",
  venue: "Venue",
  link: "Link",
  type: "Type",
  pages: "Pages",
  presenter: "Presenter",
  where: "Place",
  length: "Length",
  other: "Not on the website",
};

/** Gives the columns of titles and notes more room. */
function columnWidths({ tables }: GroupPage, { cells }: MarkedLine): CSSProperties {
  const kinds = tables.findLast(({ columns }) => columns.every(({ name }, at) => name === cells[at]?.name))?.columns;
  const widths = kinds?.map(({ column }) => `minmax(0, ${["paper", "topic", "other"].includes(column) ? 1.3 : 1}fr)`);
  return { gridTemplateColumns: widths?.join(" ") };
}

/** With more columns, their menus would be too narrow to read. */
const fitsSideBySide = ({ columns }: PageTable): boolean => columns.length <= 4;

interface LinesProps extends SourceProps {
  readonly lines: readonly MarkedLine[];
  readonly fold: string | undefined;
}

export function SourceLines({ lines, fold, ...props }: LinesProps): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const range = [...new Set([lines[0]?.number, lines.at(-1)?.number])].join("–");
  return (
    <>
      {fold !== undefined && (
        <button type="button" class="line fold" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          <span class="number">{range}</span>
          <span>
            <span aria-hidden="true">{isOpen ? "▾" : "▸"}</span> {fold}
          </span>
        </button>
      )}
      {(fold === undefined || isOpen) && lines.map((line) => <Line key={line.index} {...props} line={line} />)}
    </>
  );
}

interface LineProps extends SourceProps {
  readonly line: MarkedLine;
}

function Line(props: LineProps): JSX.Element {
  const { line, page, marks } = props;
  const span = ({ text, unused }: Span): JSX.Element | string => {
    const mark = unused && marks.get(unused);
    return mark ? <MarkButton {...props} mark={mark} text={text} /> : unused ? <mark>{text}</mark> : text;
  };
  const menus = line.table && <ColumnMenus {...props} table={line.table} />;
  const isInColumns = line.table !== undefined && fitsSideBySide(line.table);
  return (
    <>
      {!line.isHeader && menus}
      <div class="line">
        <span class="number">{line.number}</span>
        {/* Only the line beside the menus is set in columns, because narrow columns make a row tall. */}
        <div class={isInColumns ? "cells" : "cells run-in"} style={isInColumns ? columnWidths(page, line) : undefined}>
          {line.cells.map(({ spans }, at) => (
            <span key={at}>{spans.map(span)}</span>
          ))}
        </div>
      </div>
      {line.isHeader && menus}
    </>
  );
}

/** A column that fits no field is kept in the session's file, and shown on the website only if the user says so. */
function ColumnMenus({ table, line, page, actions }: LineProps & { readonly table: PageTable }): JSX.Element {
  const choose = (name: string, id: string): void =>
    actions.correct((all) => {
      const columns = { ...all.columns, [name]: columnKinds.find((kind) => kind === id) ?? "other" };
      return withPublicColumn({ ...all, columns }, name, id === "public");
    });
  const kinds = columnKinds.map((id) => ({ id, title: columnTitles[id] }));
  const extra = extraColumns(page);
  const isListed = !fitsSideBySide(table);
  return (
    <div class="line">
      <span class="number" />
      <div class={isListed ? "cells listed" : "cells"} style={isListed ? undefined : columnWidths(page, line)}>
        {table.columns.map(({ name, column }, at) => {
          const isPublic = column === "other" && page.corrections.publicColumns?.includes(name) === true;
          return (
            <Fragment key={at}>
              {isListed && <span aria-hidden="true">{name}</span>}
              <Select
                class={column === "other" && !isPublic ? "unused" : ""}
                aria-label={`Use of the column “${name}”`}
                value={isPublic ? "public" : column}
                options={
                  extra.includes(name) || isPublic ? [{ id: "public", title: "Note on the website" }, ...kinds] : kinds
                }
                choose={(id) => choose(name, id)}
              />
            </Fragment>
          );
        })}
      </div>
    </div>
  );
}

/** Names the meeting that a mark describes, if there is one. */
function targetOf({ state }: SourceProps, { row = "" }: UnusedMark): string | undefined {
  const meeting = findMeeting(state.plan, row);
  return (
    meeting && (meeting.day === "" ? ellipsise(meeting.short || meeting.title, 30) : formatDay(meeting.day, "short"))
  );
}

function MarkButton({
  mark,
  text,
  ...props
}: SourceProps & { readonly mark: UnusedMark; readonly text: string }): JSX.Element {
  const [opener, setOpener] = useState<HTMLElement>();
  const [isForAll, setForAll] = useState(true);
  const close = (): void => {
    opener?.focus();
    setOpener(undefined);
  };
  const target = targetOf(props, mark);
  const menuItems = (): readonly MenuItem[] => {
    const similar = [...props.marks.values()].filter((other) => other !== mark && other.shape === mark.shape);
    const item = (use: Use, title: string): MenuItem => ({
      title,
      choose: () => {
        close();
        props.actions.useMarks(use, isForAll ? [mark, ...similar] : [mark]);
      },
    });
    const forAll = {
      group: "similar",
      title: `Also for the ${similar.length === 1 ? "line" : formatCount(similar.length, "line")} like it`,
      isChecked: isForAll,
      choose: () => setForAll(!isForAll),
    };
    const fields =
      mark.kind === "date"
        ? [item("date", "Use as the date")]
        : [
            item("title", "Use as the paper’s title"),
            ...(/\d/.test(mark.value) && mark.kind === "words" ? [item("date", "Use as the date")] : []),
            item("presenter", "Use as the presenter"),
            item("paper", "Add as another paper"),
          ];
    return [
      ...(target === undefined ? [] : fields),
      item("meeting", "Make it a meeting"),
      ...(similar.length > 0 ? [forAll] : []),
    ];
  };
  const open = (element: HTMLElement): void => setOpener(opener ? undefined : element);
  return (
    <>
      {/* A real button could not wrap with the text around it. */}
      <mark
        role="button"
        tabIndex={0}
        title={mark.value}
        aria-haspopup="menu"
        aria-expanded={opener !== undefined}
        onClick={({ currentTarget }) => open(currentTarget)}
        onKeyDown={(event) => {
          if (event.key !== "Enter" && event.key !== " ") return;
          event.preventDefault();
          open(event.currentTarget);
        }}
      >
        {text}
      </mark>
      {opener && (
        <Menu
          label="Use this text"
          {...(target && { heading: `For ${target}` })}
          items={menuItems()}
          opener={opener}
          close={close}
        />
      )}
    </>
  );
}

/** The likeliest uses of a line that belongs to no meeting. */
export function LineActions(props: LineProps): JSX.Element {
  const { line, marks, actions } = props;
  const own = unusedIn(line).flatMap((unused) => marks.get(unused) ?? []);
  const hasDate = own.some(({ kind }) => kind === "date");
  const mark = own.find(({ kind }) => kind === "link") ?? own[0];
  const target = mark && targetOf(props, mark);
  const use = (how: Use) => (): void => actions.useMarks(how, mark ? [mark] : []);
  return (
    <>
      {target !== undefined && !hasDate && (
        <Button variant="link" onClick={use("paper")}>
          Add to {target}
        </Button>
      )}
      <Button variant="link" onClick={use("meeting")}>
        Make it a meeting
      </Button>
    </>
  );
}
