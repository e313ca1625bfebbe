// The entry point of the history view.
import { render } from "preact";
import { historyHostContract, historyPageContract } from "#programs/wire/history";
import { connectToHost } from "../../platform/connection";
import { pageElement } from "../../platform/html-element";
import { createStore } from "../../platform/store";
import { createActions } from "./actions";
import { HistoryPage } from "./page";
import { initialState, update } from "./state";

const store = createStore(initialState, update);
const connection = connectToHost(
  historyPageContract,
  {
    show: (file) => store.dispatch({ kind: "loaded", file }),
  },
  historyHostContract,
);
const actions = createActions(store, connection);
render(<HistoryPage store={store} actions={actions} />, pageElement());
actions.start();
