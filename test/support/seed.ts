// Fixes the fast-check seed, so that an unrelated latent bug cannot fail a change at random. Set FUZZ_RUNS (to 10000,
// say) to try new inputs.
import { configureGlobal, readConfigureGlobal } from "fast-check";

if (process.env["FUZZ_RUNS"] === undefined) configureGlobal({ ...readConfigureGlobal(), seed: 1 });
