// The names on questions are a field of their own, which a public season does not publish.
import { floorQuestionId } from "../model/point-header";

export const anonymous = "A member";

/** In the minutes, the heading of a question from the floor starts with its asker. */
const floorAsker = new RegExp(String.raw`(<!--\s*point:\s*${floorQuestionId("")}.*\s+### ).{1,80}?(?= asks: )`, "g");

/** The guide's own label stays. */
export const withoutNames = (markdown: string): string =>
  markdown
    .replace(/^[\s>]*:{3,}\s*point\b[^\r\n]*/gm, (header) =>
      header.replace(/\sby=(?!"guide"|guide\b)(?:"[^"]*"|\S*)/g, ""),
    )
    .replace(floorAsker, `$1${anonymous}`);
