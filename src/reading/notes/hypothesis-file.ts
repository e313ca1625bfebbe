// Exports notes in the format that Hypothesis imports. There is one file per document, because the import attaches a
// whole file to the open document. A note goes with its paper where possible, since the guide has no URL.
import { collapseWhitespace } from "#base/text";
import type { Public } from "../publishing/privacy";
import { type Note, placeName } from "../model/note";
import { tagsOf } from "../markdown/notes-tags";
import type { Reading, Session } from "../model/session";

interface HypothesisFile {
  readonly export_date: string;
  readonly export_userid: string;
  readonly client_version: string;
  readonly annotations: readonly HypothesisAnnotation[];
}

/** The fields that the import reads. It uses `user` to let the user choose whose annotations to import. */
interface HypothesisAnnotation {
  readonly id: string;
  readonly user: string;
  readonly user_info: { readonly display_name: string };
  /** The import rejects annotations without this. */
  readonly permissions: Readonly<Record<"read" | "admin" | "update" | "delete", readonly string[]>>;
  readonly created: string;
  readonly updated: string;
  readonly uri: string;
  readonly text: string;
  readonly tags: readonly string[];
  readonly document: { readonly title: readonly string[] };
  readonly target: readonly [{ readonly source: string; readonly selector?: readonly object[] }];
}

const user = "acct:reader@idsrg.invalid";

interface DocumentNotes {
  /** The reading's id; empty for the guide. */
  readonly reading: string;
  readonly file: HypothesisFile;
}

/** `at` is the time of the export, in ISO 8601. */
export function hypothesisFiles(
  session: Public<Session>,
  notes: readonly Public<Note>[],
  at: string,
): readonly DocumentNotes[] {
  const idOf = (note: Note): string => paperOf(note, session)?.id ?? "";
  return [...new Set(notes.map(idOf))].map((reading) => {
    const annotations = notes.filter((note) => idOf(note) === reading).map((note) => annotation(note, session, at));
    return { reading, file: { export_date: at, export_userid: user, client_version: "idsrg", annotations } };
  });
}

const paperOf = ({ citation }: Note, { readings }: Session): Reading | undefined =>
  readings.find(({ id, link }) => id === citation?.reading && link !== undefined);

function annotation(note: Note, session: Session, at: string): HypothesisAnnotation {
  const { id, target, citation, body, created, modified } = note;
  const reading = session.readings.find((each) => each.id === citation?.reading);
  const paper = paperOf(note, session);
  const onPaper = citation !== undefined && paper !== undefined;
  const uri = paper?.link ?? `urn:idsrg:session:${session.id}`;
  const { quote } = target;
  const passages = onPaper
    ? [
        {
          type: "PageSelector",
          index: Math.max(0, (Number.parseInt(citation.page, 10) || 1) - 1),
          label: citation.page,
        },
        ...(citation.quotation === ""
          ? []
          : [{ type: "TextQuoteSelector", exact: citation.quotation, prefix: "", suffix: "" }]),
      ]
    : quote === undefined
      ? []
      : [
          { type: "TextPositionSelector", start: quote.start, end: quote.start + quote.exact.length },
          { type: "TextQuoteSelector", exact: quote.exact, prefix: quote.prefix, suffix: quote.suffix },
        ];
  // Hypothesis cannot anchor a page without a quotation, so the page goes into the comment.
  const found = passages.some(({ type }) => type === "TextQuoteSelector");
  const paragraphs = [
    ...(citation === undefined || (onPaper && found)
      ? []
      : [[placeName(citation), reading?.title, citation.quotation].filter(Boolean).join(": ")]),
    ...(onPaper && quote !== undefined ? [`> ${collapseWhitespace(quote.exact)}`] : []),
    body,
  ];
  return {
    id: `urn:idsrg:note:${id}`,
    user,
    user_info: { display_name: "IDSRG Reader" },
    permissions: { read: [user], admin: [user], update: [user], delete: [user] },
    created: created || at,
    updated: modified || created || at,
    uri,
    text: paragraphs.filter((part) => part !== "").join("\n\n"),
    tags: tagsOf(body),
    document: { title: [(paper ?? session).title] },
    target: [{ source: uri, ...(found ? { selector: passages } : {}) }],
  };
}
