// The entry point of the simulation page.
import { render } from "preact";
import { labCoreContract, labEditorContract, labPageContract } from "#programs/wire/lab";
import type { RpcHandlers } from "#programs/wire/rpc";
import { connectToHost } from "../../platform/connection";
import { takeOver } from "../../platform/first-paint";
import { htmlElement, pageElement } from "../../platform/html-element";
import { loadStyles } from "../../platform/load-styles";
import { createStore } from "../../platform/store";
import { poolWinsThrough } from "../../platform/wins";
import type { AskedRun } from "../../player/asked-run";
import { enableUserLabs, isPrivateLab, loadLab, loadWorkerSource } from "../../player/code/lab-code";
import { describeProblem } from "../../player/code/user-code";
import { FirstLayoutContext, measureFirstLayout } from "../../player/first-layout";
import { loadAsk } from "../../session/ask/load-ask";
import { announceFailure } from "../../ui/status";
import { createActions } from "./actions";
import { tabHost, TabState } from "./host";
import { SimulationPage } from "./simulation-page";
import { initialState, update } from "./state";
import { UserLabBar } from "./user-lab-bar";

const handlers: RpcHandlers<typeof labPageContract> = {
  show: (target) => actions.show(target),
  shownRun: () => ({ run: actions.run.linked() ?? null }),
  codeChanged: (code) => actions.changeCode(code),
  codeFailed: ({ reason, place }) => actions.rejectCode(describeProblem({ reason, ...(place && { place }) })),
};
const store = createStore(initialState, update);
const connection = connectToHost(labPageContract, handlers, labCoreContract, labEditorContract);
const tab = new TabState(connection);
const actions = createActions(store, tabHost(connection, tab));
poolWinsThrough(connection.editor);
enableUserLabs({ codeOf: (lab) => connection.call("codeOf", { lab }), ran: actions.reportTrial });
addEventListener("pagehide", actions.run.save);

async function ask(run: AskedRun): Promise<void> {
  const [{ askInTab }, { thread: saved }] = await Promise.all([
    loadAsk(),
    connection.call("savedThread", {}),
    loadStyles("ask-tab.css"),
  ]);
  const labs = { isPrivateLab, loadLab, loadWorkerSource };
  const isInEditor = connection.editor !== undefined;
  const save = (base: string, thread: string): Promise<void> => connection.call("saveThread", { base, thread });
  askInTab({ labs, isInEditor, take: actions.show, kept: tab.questions, keep: tab.keepQuestions, saved, save }, run);
}

// The bar has a root of its own, because the simulation fills the page's element.
const bar = htmlElement("div", { className: "user-lab-bar" });
pageElement().before(bar);
render(<UserLabBar store={store} actions={actions} />, bar);
render(
  <FirstLayoutContext.Provider value={measureFirstLayout()}>
    <SimulationPage store={store} actions={actions} ask={(run) => announceFailure(ask(run))} />
  </FirstLayoutContext.Provider>,
  pageElement(),
);
void actions.start().then(takeOver);
