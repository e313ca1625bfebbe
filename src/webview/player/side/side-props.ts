// What the side panel's pages receive.
import type { Presenter } from "../../../views/presenter";
import type { GuessStore } from "../proposals/guesses";
import type { PlayerHandle } from "../search/break-rule";

export interface SideProps extends PlayerHandle {
  readonly presenter: Presenter;
  readonly guesses: GuessStore;
}
