// Decides whether a file is private as a whole. Such a file is left out, whereas any other mark stops the way out.
import { findFrontMatter } from "../markdown/front-matter";
import { paperSubject } from "./labels";
import { hasPrivateTag } from "./privacy";

/** A guess: any tag that starts with "private", such as "private-notes", unless it names a paper's subject. */
export const privateAmongTags = new RegExp(String.raw`(?<![\p{L}\p{N}_-])private(?![ _-]?(?:${paperSubject}))`, "iu");

/** The properties by which vaults and site generators hold a page back, with the values that do so. */
const holdingValues = [
  ["tags?", /(?<![\p{L}\p{N}_-])private(?=["']?\s*(?:[,/\]#]|$))/imu],
  [
    "status|visibility|access|privacy|sharing|classification|type|category|categories|tags?",
    /(?:^|[,\n#])\P{L}*(?:private|confidential)\P{L}*(?:[,\n#]|$)/iu,
  ],
  ["private|draft|confidential|secret", /^\W*(?:true|yes)\b/i],
  ["publish|published|dg-publish|public|share|shared", /^\W*(?:false|no)\b/i],
] as const;

/** Returns the values of some top-level fields, with their nested lines. */
const valuesOf = (names: string, yaml: string): readonly string[] =>
  [...yaml.matchAll(new RegExp(String.raw`^["']?(?:${names})["']?[ \t]*:(.*(?:\r?\n(?:[ \t#-].*)?)*)`, "gim"))].map(
    ([, value = ""]) => value,
  );

/** Captures a text's title, and a line of nothing but tags at its top. The marks of a range are no such tags. */
const opening = /^\s*(# .*\s*)?((?:#(?!private[/_-](?:start|begin))[\p{L}\p{N}_/-]+[ \t,]*)+$)?/imu;

/** Only an explicit mark counts: its properties, a tag in its title, or a line of tags at its top. */
export function isPrivateFile(source: string): boolean {
  const { yaml = "", bodyOffset = 0 } = findFrontMatter(source) ?? {};
  const [, title = "", tags = ""] = opening.exec(source.slice(bodyOffset)) ?? [];
  return (
    [title, tags, ...valuesOf("title|tags?", yaml)].some(hasPrivateTag) ||
    holdingValues.some(([names, value]) => valuesOf(names, yaml).some((each) => value.test(each)))
  );
}

/** Also guesses from the file's tags. This is for notes and attached files, whose author cannot be asked. */
export const mayBePrivateFile = (source: string): boolean =>
  isPrivateFile(source) ||
  valuesOf("tags?", findFrontMatter(source)?.yaml ?? "").some((each) => privateAmongTags.test(each));
