// Members' questions. Each is one discussion point in a file of its own, so that members who work in separate clones
// never change the same file, and need no shared counter for their ids.
import { collapseWhitespace } from "#base/text";
import { escapeMarkdown } from "../markdown/text-as-markdown";
import { publicComment, withoutPublicMarks } from "../publishing/gate";
import { publicQuestion } from "../publishing/public-question";
import { escapeAuthor, pointIdPrefix } from "../model/point-header";
import type { SessionFile } from "../session/session-file";
import type { Session } from "../model/session";
import { newQuestionId } from "./question-id";
import { questionKey } from "../model/question-key";
import { fenceCode, unfenceCode } from "../markdown/code-quotation";

/** All fields are plain text, apart from code in backticks or, for the passage, in a fence. */
export interface NewQuestion {
  readonly text: string;
  /** Empty if the author is unknown. */
  readonly by: string;
  /** The passage that the question is about. */
  readonly passage?: string | undefined;
  /** A `lab:` link to the question's simulation. */
  readonly lab?: string | undefined;
}

/** The subfolder of a season that holds its questions. */
export const questionsFolder = "questions";

export const isQuestionFile = ({ fileName }: Pick<SessionFile, "fileName">): boolean =>
  fileName.startsWith(`${questionsFolder}/`);

/** Returns the files among `files` that hold a session's questions, oldest first. */
export function questionFilesOf(session: Session, files: readonly SessionFile[]): readonly SessionFile[] {
  const prefix = `${questionsFolder}/${pointIdPrefix(session)}.`;
  return files
    .filter(({ fileName }) => fileName.startsWith(prefix))
    .toSorted((one, other) => (one.fileName < other.fileName ? -1 : 1));
}

export const questionText = ({ source }: SessionFile): string =>
  source
    .replace(/^\uFEFF/, "")
    .replace(/\r\n?/g, "\n")
    .trim();

const codeSpan = /((?<![^\s(])`[^`]+`(?!`))/;

const asParagraph = (text: string): string =>
  collapseWhitespace(text)
    .split(codeSpan)
    .map((part, at) => (at % 2 === 1 ? part : escapeMarkdown(part)))
    .join("")
    .replace(/^:/, "\\:");

function asQuotation(passage: string): readonly string[] {
  const code = unfenceCode(passage);
  return (code ? fenceCode(code) : asParagraph(passage)).split(/\r\n?|\n/).map((line) => `> ${line}`.trimEnd());
}

/** Returns a file for each question that the session lacks. `now` is in milliseconds since 1970. */
export function newQuestionFiles(
  session: Session,
  questions: readonly NewQuestion[],
  now: number,
): readonly SessionFile[] {
  const asked = new Set(session.points.map(({ text }) => questionKey(text)));
  return questions
    .map((question) => publicQuestion(question))
    .filter(({ text }) => !asked.has(questionKey(text)) && asked.add(questionKey(text)))
    .map((question, index) => {
      const id = newQuestionId(pointIdPrefix(session), question, now + 1000 * index);
      const by = escapeAuthor(collapseWhitespace(question.by));
      const lines = [
        `::: point ${id}${by === "" ? "" : ` by="${by}"`}`,
        // The member's answer to a doubt has to stay a comment.
        asParagraph(withoutPublicMarks(question.text)) +
          (question.text.includes(publicComment) ? ` ${publicComment}` : ""),
        ...(question.passage ? ["", ...asQuotation(question.passage)] : []),
        ...(question.lab ? ["", `[Try it](${question.lab})`] : []),
        ":::",
      ];
      return { fileName: `${questionsFolder}/${id}.md`, source: `${lines.join("\n")}\n` };
    });
}
