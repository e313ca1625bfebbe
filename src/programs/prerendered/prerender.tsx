// Renders a session's first screen as HTML, from the components that the page script later attaches to.
import { renderToString } from "preact-render-to-string";
import type { Prerendered } from "#reading/page/session-header";
import { composePage } from "#reading/path/compose-page";
import { hasStage } from "#reading/path/guide-scenes";
import { outlineOf } from "#reading/path/outline";
import { hasGuide } from "#reading/path/path";
import type { PathProgress } from "#reading/path/progress";
import { trackOf } from "#reading/path/track";
import { coverKey, type Covers } from "#reading/scenes/cover-key";
import type { Session } from "#reading/model/session";
import { loadingForward, nextPartLabel, PartButtons, PathBar, readOnLabel } from "./path-bar";
import { headerSlots } from "./header-slots";

export const prerenderPage = (progress: PathProgress, covers: Covers, zone: string): Prerendered => ({
  zone,
  progress,
  cover: (scene, casts) => covers[coverKey(scene, casts)],
  slots: (context) => {
    const slots = headerSlots({ ...context, progress, path: composePage(context.full, progress) });
    return (name) => renderToString(slots[name]);
  },
});

/** If a step is open, its empty frame hides the guide, which would otherwise flash before the step has loaded. */
export function prerenderBar(session: Session, progress: PathProgress): string {
  const full = outlineOf(session);
  const path = trackOf(composePage(full, progress), {}, progress);
  const [first] = path.steps;
  if (!first) return "";
  const { isOpen } = progress;
  const onward = hasGuide(path) ? { label: readOnLabel, scrolls: true } : { label: nextPartLabel(first, path) };
  return renderToString(
    <div class={["path", isOpen && "open", hasStage(full) && "beside-stage"].filter(Boolean).join(" ")}>
      {isOpen && <div class="path-body" />}
      <PathBar forward={isOpen ? loadingForward : { ...onward, act: () => {} }}>
        {!isOpen && <PartButtons {...{ path, progress }} current="guide" />}
      </PathBar>
    </div>,
  );
}
