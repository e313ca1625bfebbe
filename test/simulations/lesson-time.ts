// Estimates how long a lesson takes a reader who goes down every dead end.
import { expect } from "vitest";

const WORDS_PER_MINUTE = 200;
/** The time that it takes to choose a move and watch it. */
const MOVE_SECONDS = 6;

export function expectAboutFourMinutes(text: string, moves: number): void {
  const minutes = text.split(/\s+/).length / WORDS_PER_MINUTE + (moves * MOVE_SECONDS) / 60;
  expect(minutes).toBeGreaterThan(3);
  expect(minutes).toBeLessThan(5);
}
