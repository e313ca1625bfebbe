// The player's header: the simulation's name, its acts, runs and rules, and the ⋯ menu.
import type { ComponentChildren, JSX } from "preact";
import { type Presenter, shortTitle } from "#simulator/views/presenter";
import { StatusIcon } from "#simulator/views/properties-view.tsx";
import { verdictText } from "#simulator/views/verdicts";
import type { LinkingSentence } from "#programs/wire/lab";
import { IconButton } from "../ui/button";
import { type Achievements, actsOf } from "./acts";
import { showAllLabel } from "./frame/disclosure";
import { OptionsMenu, type RenderOption } from "./frame/options-menu";
import { ActTabs, SimulationName } from "./frame/parts";
import { headerVerdict } from "./header-verdict";
import { proposalTitle } from "./proposals/guesses";
import { RunMenu } from "./run-menu";
import type { SharePort } from "./share/share";
import { ShareButton } from "./share/share-button";
import { RulesToggle, sideTitles } from "./side/side-panel";
import { openTab } from "./state/opening";
import { type PlayerState, type SetState, turnIn, proposalIn } from "./state/player-state";
import { aboutTool } from "./tools/tools";

/** What the player's owner decides about the header. */
export interface HeaderParts {
  /**
   * A "page" player has the window and its keys to itself. An "inline" player fills the space that a page gives it,
   * and leaves the title and the primary button to that page.
   */
  readonly fit: "page" | "inline";
  /** Whether a "page" player shares the window with a text. It then handles keys only while it has the focus. */
  readonly isBesideText?: boolean | undefined;
  /** The last item of the ⋯ menu. Its label is computed when the menu opens. */
  readonly link?: (() => { readonly label: string; readonly follow: () => void }) | undefined;
  /** Shares runs and saves exports. */
  readonly port?: SharePort | undefined;
}

interface HeaderProps extends HeaderParts, Achievements {
  readonly state: PlayerState;
  /** Closes an open proposal before it makes a change. */
  readonly setState: SetState;
  readonly presenter: Presenter;
  /** Whether the account or the rules have a column of their own. */
  readonly hasColumn: boolean;
  /** Withholds the verdict, the rules, the settings and the tools, which could give an answer away. */
  readonly isDiscreet: boolean;
  /** Given while a lesson withholds the runs, the rules and the tools. */
  readonly showAll: (() => void) | undefined;
  /** The options that only change how the run is shown. */
  readonly children: ComponentChildren;
}

export function PlayerHeader(props: HeaderProps): JSX.Element {
  const { state, setState, presenter, fit, hasColumn, isDiscreet, children } = props;
  const hasTitle = fit === "page";
  const Tag = hasTitle ? "header" : "div";
  const hasMenus = hasTitle && !props.showAll;
  const isJudging = proposalIn(state) !== undefined;
  const acts = actsOf(state, props).map((act) => ({ ...act, choose: () => setState(act.begin) }));
  return (
    <Tag class={hasTitle ? "lab-header" : "lab-header floating"}>
      {hasTitle && <SimulationName title={state.lab.title} />}
      {hasTitle && (isJudging ? <span class="acts">{proposalTitle}</span> : <ActTabs acts={acts} />)}
      {hasTitle && isJudging && (
        <IconButton name="Close the question" icon="close" press={() => setState((same) => same)} />
      )}
      {!isDiscreet && !isJudging && !hasTitle && turnIn(state)?.challenge === undefined && <Verdict {...props} />}
      {hasMenus && <RunMenu {...{ state, setState, presenter }} offersTools={!isDiscreet} />}
      {hasMenus && !hasColumn && <RulesToggle {...{ state, setState }} isWithheld={isDiscreet} />}
      <OptionsMenu>{(option) => (isDiscreet ? children : <Options {...props} option={option} />)}</OptionsMenu>
    </Tag>
  );
}

/** The menu is the same whether the reader is watching, taking their turn or judging a proposal. */
function Options({ option, ...props }: HeaderProps & { readonly option: RenderOption }): JSX.Element {
  const { state, setState, fit, port, link, showAll, children } = props;
  const hasRulesButton = fit === "page" && !props.hasColumn && !showAll;
  const last = link?.();
  return (
    <>
      {showAll && option(showAllLabel, showAll)}
      {!hasRulesButton && option(sideTitles.rules, () => setState((prev) => ({ ...prev, side: "rules" })))}
      {children}
      {port && <ShareButton {...{ state, setState, port }} />}
      {option(aboutTool.title, () => setState((prev) => openTab(prev, aboutTool.id)))}
      {last && option(last.label, last.follow)}
    </>
  );
}

type VerdictProps = Pick<HeaderProps, "state" | "setState" | "presenter" | "fit">;

/** Beside a text, the caption is enough to report a failure. */
export function Verdict({ state, setState, presenter, fit }: VerdictProps): JSX.Element | null {
  const report = headerVerdict(state, presenter);
  if (!report || (fit === "inline" && report.status === "violated")) return null;
  const { status, title } = report;
  const text = status === "violated" ? "fails" : verdictText(report);
  return (
    <button
      type="button"
      class={`verdict is-${status}`}
      title={title}
      aria-label={`${text}: “${shortTitle(title)}”`}
      onClick={() => setState((prev) => openTab(prev, "properties"))}
    >
      <StatusIcon status={status} /> {text}
    </button>
  );
}

export const sessionLinkLabel = (sentence: LinkingSentence | undefined): string =>
  sentence ? "Show in session" : "Open session";
