// Prints the nodes' states at the end of a counterexample, as TLC does.
import type { Recording } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import { isUserLab } from "#simulator/lab-kit/user-lab";
import { wrapWithHangingIndent } from "../hanging-indent";

/** Returns nothing for a simulation that narrates its own steps, whose sentences already give the relevant values. */
export function formatFinalStates(lab: Lab, { model: { nodes }, last }: Recording): readonly string[] {
  const { presenter } = lab;
  if (!isUserLab(lab) || presenter.delivered) return [];
  const width = Math.max(...nodes.map((node) => presenter.word(node).length)) + 6;
  const rows = Object.entries(last.nodes).map(([node, { state, up }]) => {
    const fields = presenter.node(state, node).lines.map(({ label, value }) => `${label}: ${value}`);
    const text = [...(up ? [] : ["down"]), ...fields].join("; ");
    return wrapWithHangingIndent(`    ${presenter.word(node)}`.padEnd(width) + text, width);
  });
  return ["  Final states:", ...rows];
}
