// Lists the simulations, or the parts of one, under headings that name MCP tools and their arguments.
import { requireSimulation } from "../arguments";
import { type UsageHints, formatSimulationDetails, formatSimulationList } from "../list";

const hints: UsageHints = {
  protocols: "run_simulation and check_simulation",
  studies: "run_study",
  rules: "rule, rulesOff",
  settings: "settings",
  measures: "measure",
};

export const describeSimulation = (id: string | undefined): string =>
  id === undefined ? formatSimulationList(hints) : formatSimulationDetails(requireSimulation(id), hints);
