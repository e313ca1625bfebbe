// The entry point of the Library page.
import { render } from "preact";
import { libraryHostContract, libraryPageContract } from "#programs/wire/library";
import { connectToHost } from "../../platform/connection";
import { pageElement } from "../../platform/html-element";
import { createStore } from "../../platform/store";
import { createActions } from "./actions";
import { LibraryPage } from "./library-page";
import { initialState, update } from "./state";

const connection = connectToHost(
  libraryPageContract,
  {
    changed: (content): void => store.dispatch({ kind: "loaded", content }),
    showTab: ({ tab }): void => store.dispatch({ kind: "reset", tab }),
  },
  libraryHostContract,
);
const store = createStore(initialState(connection.savedState), update);
store.subscribe(() => connection.saveState(store.state.view));
const actions = createActions(store, connection);
render(<LibraryPage store={store} actions={actions} />, pageElement());
actions.start();
