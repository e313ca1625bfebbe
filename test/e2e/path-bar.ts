// Drives the bar at the bottom of a session, in any page or frame.
import type { Frame, Locator, Page } from "playwright-core";

/** The name of the current part, with its count. */
export const currentPart = (reader: Frame | Page): Locator => reader.locator(".path-track > [aria-current]");

/** Opens the list of all steps, unless it is open already. */
export async function stepList(reader: Frame | Page): Promise<Locator> {
  if ((await currentPart(reader).getAttribute("aria-expanded")) !== "true") await currentPart(reader).click();
  const list = reader.locator(".path-steps");
  await list.waitFor();
  return list;
}

/** Goes to the first step with this name, such as "The paper: §2.1", "question 1, done" or "My brief". */
export async function openStep(reader: Frame | Page, name: string | RegExp): Promise<void> {
  await (await stepList(reader)).getByRole("button", { name }).first().click();
}

/** Returns to the first screen: the guide, or the head of a session that has none. */
export const openOverview = (reader: Frame | Page): Promise<void> => openStep(reader, /^The (guide|session)$/);

export async function countDoneSteps(reader: Frame | Page): Promise<number> {
  const count = await (await stepList(reader)).getByRole("button", { name: /, done(\.|$)/ }).count();
  await currentPart(reader).click();
  return count;
}
