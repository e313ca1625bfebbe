// The entry point of the dialog for questions and recaps.
import { render } from "preact";
import { questionsHostContract } from "#programs/wire/meeting";
import { connectToHost } from "../../platform/connection";
import { pageElement } from "../../platform/html-element";
import { createStore } from "../../platform/store";
import { createActions } from "./actions";
import { QuestionsDialog } from "./questions-dialog";
import { initialState, stateToSave, update } from "./state";

const connection = connectToHost({}, {}, questionsHostContract);
const store = createStore(initialState(connection.savedState), update);
store.subscribe(() => connection.saveState(stateToSave(store.state)));
const actions = createActions(store, connection);
render(<QuestionsDialog store={store} actions={actions} />, pageElement());
actions.start();
