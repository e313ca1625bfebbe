// The planner's layout: the season's fields, the papers beside the schedule, and the bar that saves them.
import type { JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { groupFolderName, type seasonTexts } from "../../../reading/planner/plan";
import { describeEdits, findProblem } from "../../../reading/planner/review-plan";
import { Icon } from "../../../views/icon";
import { type ReadableStore, useStore } from "../../platform/store";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import type { Actions, PlannerProps } from "./actions";
import { TextField } from "./fields";
import { PaperPicker } from "./paper-picker";
import { Schedule } from "./schedule";
import type { State } from "./state";
import { WebsiteFields } from "./website-fields";
import { WhenFields } from "./when-fields";

interface PageProps {
  readonly store: ReadableStore<State>;
  readonly actions: Actions;
}

export function PlannerPage({ store, actions }: PageProps): JSX.Element {
  const state = useStore(store);
  if (state.screen === "loading") return <Alert kind="banner" text={state.warning} />;
  const props = { state, actions };
  const bind = (field: (typeof seasonTexts)[number]) => ({
    value: state.plan[field],
    change: (text: string) => actions.edit({ kind: "set", field, text }),
  });
  return (
    <div class="planner">
      <div class="sheet" inert={state.isSaving}>
        <Heading {...props} />
        <div class="column">
          <div class="fields names">
            <TextField label="Group" placeholder="Your group’s name" {...bind("group")} />
            <TextField label="Season" {...bind("title")} />
          </div>
          <PaperPicker {...props} />
        </div>
        <div class="column">
          <WhenFields {...props} />
          <Schedule {...props} />
          <div class="fields contact">
            <TextField
              label="Room or call link"
              placeholder="Optional"
              hint="Anyone who can see the group’s folder can read a call link."
              {...bind("where")}
            />
            <TextField
              label="Members send questions to"
              placeholder="A chat channel, email address or GitHub repository"
              hint="This address appears on the website."
              {...bind("ask")}
            />
          </div>
          <WebsiteFields {...props} />
        </div>
      </div>
      <Alert kind="banner" text={state.warning} />
      {state.season === undefined ? <CreateBar {...props} /> : <SaveBar {...props} />}
    </div>
  );
}

function Heading({ state: { season, stored }, actions: { goTo } }: PlannerProps): JSX.Element {
  return (
    <header>
      <h1>{season === undefined ? "Plan a season" : `Plan ${stored.plan.title}`}</h1>
      {season === undefined ? (
        <p class="meta push">
          Already have a schedule?{" "}
          <Button variant="link" onClick={() => goTo("import")}>
            Import its page
          </Button>{" "}
          or{" "}
          <Button variant="link" onClick={() => goTo("folder")}>
            open your group’s folder
          </Button>
          .
        </p>
      ) : (
        <Button variant="link" class="push" onClick={() => goTo("another")}>
          <Icon name="plus" />
          Start another season
        </Button>
      )}
    </header>
  );
}

function CreateBar({ state: { stored, plan, pasted, folder, isSaving }, actions }: PlannerProps): JSX.Element {
  const problem = pasted.trim() === "" ? findProblem(stored.plan, plan, true) : "Add the pasted papers first";
  return (
    <footer>
      <p class="meta">
        Saves to the folder <b>{folder ?? groupFolderName(plan.group)}</b>
        {folder === undefined && " in your home folder"}.{" "}
        <Button variant="link" onClick={actions.chooseFolder}>
          Change…
        </Button>{" "}
        Nothing is published yet.
      </p>
      <Forward label="Create the season" obstacle={isSaving ? "Saving…" : problem} press={actions.save} />
    </footer>
  );
}

function SaveBar({ state: { stored, plan, discarded, isSaving }, actions }: PlannerProps): JSX.Element {
  const edits = describeEdits(stored.plan, plan);
  const obstacle = isSaving ? "Saving…" : findProblem(stored.plan, plan, false);
  const settled = discarded
    ? "Your changes were discarded."
    : "Everything is saved. Publishing writes a website for you to preview, and uploads nothing.";
  return (
    <footer>
      <p class="meta" role="status">
        {edits || settled}
      </p>
      {(edits !== "" || discarded) && (
        <Button variant="link" disabled={isSaving} onClick={discarded ? actions.undo : actions.discard}>
          {discarded ? "Undo" : "Discard changes"}
        </Button>
      )}
      {edits === "" ? (
        <Forward label="Publish the website" obstacle={undefined} press={() => actions.goTo("publish")} />
      ) : (
        <Forward label="Save changes" obstacle={obstacle} press={actions.save} />
      )}
    </footer>
  );
}

interface ForwardProps {
  readonly label: string;
  /** Why the button cannot be pressed. */
  readonly obstacle: string | undefined;
  readonly press: () => void;
}

function Forward({ label, obstacle, press }: ForwardProps): JSX.Element {
  const act = obstacle === undefined ? press : undefined;
  useLayoutEffect(() => {
    const onKey = ({ key, ctrlKey, metaKey, repeat }: KeyboardEvent): void => {
      if (key === "Enter" && (ctrlKey || metaKey) && !repeat) act?.();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, [act]);
  return (
    <>
      <span id="obstacle" class="meta">
        {obstacle}
      </span>
      <Button
        variant="primary"
        class="large"
        aria-disabled={!act}
        aria-describedby="obstacle"
        aria-keyshortcuts="Control+Enter Meta+Enter"
        onClick={act}
      >
        {label}
        <Icon name="forward" />
      </Button>
    </>
  );
}
