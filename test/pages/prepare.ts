// Global setup: checks for a browser before the workers start.
import { ensureChromium } from "#test/editor/chromium";

export const setup = (): void => void ensureChromium();
