// Tells author names from other capitalised text, such as "Please read" before a link or "OSDI" after one.

/** Words that appear around citations but never in a name. */
const nonNames = new Set(
  `a an the this that on of for with from in to at by please read reading readings watch see skim listen discuss
  section sections chapter chapters part parts pages page paper papers slides video notes blog appendix book talk
  optional recommended required background original followup follow-up also new related main best award recording
  proceedings conference journal symposium workshop transactions communications nature science arxiv preprint thesis
  technical report proc presented presenter led tbd tba cancelled canceled session week`.split(/\s+/),
);
const particle = /^(?:van|von|der|den|de|del|della|di|da|dos|la|le|el|al|bin|ibn|ter|ten|zu|st\.?)$/;

/** If a year follows (`dated`), organisations such as "SE-Radio" are accepted too. */
export function isAuthorList(text: string, dated: boolean): boolean {
  const names = text
    .replace(/[,.\s]*\bet\.? al\b\.?/gi, "")
    .split(/\s*[,;]\s*(?:and\s+|&\s*)?|\s+and\s+|\s*&\s*/)
    .map((name) => name.trim().replace(/[.:]$/, ""));
  const some = names.filter((name) => name !== "");
  if (some.length === 0) return /\bet\.? al\b/i.test(text);
  return some.every((name) => isName(name, dated));
}

function isName(name: string, dated: boolean): boolean {
  const parts = name.split(/\s+/);
  const isNonName = (part: string): boolean =>
    part !== "A." && nonNames.has(part.toLowerCase().replace(/[^\p{L}-]/gu, ""));
  if (parts.length > 5 || (!dated && parts.some(isNonName))) return false;
  const likely = (part: string): boolean =>
    /^\p{Lu}[\p{L}\p{M}'’.-]*$/u.test(part) || /^\p{Ll}+\p{Lu}\p{L}*$/u.test(part) || /^\p{Lo}+$/u.test(part);
  const names = parts.filter((part) => !particle.test(part));
  return names.length > 0 && names.every((part) => likely(part) && (dated || !/^\p{Lu}{3,}$/u.test(part)));
}

export function parseAuthors(text: string): readonly string[] {
  return text
    .split(/[,;]\s*(?:and\s+|&\s*)?|\s+and\s+|\s*&\s*/)
    .map((name) => name.trim().replace(/:$/, ""))
    .filter((name) => /[\p{L}\p{N}]/u.test(name))
    .flatMap((name) => {
      const several = /^(.*?)\s*\bet\.? al\.?$/i.exec(name)?.[1];
      return several === undefined ? [name] : [...(several === "" ? [] : [several]), "et al."];
    });
}
