// Decides which earlier versions of a notes file are deleted, as the setting idsrg.notes.versions describes.
import type { FileVersion } from "#reading/notes/versions";

export type RetentionPolicy = "all" | "landmarks" | "safe" | "one";

const minuteMs = 60_000;
const dayMs = 1440 * minuteMs;
/** How long a replaced version is safe. */
const safeMs = 7 * dayMs;
/** Versions count as one burst if their distance is at most this share of their age: a minute, after 30 days. */
const burstShare = minuteMs / (30 * dayMs);

/** `versions` is oldest first. The newest never expires. */
export function expiredVersions(
  versions: readonly FileVersion[],
  policy: RetentionPolicy,
  now: number,
): readonly FileVersion[] {
  return versions.filter(({ time }, index) => {
    const replaced = versions[index + 1]?.time;
    if (replaced === undefined || policy === "all") return false;
    if (policy === "one") return true;
    if (now - replaced < safeMs) return false;
    return policy === "safe" || replaced - time <= burstShare * (now - time);
  });
}
