// `npm run bench encode` measures Reed–Solomon (10, 4) encoding in MB per CPU second, for our code and a WebAssembly
// npm package. They alternate, so that background load affects both.
import { encodeParity, reedSolomonCode } from "#simulations/protocols/f4/reed-solomon";
import { erasureLibrary } from "#test/simulations/charts/erasure-library";

const size = 2 ** 16;
const times = 100;
const blocks = Array.from({ length: 10 }, (_, block) =>
  Uint8Array.from({ length: size }, (__, at) => at * (2 * block + 1)),
);
const stripe = new Uint8Array(14 * size);
blocks.forEach((block, index) => stripe.set(block, index * size));
const library = erasureLibrary();

const contenders = {
  "our code": () => encodeParity(reedSolomonCode(10, 4), blocks),
  "@digitaldefiance/reed-solomon-erasure.wasm": () => library.encode(stripe, 10, 4),
};

const best = new Map<string, number>();
for (let round = 0; round < 9; round++) {
  for (const [name, run] of Object.entries(contenders)) {
    const before = process.cpuUsage();
    for (let time = 0; time < times; time++) run();
    const { user, system } = process.cpuUsage(before);
    best.set(name, Math.max(best.get(name) ?? 0, (times * 10 * size) / (user + system)));
  }
}
for (const [name, speed] of best) console.log(`${speed.toFixed(0).padStart(6)} MB/s  ${name}`);
