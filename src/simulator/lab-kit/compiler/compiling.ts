// The compiler's entry point, which the host loads only if the workspace has a simulation.
export { compileSimulation, compileText, type CompiledSimulation } from "./compile";
export { extractDescription, type SimulationDescription } from "./describe";
