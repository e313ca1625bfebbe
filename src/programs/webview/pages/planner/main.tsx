// The entry point of the page that plans and edits a season.
import { render } from "preact";
import { plannerHostContract, plannerPageContract } from "#programs/wire/planner";
import { connectToHost } from "../../platform/connection";
import { pageElement } from "../../platform/html-element";
import { createStore } from "../../platform/store";
import { type Actions, createActions } from "./actions";
import { focusDate } from "./cell";
import { PlannerPage } from "./planner-page";
import { initialState, update } from "./state";

const store = createStore(initialState, update);
const connection = connectToHost(
  plannerPageContract,
  {
    filesChanged: (stored) => {
      store.dispatch({ kind: "filesChanged", stored });
      actions.mergeAgain();
    },
    importSource: (source) => actions.importSource(source),
    addPapers: ({ papers, target }) => actions.addPapers(papers, target),
    editMeeting: ({ key }) => void requestAnimationFrame(() => focusDate(key)),
  },
  plannerHostContract,
);
const actions: Actions = createActions(store, connection);
render(<PlannerPage store={store} actions={actions} />, pageElement());
actions.start();
