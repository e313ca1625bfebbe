// The tools that can take the picture's place. Links and saved states name them by id, as their `tab`.
import type { Lab } from "#simulator/lab-kit/lab";

const specialistTools = [
  { id: "properties", title: "Check every run" },
  { id: "exhibits", title: "Tables and charts" },
  { id: "measures", title: "Measure this run" },
  { id: "sweep", title: "Sweep a setting" },
  { id: "branches", title: "Compare runs" },
  { id: "parameters", title: "All settings" },
] as const;

export const aboutTool = { id: "guide", title: "About this simulation" } as const;

export type Tool = (typeof specialistTools)[number] | typeof aboutTool;

/** Returns the tools that have something to show for a simulation. */
export const toolsOf = (lab: Lab): readonly Tool[] =>
  specialistTools.filter(({ id }) =>
    id === "exhibits" ? lab.exhibits !== undefined : lab.measures.length > 0 || (id !== "measures" && id !== "sweep"),
  );

export const findTool = (lab: Lab, id: string): Tool | undefined =>
  [...toolsOf(lab), aboutTool].find((tool) => tool.id === id);
