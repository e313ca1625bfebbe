// The one module that is left out of every protocol's bundle, and passed in when the bundle runs (`bundle.ts`). It
// has the protocols' kit, and what it takes to run a protocol.
export { builtInLab } from "#simulator/lab-kit/public/built-in";
export * from "./protocols/lab-kit";
