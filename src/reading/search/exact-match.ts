// Tells whether a query quotes a text, or names something, word for word.
import { foldedWords } from "#base/text";
import type { SearchDocument, SearchPlace } from "./documents";
import { isWordedAsQuestion } from "./question";
import { termsOf } from "./terms";

/** A shorter query is a topic, which many texts spell in the same way. */
const quotedWordsMin = 3;

/** Returns a test that ignores case, punctuation and line breaks. No text passes it for a topic or a question. */
export function quotationTest(query: string): (text: string) => boolean {
  const words = query.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  if (words.length < quotedWordsMin || termsOf(query).length < 2 || isWordedAsQuestion(query)) return () => false;
  const pattern = new RegExp(
    String.raw`(?<![\p{L}\p{N}])${words.join(String.raw`[^\p{L}\p{N}]*`)}(?![\p{L}\p{N}])`,
    "iu",
  );
  return (text) => pattern.test(text);
}

/** The words with which a query may say what kind of thing it names, as in "Raft simulation". */
const kindWords: Partial<Record<SearchPlace["kind"], readonly string[]>> = {
  lab: ["simulation", "simulator"],
  session: ["guide", "session"],
  reading: ["paper"],
};

/** Returns a test for the remark whose title is the query, and for whatever the query names along with its kind. */
export function namingTest(query: string): (document: SearchDocument) => boolean {
  const words = foldedWords(query);
  return ({ place, title, text, tags, remark }) => {
    if (remark) return foldedWords(title).join(" ") === words.join(" ");
    const rest = words.filter((word) => !kindWords[place.kind]?.includes(word));
    if (rest.length === words.length) return false;
    const name = termsOf(rest.join(" ")).join(" ");
    const names = [text, text.replace(/:.*/s, ""), tags.split(",")[0] ?? ""];
    return name !== "" && names.some((each) => termsOf(foldedWords(each).join(" ")).join(" ") === name);
  };
}
