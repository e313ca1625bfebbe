// A study's ⋯ menu: its further settings, the ways to share or export it, and what it is about.
import type { JSX } from "preact";
import { useContext } from "preact/hooks";
import { studyCsv } from "#simulator/lab-kit/charts/study-csv";
import { chartFileSize, chartToSvg } from "#simulator/views/chart/chart-file";
import type { Drawing } from "#simulator/views/chart/drawing";
import { exhibitCsv } from "#simulator/views/exhibits/exhibit-table";
import type { LinkingSentence } from "#programs/wire/lab";
import { sessionLinkLabel } from "../player/header";
import { showAllLabel } from "../player/frame/disclosure";
import { OptionsMenu } from "../player/frame/options-menu";
import { PaneSharing } from "../player/frame/pane-sharing";
import { MenuButton } from "../ui/menu";
import { announce, announceFailure } from "../ui/status";
import type { SharePort } from "../player/share/share";
import { panelTitles, type StudyPanel } from "./study-panel";
import { type StudyState, shareTitle, shareTargetOf } from "./study-state";
import type { ComputedDrawing } from "./use-drawings";

interface ShareProps {
  readonly state: StudyState;
  /** The chart in the main view. */
  readonly shown: ComputedDrawing | undefined;
  readonly port: SharePort;
}

interface MenuProps extends Omit<ShareProps, "port"> {
  readonly port: SharePort | undefined;
  /** Given while a lesson withholds the other controls. */
  readonly showAll: (() => void) | undefined;
  readonly openPanel: (panel: StudyPanel) => void;
  readonly onRead: ((sentence: LinkingSentence | undefined) => void) | undefined;
  /** The session's sentence about the current finding. */
  readonly sentence: LinkingSentence | undefined;
}

export const StudyMenu = ({ state, shown, port, showAll, openPanel, onRead, sentence }: MenuProps): JSX.Element => (
  <OptionsMenu>
    {(option) => (
      <>
        {showAll && option(showAllLabel, showAll)}
        {option(panelTitles.settings, () => openPanel("settings"))}
        {port && <ShareMenu {...{ state, shown, port }} />}
        {option(panelTitles.about, () => openPanel("about"))}
        {onRead && option(sessionLinkLabel(sentence), () => onRead(sentence))}
      </>
    )}
  </OptionsMenu>
);

function ShareMenu({ state, shown, port }: ShareProps): JSX.Element {
  const after = (work: () => Promise<{ readonly said: string }>) => (): void =>
    announceFailure(work().then(({ said }) => announce(said)));
  const share = (format: "link" | "fence" | "file"): (() => void) =>
    after(() => port.share({ how: format, run: shareTargetOf(state), title: shareTitle(state, format) }));
  const { study, finding } = state;
  const { drawing, samples, run } = shown ?? {};
  const title = `${study.title}: ${finding.title}`;
  const csvOf = ({ table }: Drawing): string =>
    samples ? studyCsv(study, samples) : exhibitCsv({ kind: "table", title, ...table });
  const exported = (kind: "csv" | "svg", of: Drawing): (() => void) =>
    after(async () => {
      const theme = document.body.matches(".vscode-light, .vscode-high-contrast-light") ? "light" : "dark";
      const data =
        kind === "csv" ? csvOf(of) : chartToSvg(of, { size: chartFileSize, theme, title, showsHeadline: true });
      return port.exportAs({ kind, name: `${study.id} ${samples?.question.measure ?? finding.id}`, data });
    });
  const items = [
    { title: "Copy Link", group: "share", choose: share("link") },
    {
      title: "Copy as Code Block",
      small: "for notes, sessions and other Markdown files",
      group: "share",
      choose: share("fence"),
    },
    { title: "Save…", group: "share", choose: share("file") },
    ...(drawing && run?.latest
      ? [
          { title: "Export Data as CSV…", group: "export", choose: exported("csv", drawing) },
          { title: "Export Chart as SVG…", group: "export", choose: exported("svg", drawing) },
        ]
      : []),
    ...useContext(PaneSharing),
  ];
  return <MenuButton label="Share" class="submenu" items={items} />;
}
