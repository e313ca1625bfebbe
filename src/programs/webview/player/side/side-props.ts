// What the side panel's pages receive.
import type { Presenter } from "#simulator/views/presenter";
import type { GuessStore } from "../proposals/guesses";
import type { PlayerAccess } from "../search/break-rule";

export interface SideProps extends PlayerAccess {
  readonly presenter: Presenter;
  readonly guesses: GuessStore;
}
