// Loads a reading's remarks, and keeps the state of their pictures.
import { useEffect, useState } from "preact/hooks";
import { memoize } from "#base/maps";
import type { PathReading } from "#reading/path/path";
import { movesPicture, noRemarks, type Remark, type Remarks } from "#reading/remarks/remark";
import type { Commentary } from "#programs/wire/commentary";
import { loadPaperStyles } from "../../pdf/load-viewer";
import { RemarkPacing } from "../../pdf/remarks/remark-pacing";
import { useStore } from "../../platform/store";
import { announceFailure } from "../../ui/status";
import { commentaryChanges } from "../commentary-changes";
import type { PathHost } from "../step-props";

/** Has none until they have arrived. They are requested again when they are edited. */
export function useRemarks(host: PathHost, { id, hasRemarks, remarksVersion }: PathReading): Remarks {
  const [loaded, setLoaded] = useState<{ readonly id: string; readonly remarks: Remarks }>();
  useEffect(() => {
    let isWanted = true;
    const keep = ([remarks]: readonly [Remarks, unknown]): void => void (isWanted && setLoaded({ id, remarks }));
    if (hasRemarks) announceFailure(Promise.all([host.remarks(id), loadPaperStyles()]).then(keep));
    return () => void (isWanted = false);
  }, [id, hasRemarks, remarksVersion]);
  return hasRemarks && loaded?.id === id ? loaded.remarks : noRemarks;
}

export interface OwnCommentary {
  /** False until the editor has answered, and on a website, which has nowhere to keep a commentary. */
  readonly isKnown: boolean;
  readonly commentary?: Commentary | undefined;
}

/** A remark that has not changed keeps its identity, and with it its place in its walkthrough. */
function reusing(before: Commentary | undefined, commentary: Commentary): Commentary {
  const known = new Map(before?.remarks.remarks.map((remark) => [JSON.stringify(remark), remark]));
  const remarks = commentary.remarks.remarks.map((remark) => known.get(JSON.stringify(remark)) ?? remark);
  return { ...commentary, remarks: { ...commentary.remarks, remarks } };
}

/** Returns the commentary that a model has drafted for this reader, on a reading that has no other remarks. */
export function useOwnCommentary({ editor }: PathHost, { id, title, hasRemarks }: PathReading): OwnCommentary {
  const [loaded, setLoaded] = useState<OwnCommentary & { readonly id: string }>();
  const changes = useStore(commentaryChanges);
  useEffect(() => {
    if (!editor || hasRemarks) return undefined;
    let isWanted = true;
    const load = async (): Promise<void> => {
      const { commentary } = await editor("commentary", { reading: id });
      if (commentary) await loadPaperStyles();
      if (isWanted)
        setLoaded((before) => ({
          id,
          isKnown: true,
          commentary: commentary && reusing(before?.commentary, commentary),
        }));
    };
    announceFailure(load());
    return () => void (isWanted = false);
  }, [id, title, hasRemarks, changes]);
  return !hasRemarks && loaded?.id === id ? loaded : { isKnown: false };
}

/** A walkthrough that is shown as a list is a single step. */
const pacings = memoize(
  (remark: Remark) =>
    new RemarkPacing(
      remark.scene.phrases?.length ?? 0,
      remark.walkthrough.slice(0, movesPicture(remark) ? undefined : 1),
    ),
);
const idle = new RemarkPacing(0);

export const pacingOf = (remark: Remark | undefined): RemarkPacing => (remark ? pacings(remark) : idle);

/** Returns the pacing of the remark that has the pane. Its picture is at rest again when the reader comes back. */
export function useCurrentPacing(remark: Remark | undefined): RemarkPacing {
  const pacing = pacingOf(remark);
  useEffect(() => pacing.play, [pacing]);
  return pacing;
}
