// The width that the reader has given the pane.
import * as z from "zod/mini";
import { storedValue } from "../platform/stored";

/** A percentage of the window's width, or null for the default. */
export const storedShare = storedValue("pane width", z.nullable(z.number()));

export const applyShare = (share: number | null | undefined): void =>
  document.body.style.setProperty("--chosen-pane-width", share ? `${share}%` : null);
