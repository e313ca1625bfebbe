// What a running order is built from, besides the agenda: the paper, its remarks, and the presenter's own work.
import { useEffect, useMemo, useState } from "preact/hooks";
import { pictureMenu } from "#reading/ask/pictures";
import { figuresAskedAbout } from "#reading/meeting/note-spots";
import type { Material } from "#reading/meeting/running-order";
import { noRemarks, type Remarks } from "#reading/remarks/remark";
import type { PaperState } from "../pdf/paper-state";
import { createStore, type ReadableStore, useStore } from "../platform/store";
import { commentaryChanges } from "../session/commentary-changes";
import { useLoaded } from "../ui/use-loaded";
import type { ScreenProps } from "./meeting-model";
import { presentableNotes } from "./own-stops";

type Props = Pick<ScreenProps, "agenda" | "papers" | "guides" | "loadRemarks" | "loadCommentary" | "notes">;

const noPaper = createStore<PaperState | undefined, never>(undefined, (state) => state);

/** Returns the group's remarks or else the presenter's commentary. Has none until they have arrived. */
function useRemarks({ guides, loadRemarks, loadCommentary }: Props, reading: string) {
  const version = guides.readings.find(({ id }) => id === reading)?.remarksVersion;
  const changes = useStore(commentaryChanges);
  const { value, error } = useLoaded(
    async (): Promise<Remarks> =>
      version !== undefined ? loadRemarks(reading) : (reading !== "" && (await loadCommentary(reading))) || noRemarks,
    `${reading} ${version ?? `own ${changes}`}`,
  );
  // A commentary that is still being written must not leave the order each time that it grows.
  const [last, setLast] = useState<{ readonly reading: string; readonly remarks: Remarks }>();
  useEffect(() => void (value && setLast({ reading, remarks: value })), [value]);
  const loaded = value ?? (last?.reading === reading && version === undefined ? last.remarks : undefined);
  return {
    ...(loaded ?? noRemarks),
    hasRemarksLoaded: (loaded ?? error) !== undefined,
    hasPersonalRemarks: version === undefined,
  };
}

/** Takes only the file, its text and its figures' runs from the reader's viewer, which stays off the screen. */
export function useMaterial(props: Props) {
  const { agenda, papers } = props;
  const [chosen, choose] = useState<string>();
  const reading = chosen ?? agenda.papers[0]?.id ?? "";
  useEffect(() => void (reading !== "" && papers.open(reading)), [reading]);
  const load = useStore(papers.loads).get(reading);
  const store: ReadableStore<PaperState | undefined> = load?.paper?.store ?? noPaper;
  const {
    content,
    names,
    mentions,
    file = { kind: load || reading === "" ? "missing" : "loading", sentence: load?.error ?? "" } as const,
    link,
    savedArticle,
    stated,
  } = useStore(store) ?? {};
  const { paper, runs } = useMemo(
    (): Pick<Material, "paper" | "runs"> => ({
      paper: content && names && { passages: content.passages, labels: names },
      runs: (mentions ?? []).flatMap(({ place, leadsTo }) =>
        leadsTo.kind === "lab" && leadsTo.target.scenario
          ? { place, target: { lab: leadsTo.target.lab, scenario: leadsTo.target.scenario } }
          : [],
      ),
    }),
    [content, names, mentions],
  );
  const commentary = useRemarks(props, reading);
  const { remarks } = commentary;
  const notes = useMemo(() => presentableNotes(props.notes), [props.notes]);
  const askedFigures = useMemo(() => {
    const onPaper = notes.filter(({ citation }) => (citation?.reading ?? reading) === reading);
    return paper ? figuresAskedAbout(paper, onPaper) : [];
  }, [paper, notes]);
  const pictures = useMemo(() => {
    const switches = props.guides.scenes.flatMap((scene) => scene.switches);
    const rules = [...(stated?.rules ?? []), ...switches].map(({ lab, id }) => ({ lab, id, statement: "" }));
    return pictureMenu({ floats: paper?.passages.floats ?? [], remarks, rules });
  }, [paper, remarks, stated]);
  const listed = agenda.papers.find(({ id }) => id === reading);
  return {
    ...commentary,
    paper,
    runs,
    notes,
    askedFigures,
    pictures,
    reading,
    guide: listed?.guide,
    isArticle: listed?.isArticle === true || savedArticle !== undefined,
    original: listed?.link ?? savedArticle?.link,
    choose,
    file,
    pdf: content?.pdf,
    download: link ? load?.paper?.actions.download : undefined,
    readPage: load?.paper?.actions.readPage,
  };
}
