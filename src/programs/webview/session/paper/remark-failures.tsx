// Plays a drafted remark's run without a rule that has no switch on the page, such as one that the simulation had to
// add to the paper's protocol.
import type { JSX } from "preact";
import type { Remark } from "#reading/remarks/remark";
import type { PaperController } from "../../pdf/paper-controller";

export function showFailure(paper: PaperController, { scene }: Remark, rule: string): void {
  const own = scene.switches.find(({ id }) => id === rule);
  if (own) paper.actions.set({ pressed: { kind: "rule", lab: own.lab, id: own.id } });
}

interface Props {
  readonly paper: PaperController;
  readonly remark: Remark;
}

export function FailureButton({ paper, remark }: Props): JSX.Element | null {
  const { rules } = paper.state;
  const rule = remark.scene.switches.find(({ lab, id }) => !rules.some((each) => each.lab === lab && each.id === id));
  if (!rule) return null;
  const press = (): void => {
    showFailure(paper, remark, rule.id);
    // The button makes way for the run.
    paper.actions.focus();
  };
  return (
    <button type="button" onClick={press}>
      Show the run that fails
    </button>
  );
}
