// Rewrites the markup that reads correctly only with the page's style sheets, which are not applied.
import { lettersAndDigits } from "#base/text";
import { all, countWords, headings, textOf } from "./dom";

/** A longer hidden text is more likely a spoiler or a tab, which the reader could have opened. */
const labelWordsMax = 12;
const rulesMax = 300;

const isLabel = (element: Element): boolean =>
  countWords(element.textContent) <= labelWordsMax && !element.matches("pre,img,svg,math,:has(pre,img,svg,math)");

/** Removes the labels that the page's embedded styles hide, unless any rule shows them. Nothing is loaded. */
export function removeHiddenLabels(page: Document): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    all(page, "style:not([media*=print],[media*=width],noscript *,svg *)")
      .map(({ textContent }) => textContent)
      .join("\n"),
  );
  const selectors = (rules: readonly CSSRule[], hides: boolean): readonly string[] =>
    rules
      .filter((rule) => rule instanceof CSSStyleRule)
      .filter(({ style: { display } }) => display !== "" && (display === "none") === hides)
      .flatMap(({ selectorText }) => selectorText.split(", "))
      .filter((selector) => /^(?=.*[.#])[\w.#> -]{1,100}$/.test(selector));
  const rules = [...sheet.cssRules];
  const wide = rules.flatMap((rule) =>
    rule instanceof CSSMediaRule && !/max-width|print/.test(rule.conditionText) ? [...rule.cssRules] : [],
  );
  const hidden = selectors(rules, true);
  const shown = selectors([...rules, ...wide], false);
  if (hidden.length === 0 || hidden.length + shown.length > rulesMax) return;
  for (const element of all(page.body, `:is(${hidden.join()}):not(:is(${shown.join()}),[class*=note],pre *,svg *)`))
    if (isLabel(element)) element.remove();
}

/** Puts a space after a section's number if only a margin set it apart. */
export function separateHeadingNumbers(page: Document): void {
  for (const heading of all(page, headings)) {
    const number = all(heading, "*").find((each) => /^\d[\d. ]*$/.test(textOf(each)));
    if (!number || !textOf(heading).startsWith(textOf(number))) continue;
    const digits = textOf(number).replaceAll(" ", "");
    const rest = textOf(heading).slice(textOf(number).length);
    if (/^ ?\p{Lu}\p{Ll}/u.test(rest) || (digits.includes(".") && /^ ?\p{L}/u.test(rest)))
      number.textContent = `${digits} `;
  }
}

/** Puts a space between adjacent links, such as a post's tags, which only margins set apart. */
export function separateLinks(container: Element): void {
  const links = all(container, "a[href]:not(:is(pre,code,sup,svg) *,:has(code,sup))");
  const between = container.ownerDocument.createRange();
  for (const [at, link] of links.entries()) {
    const previous = links[at - 1];
    if (!previous || previous.getAttribute("href") === link.getAttribute("href")) continue;
    between.setStartAfter(previous);
    between.setEndBefore(link);
    if (between.toString() === "" && textOf(previous) !== "" && /^#?\p{L}/u.test(link.textContent)) link.before(" ");
  }
}

/** Makes each listing one `pre`, in which only line feeds end lines. */
export function normaliseListings(container: Element): void {
  for (const lineBreak of all(container, "pre br")) lineBreak.replaceWith("\n");
  for (const line of all(container, "pre :is(div,p,li,tr,.line,.code-line,.token-line)").toReversed()) {
    const isEmptyWrapper = line.textContent === "" && !line.matches("li,tr,[class*=line]");
    const isEnded =
      line.textContent.endsWith("\n") || (line.nextSibling instanceof Text && line.nextSibling.data.startsWith("\n"));
    if (!isEnded && !isEmptyWrapper) line.append("\n");
  }
  for (const wrapper of all(container, "div:is(.codehilite,.highlight):has(> pre)")) joinParts(wrapper);
}

/** A highlighter may split a listing to stress its new lines, and repeat its label below for narrow screens. */
function joinParts(wrapper: Element): void {
  const labels = all(wrapper, ":scope > :not(pre)");
  if (!labels.every(isLabel)) return;
  const [first, ...others] = all(wrapper, ":scope > pre");
  for (const added of others.length > 0 ? all(wrapper, ":scope > pre.insert") : []) {
    const bold = added.ownerDocument.createElement("b");
    bold.append(...added.childNodes);
    added.append(bold);
  }
  for (const part of others) {
    first?.append(first.textContent.endsWith("\n") ? "" : "\n", ...part.childNodes);
    part.remove();
  }
  wrapper.prepend(...labels);
  const next = wrapper.nextElementSibling;
  const label = lettersAndDigits(labels.map(textOf).join(""));
  if (next && label !== "" && isLabel(next) && lettersAndDigits(next.textContent) === label) next.remove();
}
