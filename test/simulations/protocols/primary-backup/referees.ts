// Primary-backup replication as its client sees it. A write is acknowledged once Ann has received the reply.
import type { BackupTypes } from "#simulations/protocols/primary-backup/state";
import type { Referees, RunOf } from "../../referees/referee";

type Fields = "role" | "list";

const acknowledgedBefore = ({ steps }: RunOf<BackupTypes, Fields>, end: number): readonly string[] =>
  steps.flatMap(({ index, received }) => (index < end && received?.type === "Saved" ? received.item : []));

export const primaryBackup: Referees<BackupTypes, Fields> = {
  single: ({ everHeld }) =>
    new Set(everHeld.flatMap(({ node, state }) => (state.role === "alone" ? node : []))).size > 1,
  durable: (run) =>
    run.moments.some(({ states, up }, index) =>
      up.some((node) => {
        const { role, list } = states[node]!;
        return role === "alone" && acknowledgedBefore(run, index).some((item) => !list.includes(item));
      }),
    ),
  fresh: (run) =>
    run.steps.some(({ received: result }) => {
      if (result?.type !== "Result") return false;
      const reload = run.steps.filter(({ request }) => request?.type === "reload")[result.nth]!;
      return acknowledgedBefore(run, reload.index).some((item) => !result.list.includes(item));
    }),
};
