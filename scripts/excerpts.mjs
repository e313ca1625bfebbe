// Prints what “In code” shows, from the source and without a build: `npm run excerpts -- raft paxos/B3`.
import { importTypeScript } from "./import-typescript.mjs";

const { labs } = await importTypeScript("src/simulations/index.ts");
const { excerptText, protocolSource } = await importTypeScript("scripts/build/protocol-source.ts", {
  packages: "bundle",
});
const wanted = process.argv.slice(2);
for (const lab of labs) {
  const { rules } = protocolSource(lab.id);
  for (const { id, statement } of lab.rules) {
    const name = `${lab.id}/${id}`;
    if (wanted.length > 0 && !wanted.includes(lab.id) && !wanted.includes(name)) continue;
    console.log(`## ${name}: ${statement}\n${excerptText(rules[id]?.excerpt ?? [])}\n`);
  }
}
