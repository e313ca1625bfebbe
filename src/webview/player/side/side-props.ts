// What the side panel's pages receive.
import type { Presenter } from "../../../views/presenter";
import type { GuessStore } from "../proposals/guesses";
import type { PlayerHandle } from "../search/break-rule";
import type { Records } from "../turn/records";

export interface SideProps extends PlayerHandle {
  readonly presenter: Presenter;
  readonly records: Records;
  readonly guesses: GuessStore;
}
