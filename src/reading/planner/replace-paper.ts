// Replacing a meeting's paper. The meeting keeps its file, id, date and presenter. What was written about the old
// paper becomes a comment, so that it is shown nowhere and yet is not lost.
import { YAMLSeq, isSeq } from "yaml";
import { commentOutField, editField, quoted, setField, type TextEdit } from "../session/edit-front-matter";
import type { Reading, Session } from "../model/session";

/** The fields that describe a session's paper rather than its meeting. */
const paperFields =
  "standfirst paper labs route picture check recap next terms drafted groups discussion slides recording".split(" ");

const isOnlyCitation = ({ role, why, note, plan, remarks, recap, since }: Reading): boolean =>
  role !== "related" && [why, note, plan, remarks, recap, since].every((field) => field === undefined);

/** A comment in the body would stop publishing, so the text joins the fields that have become comments. */
const commentOutBody: TextEdit = (text) =>
  text.replace(
    /^(\uFEFF?\s*---[^]*?\n)(---[ \t]*)(\r?\n)([^]*\S[^]*)$/,
    (_, fields: string, closing: string, newline: string, body: string) => {
      const lines = ["Written before the paper was replaced:", ...body.trim().split(/\r\n?|\n/)];
      return [fields + lines.map((line) => `# ${line}`.trimEnd()).join(newline), closing, ""].join(newline);
    },
  );

/** Retiring a point takes a member's question off the agenda, and keeps its notes from attaching to a new one. */
const retirePoints = ({ points }: Session): TextEdit =>
  editField("retired", (fields) => {
    const found = fields.get("retired");
    const list = isSeq(found) ? found : new YAMLSeq();
    for (const { id, text } of points) list.add(fields.createNode({ id, text: quoted(text) }));
    if (points.length > 0) fields.set("retired", list);
  });

/** Returns the edits that remove a session's readings, and all else that concerns them. */
export const clearPaper = (session: Session): readonly TextEdit[] => [
  (text) => {
    const hasRemarks = !session.readings.every(isOnlyCitation) || /(?:^|\s)#\s/.test(text);
    return (hasRemarks ? commentOutField("readings") : setField("readings", undefined))(text);
  },
  ...paperFields.map(commentOutField),
  retirePoints(session),
  commentOutBody,
];
