// Picks a session's slides and recording out of the lines that fit no other field.
import type { PageSession } from "./page";
import { findLinks, isGenericLabel, isWebUrl } from "./text/links";
import { stripMarkup, withoutBullet } from "./text/plain";

type Material = Pick<PageSession, "slides" | "recording">;

const names: Readonly<Record<keyof Material, RegExp>> = {
  slides: /^(?:(?:lecture |talk )?slides?|(?:slide )?deck|pptx?|folien|diapositiv[ae]s|transparents)$/i,
  recording: /^(?:(?:lecture |talk )?(?:videos?|recordings?)|youtube|watch)$/i,
};
const fields = ["slides", "recording"] as const;
const fieldNamed = (name: string): keyof Material | undefined => fields.find((field) => names[field].test(name));

/** Takes the first web link of each kind. A line stays among the `kept` ones unless it says nothing more. */
export function extractMaterial(lines: readonly string[]): Material & Pick<PageSession, "kept"> {
  const found: Partial<Record<keyof Material, string>> = {};
  const kept = lines.filter((line) => {
    const links = findLinks(line);
    const rest = stripMarkup(withoutBullet(links.reduce((text, link) => text.replace(link.text, " "), line)));
    const caption = rest.replace(/^[^\p{L}\p{N}]+|[^\p{L}\p{N}]+$/gu, "");
    const used = links.filter(({ label, target }, at) => {
      const field = fieldNamed(label) ?? (isGenericLabel(label) || at === 0 ? fieldNamed(caption) : undefined);
      // "Optional: [video](…)" is not a recording of the meeting.
      const isCaptioned =
        caption === "" || fieldNamed(caption) !== undefined || /^(?:links?|materials?)$/i.test(caption);
      if (field === undefined || !isCaptioned || !isWebUrl(target)) return false;
      return (found[field] ??= target) === target;
    });
    return used.length === 0 || used.length < links.length;
  });
  return { ...found, kept: kept.every((line) => line.trim() === "") ? [] : kept };
}

/** Returns lines from which `extractMaterial` recovers the same fields. */
export const formatMaterial = ({ slides, recording }: Material): readonly string[] => [
  ...(slides === undefined ? [] : [`**Slides**: [slides](${slides})`]),
  ...(recording === undefined ? [] : [`**Recording**: [video](${recording})`]),
];
