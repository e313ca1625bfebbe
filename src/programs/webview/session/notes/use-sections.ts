// Finds the sections that the reader's notes quote, in whichever of the path's PDFs are at hand.
import { useEffect, useState } from "preact/hooks";
import { citedSection } from "#reading/papers/quotations/cited-section";
import type { Path } from "#reading/path/path";
import type { Note } from "#programs/wire/note";
import { useStore } from "../../platform/store";
import type { PathHost } from "../step-props";

/** Returns labels such as "§5.3", by note id. They arrive once a PDF's text has been extracted. */
export function useSections(
  { papers }: PathHost,
  { readings }: Path,
  notes: readonly Note[],
): ReadonlyMap<string, string> {
  const loads = useStore(papers.loads);
  const [labels, setLabels] = useState<ReadonlyMap<string, string>>(new Map());
  useEffect(() => {
    const cited = readings.filter(({ id }) => notes.some(({ citation }) => citation?.reading === id));
    for (const { id } of cited) if (!loads.has(id)) void papers.open(id);
    const labelOf = ({ id, citation }: Note): readonly (readonly [string, string])[] => {
      const passages = citation && loads.get(citation.reading)?.paper?.store.state.content?.passages;
      const section = citation && passages && citedSection(passages, citation);
      return section ? [[id, section.label]] : [];
    };
    const refresh = (): void => setLabels(new Map(notes.flatMap(labelOf)));
    refresh();
    const subscriptions = cited.map(({ id }) => loads.get(id)?.paper?.store.subscribe(refresh));
    return () => subscriptions.forEach((unsubscribe) => unsubscribe?.());
  }, [loads, notes]);
  return labels;
}
