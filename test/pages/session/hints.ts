// Plays a turn by its hints.
import type { Locator } from "playwright-core";

const PRESSES_MAX = 12;

/** Asks for each hint and makes its move, until the rule's failure has been reproduced. */
export async function followHints(player: Locator): Promise<void> {
  const outcome = player.locator(".outcome");
  const won = outcome.getByRole("heading", { name: "You made it fail" });
  const next = outcome.locator(".turn-suggestion").or(outcome.getByRole("button", { name: /^(Hint|Play( on)?)$/ }));
  for (let presses = 0; presses < PRESSES_MAX && !(await won.isVisible()); presses++)
    await next.or(won).first().click();
  await won.waitFor();
}
