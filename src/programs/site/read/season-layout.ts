// A season's folder belongs in its project's `sessions`, beside the guide folders.
import { basename, join, resolve } from "node:path";

/** The editor finds a season only there. */
export const isInSessions = (folder: string): boolean => basename(resolve(folder, "..")) === "sessions";

/** Returns the folder that holds the guide folders, which is beside a season that lies outside it. */
export const sessionsFolderOf = (folder: string): string => join(folder, isInSessions(folder) ? ".." : "../sessions");
