// Takes out of a model's text what is not its reply: its reasoning, its provider's citation marks, and any wrapper.
import { withoutInvisibles } from "../model/inert-text";
import { editProse, fencesIn } from "./reply-parser";

const reasoningName = "(?:[a-z]+:)?(?:think|thinking|thoughts?|reasoning|analysis|scratchpad)";
const reasoningStart = [
  `[<[◁]${reasoningName}[>\\]▷](?!\\()`,
  String.raw`<\|begin_of_thought\|>|<\|channel\|>analysis|Thinking\.{3}$`,
  String.raw`<details[^>]*>\s*<summary>\W*(?:Thinking|Thought|Reasoning)`,
].join("|");
const reasoningEnd = [
  `[<[◁]/${reasoningName}[>\\]▷]`,
  String.raw`<\|end_of_thought\|>|<\|channel\|>final<\|message\|>|^\.{3}done thinking\.`,
].join("|");

const quotedReasoning = String.raw`> \W*(?:Thinking|Reasoning|Thought for .*)\W*?$(?:\n>.*)*`;

const opensWithReasoning = new RegExp(
  String.raw`\s*(?:${reasoningStart})[^]*?(?:${reasoningEnd}|</details>|(?![^]))|${quotedReasoning}`,
  "imy",
);
const laterReasoning = new RegExp(String.raw`^<${reasoningName}>[^]*?</${reasoningName}>`, "gim");
/** A tag in the middle of a sentence, or in code, is one that the reply is talking about. */
const loneEnd = new RegExp(String.raw`(?<=^|[.?!。] ?|\w)(?:${reasoningEnd})|(?:${reasoningEnd})(?= *$)`, "im");
/** An analysis with no answer after it is the answer. */
const onlyAnalysis = /^\s*<analysis>([^]*)<\/analysis>(?=(?:\s*Picture:.*)?\s*$)/i;

/** How reasoning usually opens. Where the prompt supplies the opening tag, nothing else tells it from a reply. */
const musing =
  /^\s*(?:(?:Okay|OK|Alright|Hmm+|Wait)\b(?!\W+here)|Let me (?:think|see|start|re-?read)|(?:First, )?(?:I|We) need to|The user\b|嗯|好的，(?:我|用户))/;

function withoutReasoning(text: string, isFinished: boolean): string {
  opensWithReasoning.lastIndex = 0;
  const opening = opensWithReasoning.exec(text)?.[0];
  if (opening !== undefined) return withoutReasoning(text.slice(opening.length), true);
  const rest = editProse(text, (prose) => prose.replaceAll(laterReasoning, ""));
  const end = loneEnd.exec(rest);
  if (!end) return !isFinished && musing.test(rest) ? "" : rest;
  const before = rest.slice(0, end.index);
  const line = before.split("\n").length - 1;
  const isListed = fencesIn(rest).some(({ map }) => map !== null && map[0] < line && line < map[1]);
  return isListed || new RegExp(reasoningStart, "i").test(before) ? rest : rest.slice(end.index + end[0].length);
}

/** Gemini's, Grok's, and OpenAI's. A bare "[3]" stays, because it may be the paper's own reference. */
const citationMark =
  / ?(?:\[cite:[\d,\s–-]+\]|【[^【】\n]*†[^【】\n]*】|\ue200[^\ue201\n]*\ue201|(?:file)?cite(?:turn\d+[a-z]+\d+)+|<grok:render[^]*?<\/grok:render>|:?contentReference\[oaicite:\d+\]\{index=\d+\})|\[cite_(?:start|end)\]/g;
const wrapperTag =
  /^ *<(?:answer|response|final|output|remark|commentary)>|<\/(?:answer|response|final|output|remark|commentary)> *$|<\|\w+\|>\s*$|^<\|\w+\|>/gm;

const formLine = /\}\}[.,;]|^\W*(?:Picture|Passage|Idea)\W*:/m;

/** Removes a fence that holds the reply itself, as opposed to a listing. */
function unfenced(text: string): string {
  const [first] = fencesIn(text);
  if (!first?.map || !/^(?:markdown|md|text|txt|plaintext|)$/i.test(first.info.trim())) return text;
  const lines = text.split("\n");
  const [start, end] = first.map;
  const isAll =
    lines
      .toSpliced(start, end - start)
      .join("")
      .trim() === "" && !/^[ \t]/m.test(first.content);
  if (!isAll && !formLine.test(first.content) && !(start === 0 && /^m/i.test(first.info))) return text;
  // The listings inside it close it early, as the parser sees it.
  const fences = lines.flatMap((line, at) => (at > start && line.trim().startsWith(first.markup) ? at : []));
  const closing = fences.length % 2 === 1 ? fences.at(-1) : undefined;
  return lines.filter((_, at) => at !== start && at !== closing).join("\n");
}

/** A tag or a citation mark that is still arriving. */
const arrivingMark = /(?:<[/|]?[\w:]*| ?\[(?:c|ci|cit|cite[^\]\n]*)?|【[^】\n]*)$/;

/** A model can get stuck on white space, and patterns that scan a run of it take quadratic time. */
const withoutLongGaps = (text: string): string =>
  text.replaceAll(/([ \t]{120})[ \t]+/g, "$1").replaceAll(/\n(?:[ \t]*\n){3,}/g, "\n\n\n");

/** Returns the reply's own Markdown, with lines that end in "\n". */
export function replySource(text: string, isFinished: boolean): string {
  const lines = withoutLongGaps(text.replaceAll(/\r\n?|[\u2028\u2029]/g, "\n"));
  const settled = isFinished ? lines.replace(onlyAnalysis, "$1") : lines.replace(arrivingMark, "");
  const reply = unfenced(withoutInvisibles(withoutReasoning(settled.replaceAll(citationMark, ""), isFinished)));
  return editProse(reply, (prose) => prose.replaceAll(wrapperTag, ""))
    .replace(/^\s*\n|^ {1,3}(?=\S)/, "")
    .trimEnd();
}
