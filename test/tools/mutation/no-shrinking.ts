// Any counterexample kills a mutant, so looking for a smaller one would waste time.
import { configureGlobal, readConfigureGlobal } from "fast-check";

configureGlobal({ ...readConfigureGlobal(), endOnFailure: true });
