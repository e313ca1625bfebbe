// Finds links in Markdown and classifies them by label and target.
import { stripMarkup } from "./plain";

export interface MarkdownLink {
  /** Empty for a bare URL. */
  readonly label: string;
  readonly target: string;
  /** The link as it is written, and its offset in the text. */
  readonly text: string;
  readonly index: number;
}

const path = String.raw`[^\s()]+(?:\([^\s()]*\)[^\s()]*)*`;
/** The source of a pattern for targets that a reading can have: a web URL, a path within the site, or a template. */
export const readingTargetPattern = String.raw`(?:https?:\/\/|(?![a-z][\w+.-]*:|#))${path}`;
const bareUrl = String.raw`https?:\/\/(?:[^\s<>()[\]|"]|\([^\s()]*\))+(?<![.,;:'*])`;
const inlineLink = String.raw`(!?)\[((?:[^[\]]|\[[^[\]]*\])*)\]\((${path})\)`;
const anyLink = new RegExp(`${inlineLink}|<(${bareUrl})>|(${bareUrl})`, "gi");
const wholeTarget = new RegExp(`^${readingTargetPattern}$`, "i");

export const callTarget =
  /[/.](?:(?:teams\.(?:microsoft|live)|meet\.google|webex|whereby)\.com|zoom\.us|jit\.si)\/|\/\/[^/]*zoom[^/]*\/j\//i;

export const profileTarget =
  /^https?:\/\/(?:www\.)?(?:(?:github|gitlab|twitter|x)\.com|linkedin\.com\/in|bsky\.app\/profile)\/[\w.-]+\/?$/i;
const eventTarget = /^https?:\/\/(?:www\.)?(?:meetup\.com|eventbrite\.[a-z.]+|lu\.ma|luma\.com)\//i;

export const isReadingTarget = (target: string): boolean =>
  wholeTarget.test(target) && ![callTarget, profileTarget, eventTarget].some((pattern) => pattern.test(target));
/** Whether a target such as "{{site.data.raft}}" is filled in only when the site is built. */
export const isTemplateTarget = (target = ""): boolean => /^\{|\{[{%]/.test(target);
export const isWebUrl = (target: string): boolean => /^https?:\/\/\S+$/i.test(target);

/** Returns every link except images and links within the page. */
export function findLinks(text: string): readonly MarkdownLink[] {
  return [...text.matchAll(anyLink)].flatMap(({ 0: whole, 1: image, 2: label = "", 3: inline, 4: a, 5: b, index }) => {
    const target = inline ?? a ?? b ?? "";
    if (image === "!" || target.startsWith("#")) return [];
    const name = stripMarkup(label);
    return [{ label: isWebUrl(name) ? "" : name, target, text: whole, index }];
  });
}

const pointerLabel = /^(?:details?|abstract|bio|(?:more )?info|more|(?:see )?below)$/i;
const isPointer = (label: string): boolean =>
  pointerLabel.test(label) || isGenericLabel(label) || isCourseMaterial(label);

/** Reduces each link within the page to its text, and removes a bracketed pointer such as "[[Details](#talk-1)]". */
export const withoutPageLinks = (text: string): string =>
  text
    .replace(/ ?\\?[[(]\[([^[\]]*)\]\(#[^\s()]*\)\\?[\])]/g, (whole, label: string) => (isPointer(label) ? "" : whole))
    .replace(/\[([^[\]]*)\]\(#[^\s()]*\)/g, "$1");

/** Escapes the characters that would end the target of a Markdown link. */
export const escapeLinkTarget = (url: string): string =>
  url.trim().replace(/\s|\((?![^\s()]*\))|(?<!\([^\s()]*)\)/g, (sign) => ({ "(": "%28", ")": "%29" })[sign] ?? "%20");

export const formatMarkdownLink = ({ label, target }: Pick<MarkdownLink, "label" | "target">): string =>
  label === "" && isWebUrl(target) ? target : `[${label || "link"}](${target})`;

const generic =
  /^(?:links?\s+(?:to\s+)?|(?:read|click)\s+)?(?:the\s+|full\s+)?(?:pdf|paper|link|here|html|url|doi|arxiv|article|preprint|text|download|ps|acm|ieee|usenix|mirror|\P{L}*)(?:\s+(?:link|pdf))?$/iu;
/** Whether a label such as "pdf" stands in for the paper's title. */
export const isGenericLabel = (label: string): boolean => generic.test(label.trim());

const material = [
  "slides?|slide deck|pptx?|videos?|recordings?|youtube|code|github|notes?|reviews?|handouts?|intro|posters?|demos?|faq",
  "homeworks?|hw|labs?|assignments?|assigned|projects?|exercises?|quiz(?:zes)?|exams?|midterms?|problem sets?|psets?|ps(?= ?\\d)",
  "solutions?|deadlines?|due|presentation|report|materials?|summary|questions?|zoom|piazza|canvas",
  "folien|vortrag|ausarbeitung|diapositiv[ae]s|transparents|rapport|apresentação|presentación|présentation",
].join("|");
const materialName = new RegExp(
  String.raw`^(?:docs?|minutes)$|^\W*(?:(?:lecture|class|course|same|talk|final|annotated|scribe|our|discussion|pre-(?:class|meeting|meetup)|view|download)\s+)?(?:${material})(?:\s*#?\d+(?!\d|\p{L}{2}).*|\s*[:(].*|\s+(?:${material}|out|link|pdf)\b.*|\W*)$|\s(?:due|released)(?:\W*$|\s+(?:on|by|at|today|tomorrow|next|(?:mon|tues|wednes|thurs|fri|satur|sun)day|\d))`,
  "iu",
);
/** Whether text names course material or a deadline: "Slides" or "Lab 2: Raft", but not "Notes on Paxos". */
export const isCourseMaterial = (text: string): boolean => materialName.test(stripMarkup(text));

const materialTarget =
  /\.(?:pptx?|key|odp|zip|tgz|ipynb)(?:$|[?#])|(?:^|\/)slides?\/|^(?!https?:)(?:.*\/)?(?:labs?|hws?|homeworks?|assignments?|lectures?)\//i;
export const isCourseMaterialLink = ({ label, target }: Pick<MarkdownLink, "label" | "target">): boolean =>
  isCourseMaterial(label) || materialTarget.test(target) || callTarget.test(target);

const paperTarget =
  /\.(?:pdf|ps)(?:\.gz)?(?:$|[?#])|doi\.org\/|\/doi\/|arxiv\.org\/(?:abs|pdf)|dl\.acm\.org|ieeexplore|openreview\.net|usenix\.org\/.*\/|aclanthology|eprint\.iacr|link\.springer|\/articles?\/|\/pubs?\/|\/publications?\/./i;
export const looksLikePaper = (link: Pick<MarkdownLink, "label" | "target">): boolean =>
  paperTarget.test(link.target) && !isCourseMaterialLink(link);

/** Returns the file that a link within the site refers to, without query, fragment or leading "./" and "/". */
export function localPath(target: string): string {
  const file = target.replace(/[?#].*/, "").replaceAll("\\", "/");
  try {
    return decodeURIComponent(file).replace(/^(?:\.?\/)+/, "");
  } catch {
    return file.replace(/^(?:\.?\/)+/, "");
  }
}
