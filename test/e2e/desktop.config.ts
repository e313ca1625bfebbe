// Runs the README's first steps in a downloaded desktop VS Code, and saves every screenshot.
import type { ViteUserConfig } from "vitest/config";
import { browserTests } from "../tools/stages/browser-tests.ts";

const shared = browserTests("e2e");

const config: ViteUserConfig = {
  ...shared,
  test: {
    ...shared.test,
    include: ["test/e2e/first-steps.test.ts"],
    globalSetup: [],
    provide: { isDesktop: true },
    env: { READER_SHOTS: "1" },
  },
};

export default config;
