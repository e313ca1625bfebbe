// The Share button, its menu, and a status message that stays until the user moves on.
import type { JSX } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import { MenuButton } from "../../ui/menu";
import { PaneSharing } from "../frame/pane-sharing";
import { pause } from "../state/playback";
import type { PlayerState, StateProps } from "../state/player-state";
import { type ExportFormat, type ShareFormat, shareOrExport, type DiagramExportFormat, type SharePort } from "./share";

interface Item {
  readonly what: ShareFormat | ExportFormat | DiagramExportFormat;
  readonly group: "run" | "export";
  readonly title: string;
  readonly small?: string;
}

/** Returns the menu items. An exported diagram shows both runs of a comparison. */
function itemsFor({ compared }: PlayerState): readonly Item[] {
  const [both, one] = compared ? [{ small: "both runs of the comparison" }, { small: "current run only" }] : [{}, {}];
  return [
    { what: "link", group: "run", title: "Copy Link", small: "opens this run at this step" },
    { what: "fence", group: "run", title: "Copy as Code Block", small: "for notes, sessions and other Markdown files" },
    { what: "file", group: "run", title: "Save Run…" },
    { what: "scene svg", group: "export", title: "Export Picture as SVG…", ...one },
    { what: "scene png", group: "export", title: "Export Picture as PNG…", ...one },
    { what: "svg", group: "export", title: "Export Diagram as SVG…", ...both },
    { what: "png", group: "export", title: "Export Diagram as PNG…", ...both },
    { what: "json", group: "export", title: "Export Trace as JSON…", ...one },
    { what: "shiviz", group: "export", title: "Export Log for ShiViz…", ...one },
  ];
}

interface ShareProps extends StateProps {
  readonly port: SharePort;
}

export function ShareButton({ state, setState, port }: ShareProps): JSX.Element {
  const [status, setStatus] = useState("");
  useEffect(() => setStatus(""), [state.cursor, state.setup]);
  const choose = (what: Item["what"]): void => {
    const paused = pause(state);
    setState(pause);
    setStatus("");
    shareOrExport(paused, what, port).then(setStatus, (error: unknown) => setStatus(errorMessage(error)));
  };
  const items = [
    ...itemsFor(state).map((item) => ({ ...item, choose: () => choose(item.what) })),
    ...useContext(PaneSharing),
  ];
  return (
    <>
      <MenuButton label="Share" class="submenu" items={items} />
      <p class="share-said" role="status">
        {status}
      </p>
    </>
  );
}
