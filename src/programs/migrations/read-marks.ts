// Applies version 0.2's read marks, which may be on earlier drafts of a session's text, to its current sections.
import { currentSections } from "#reading/session/sections";
import type { Section, Session } from "#reading/model/session";

/** Returns the sections that count towards reading progress: those of the guide, plus the discussion. */
export function mainSections(session: Session): readonly Section[] {
  return currentSections(session).filter(({ level }) => level === 2);
}

function formerSectionsIn({ sections }: Session, { line, level }: Section): readonly Section[] {
  const end = sections.find((next) => next.line > line && next.level <= level)?.line ?? Infinity;
  return sections.filter((each) => each.replacedBy !== undefined && each.line >= line && each.line < end);
}

/**
 * Returns the anchors of the main sections that count as read: those marked under any title they have had, and those
 * whose merged sections were all marked.
 */
export function anchorsOfReadSections(session: Session, marks: readonly string[]): readonly string[] {
  const isMarked = ({ anchor }: Section): boolean => marks.includes(anchor);
  return mainSections(session)
    .filter((section) => {
      const former = formerSectionsIn(session, section);
      const titles = former.filter(({ renamed, replacedBy }) => renamed && replacedBy === section.anchor);
      const merged = former.filter(({ renamed }) => !renamed);
      return [section, ...titles].some(isMarked) || (merged.length > 0 && merged.every(isMarked));
    })
    .map(({ anchor }) => anchor);
}
