// Loads the npm build of the Rust crate reed-solomon-erasure from its bytes, because its own loader looks for them in
// the wrong directory.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { ReedSolomonErasure } from "@digitaldefiance/reed-solomon-erasure.wasm";

export const erasureLibrary = (): ReedSolomonErasure =>
  ReedSolomonErasure.fromBytes(
    readFileSync(
      createRequire(`${process.cwd()}/package.json`).resolve("@digitaldefiance/reed-solomon-erasure.wasm/wasm"),
    ),
  );
