// The planner's layout: the season's name, three buttons and the panel of each, the table, and the bar that saves it.
import type { JSX } from "preact";
import { shortcutKey } from "../../platform/shortcuts";
import { useLayoutEffect, useRef } from "preact/hooks";
import { formatCount } from "#base/text";
import { groupFolderName, type seasonTexts } from "#reading/planner/plan";
import { describeDoubleBookings, describeEdits, findProblem } from "#reading/planner/review-plan";
import { type ReadableStore, useStore } from "../../platform/store";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import type { Actions, PlannerProps } from "./actions";
import { TextField } from "./fields";
import { ImportPanel } from "./import-panel";
import { PaperPicker } from "./paper-picker";
import { Schedule } from "./schedule";
import { heldCount } from "./source-bar";
import type { Panel, Planning, State } from "./state";
import { WebsiteFields } from "./website-fields";
import { WhenFields } from "./when-fields";
import { BookFields } from "./book-fields";

interface PageProps {
  readonly store: ReadableStore<State>;
  readonly actions: Actions;
}

const panels: readonly {
  readonly id: Panel;
  readonly title: string;
  readonly Content: (props: PlannerProps) => JSX.Element;
}[] = [
  { id: "papers", title: "Add papers", Content: PaperPicker },
  { id: "import", title: "Paste or import", Content: ImportPanel },
  { id: "settings", title: "Time, place and website", Content: Settings },
];

/** The rows mark any further ones. */
const doubleBookingsMax = 3;

export function PlannerPage({ store, actions }: PageProps): JSX.Element {
  const state = useStore(store);
  if (state.screen === "loading") return <Alert kind="banner" text={state.warning} />;
  const props = { state, actions };
  const panel = panels.find(({ id }) => id === state.panel);
  return (
    <div class="planner">
      <div class="sheet" inert={state.isSaving}>
        <Heading {...props} />
        {panel && (
          <section class="card panel" aria-label={panel.title}>
            <panel.Content {...props} />
          </section>
        )}
        <BookFields {...props} />
        <Schedule {...props} />
      </div>
      <Alert kind="banner" text={state.warning} />
      <Alert
        kind="banner"
        text={describeDoubleBookings(state.plan).slice(0, doubleBookingsMax).join(" ") || undefined}
      />
      <Footer {...props} />
    </div>
  );
}

const bind = ({ state, actions }: PlannerProps, field: (typeof seasonTexts)[number]) => ({
  value: state.plan[field],
  change: (text: string) => actions.edit({ kind: "set", field, text }),
});

function Heading(props: PlannerProps): JSX.Element {
  const { state, actions } = props;
  const buttons = useRef<HTMLDivElement>(null);
  // A panel that closes or gives way takes the focus with it.
  const shown = useRef(state.panel);
  useLayoutEffect(() => {
    const index = panels.findIndex(({ id }) => id === (state.panel ?? shown.current));
    if (shown.current !== state.panel && document.activeElement === document.body)
      buttons.current?.querySelectorAll("button")[index]?.focus();
    shown.current = state.panel;
  }, [state.panel]);
  const name = (label: string, field: "group" | "title", placeholder: string): JSX.Element => {
    const { value, change } = bind(props, field);
    return (
      <input
        class="cell"
        aria-label={label}
        {...{ value, placeholder }}
        onInput={({ currentTarget }) => change(currentTarget.value)}
      />
    );
  };
  return (
    <header>
      <h1 class="visually-hidden">
        {state.season === undefined ? "New season" : `Schedule: ${state.stored.plan.title}`}
      </h1>
      <div class="names">
        {name("Group", "group", "Your group’s name")}
        <span aria-hidden="true">·</span>
        {name("Season", "title", "Season")}
      </div>
      <div ref={buttons} class="buttons push">
        {panels.map(({ id, title }) => (
          <Button
            key={id}
            aria-expanded={state.panel === id}
            onClick={() => actions.showPanel(state.panel === id ? undefined : id)}
          >
            {title}…
          </Button>
        ))}
      </div>
    </header>
  );
}

function Settings(props: PlannerProps): JSX.Element {
  const { state, actions } = props;
  return (
    <>
      <WhenFields {...props} />
      <div class="fields contact">
        <TextField label="Room" placeholder="Optional" hint="This appears on the website." {...bind(props, "where")} />
        <TextField
          label="Call link"
          placeholder="Optional, with any passcode"
          hint="A public season keeps it off its website and out of Git."
          {...bind(props, "call")}
        />
      </div>
      <div class="fields contact">
        <TextField
          label="Members send questions to"
          placeholder="An email address, or a link to a chat channel"
          hint="This address appears on the website."
          {...bind(props, "ask")}
        />
      </div>
      <WebsiteFields {...props} />
      <div class="fields contact">
        <TextField
          label="The website’s address"
          placeholder="https://"
          hint="Messages for the chat link to it."
          {...bind(props, "site")}
        />
      </div>
      {state.season !== undefined && (
        <p>
          <Button variant="link" onClick={() => actions.goTo("another")}>
            Start another season
          </Button>
        </p>
      )}
    </>
  );
}

function Destination({ state: { folder, plan }, actions }: PlannerProps): JSX.Element {
  return (
    <p class="meta">
      Nothing is written until you save, to the folder <b>{folder ?? groupFolderName(plan.group)}</b>
      {folder === undefined && " in your home folder"}.{" "}
      <Button variant="link" onClick={actions.chooseFolder}>
        Change…
      </Button>{" "}
      {plan.meetings.length === 0 && (
        <Button variant="link" onClick={() => actions.goTo("folder")}>
          Open an existing group…
        </Button>
      )}
    </p>
  );
}

function findObstacle({ season, plan, pasted, pending, rejected }: Planning): string | undefined {
  if (season === undefined && pasted.trim() !== "") return "Add the pasted papers first";
  if (pending?.needsDateOrder) return "Choose whether the day or the month comes first";
  if (rejected.length > 0) return "Correct the marked date, or press Escape in its cell";
  return findProblem(plan, season === undefined);
}

function Footer(props: PlannerProps): JSX.Element {
  const { state, actions } = props;
  const { stored, plan, pending, history, isSaving } = state;
  const isNew = state.season === undefined;
  const edits = isNew
    ? ""
    : describeEdits(stored.plan, plan) || (pending ? "No date, paper or presenter changes." : "");
  const isSaved = !isNew && edits === "" && state.rejected.length === 0;
  const problem = findObstacle(state);
  const obstacle = isSaving ? "Saving…" : isSaved ? undefined : problem;
  const forward = obstacle !== undefined ? undefined : isSaved ? () => actions.goTo("publish") : actions.save;
  useShortcuts(forward, isSaving ? undefined : actions.undo, actions.save);
  return (
    <footer>
      {isNew ? (
        <Destination {...props} />
      ) : (
        <p class="meta" role="status">
          {isSaved
            ? "Everything is saved. Publishing writes a website for you to preview, and uploads nothing."
            : edits}
        </p>
      )}
      <span id="obstacle" class="meta">
        {obstacle}
      </span>
      {(edits !== "" || pending) && (
        <Button variant="link" disabled={isSaving} onClick={actions.discard}>
          Discard changes
        </Button>
      )}
      {isSaved && <Button onClick={actions.copyAnnouncement}>Copy the announcement</Button>}
      <Button
        aria-disabled={isSaving || history.length === 0}
        aria-keyshortcuts="Control+Z Meta+Z"
        onClick={isSaving ? undefined : actions.undo}
      >
        Undo
      </Button>
      <Button
        variant="primary"
        class="large"
        aria-disabled={!forward}
        aria-describedby="obstacle"
        aria-keyshortcuts="Control+Enter Meta+Enter"
        onClick={forward}
      >
        {isNew
          ? `Save ${plan.meetings.length === 0 ? "the season" : formatCount(heldCount(plan), "meeting")}`
          : isSaved
            ? "Publish the website"
            : "Save changes"}
      </Button>
    </footer>
  );
}

/** Ctrl+Enter presses the main button, or saves from within a cell. Ctrl+Z leaves unread text to its field. */
function useShortcuts(forward: (() => void) | undefined, undo: (() => void) | undefined, save: () => void): void {
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { key, target, ctrlKey, metaKey, shiftKey, repeat } = event;
      if (!(ctrlKey || metaKey) || shiftKey || !(target instanceof HTMLElement)) return;
      const isTyping = target.matches("[data-is-typing]");
      if (key === "Enter" && !repeat && isTyping) {
        target.blur();
        save();
      } else if (key === "Enter" && !repeat) forward?.();
      else if (
        shortcutKey(event) === "z" &&
        !isTyping &&
        !(target instanceof HTMLTextAreaElement && !target.matches(".cell") && target.value !== "")
      )
        undo?.();
      else return;
      // Otherwise the editor would undo the field's text as well.
      event.preventDefault();
      event.stopPropagation();
    };
    document.addEventListener("keydown", onKey);
    return () => document.removeEventListener("keydown", onKey);
  });
}
