// Loads the highlighter's bundle, when a page first shows or typesets code.
import { importWithRetry } from "../../platform/import-with-retry";
import type * as Bundle from "./highlighter";

export type Highlighter = typeof Bundle;

export const loadHighlighter = (): Promise<Highlighter> => importWithRetry("highlighter.js");
