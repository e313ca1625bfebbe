// Progress as a list of independent changes, such as "this step is done". A window that sends only its changes cannot
// undo those of another window.
import type { PathProgress } from "./progress";

type ValueField = "at" | "worked" | "isOpen" | "chosen" | "vocabulary" | "abstract" | "workedAt" | "talkMinutes";
type MapField = "choices" | "runs" | "notes" | "plans" | "readAt" | "talk";

/** Sets a field, or its entry for the step or reading `key`. Without a value, removes it. */
export type ProgressChange =
  | { [F in ValueField]: Change<F, PathProgress[F]> & { readonly key?: undefined } }[ValueField]
  | (Change<"done", true> & { readonly key: string })
  | { [F in MapField]: Change<F, NonNullable<PathProgress[F]>[string]> & { readonly key: string } }[MapField];

interface Change<Field, Value> {
  readonly field: Field;
  readonly value?: Value | undefined;
}

/** Identifies the entry that a change affects. */
export const entryName = ({ field, key }: ProgressChange): string => (key === undefined ? field : `${field} ${key}`);

const mapEntries = <Field extends MapField, Value>(field: Field, map: Readonly<Record<string, Value>> = {}) =>
  Object.entries(map).map(([key, value]) => ({ field, key, value }));

/** Returns the changes that lead to `progress` from a path that has not been started. */
export function progressEntries(progress: PathProgress): readonly ProgressChange[] {
  const byField: Record<keyof PathProgress, readonly ProgressChange[]> = {
    at: [{ field: "at", value: progress.at }],
    worked: [{ field: "worked", value: progress.worked }],
    isOpen: progress.isOpen ? [{ field: "isOpen", value: true }] : [],
    chosen: [{ field: "chosen", value: progress.chosen }],
    vocabulary: [{ field: "vocabulary", value: progress.vocabulary }],
    abstract: [{ field: "abstract", value: progress.abstract }],
    workedAt: [{ field: "workedAt", value: progress.workedAt }],
    done: progress.done.map((key) => ({ field: "done", key, value: true })),
    choices: mapEntries("choices", progress.choices),
    runs: mapEntries("runs", progress.runs),
    notes: mapEntries("notes", progress.notes),
    plans: mapEntries("plans", progress.plans),
    readAt: mapEntries("readAt", progress.readAt),
    talk: mapEntries("talk", progress.talk),
    talkMinutes: [{ field: "talkMinutes", value: progress.talkMinutes }],
  };
  return Object.values(byField).flatMap((entries) => entries.filter(({ value }) => value !== undefined));
}

export function progressChanges(before: PathProgress, after: PathProgress): readonly ProgressChange[] {
  const remaining = new Map(progressEntries(before).map((entry) => [entryName(entry), entry]));
  const changed: ProgressChange[] = [];
  for (const entry of progressEntries(after)) {
    if (JSON.stringify(remaining.get(entryName(entry))?.value) !== JSON.stringify(entry.value)) changed.push(entry);
    remaining.delete(entryName(entry));
  }
  return [...changed, ...[...remaining.values()].map((entry) => ({ ...entry, value: undefined }))];
}

export function applyProgressChange(progress: PathProgress, { field, key, value }: ProgressChange): PathProgress {
  switch (field) {
    case "isOpen":
      return { ...progress, isOpen: value ?? false };
    case "at":
    case "worked":
    case "chosen":
    case "vocabulary":
    case "abstract":
    case "workedAt":
    case "talkMinutes":
      return { ...progress, [field]: value };
    case "done": {
      const others = progress.done.filter((each) => each !== key);
      return { ...progress, done: value ? [...others, key] : others };
    }
    case "choices":
    case "runs":
    case "notes":
    case "plans":
    case "readAt":
    case "talk": {
      const { [key]: _, ...others } = progress[field] ?? {};
      return { ...progress, [field]: value === undefined ? others : { ...others, [key]: value } };
    }
  }
}
