// The pane's own ways to share a run, which the simulation in it lists under Share.
import { createContext } from "preact";
import type { MenuItem } from "../../ui/menu";

export const PaneSharing = createContext<readonly MenuItem[]>([]);
