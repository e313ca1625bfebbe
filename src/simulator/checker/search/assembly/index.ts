// The search's inner loops in AssemblyScript: the work done for every state and successor. They take less than half the
// time of the same loops in JavaScript. They see only numbers; their caller (`../inner-loops.ts`) evaluates the rules.
export * from "./regions";
export * from "./states";
export * from "./successors";
