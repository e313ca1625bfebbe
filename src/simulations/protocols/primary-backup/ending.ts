// What Ann has been told, beside the list that survives; or else which servers claim to be the primary.
import { type Ending, joinList, type NodeId, requestMove, type Run, type World } from "../lab-kit";
import { outcome, phase } from "./outcomes";
import { type BackupTypes, items, lacking, leads, servers } from "./state";

const ann = { who: "Ann", face: "long hair" } as const;

export const primariesIn = ({ stateOf, down }: Pick<World<BackupTypes>, "stateOf" | "down">): readonly NodeId[] =>
  servers.filter((server) => leads(stateOf(server)) && !down.includes(server));

/** Once two running VMs have parted, Ann's remaining items go to each primary in turn. */
function nextRecipient(view: Run<BackupTypes> & World<BackupTypes>): NodeId | undefined {
  const { adds, saved } = view.stateOf("Ann");
  const isRunning = view.down.length + view.paused.length === 0;
  const hasParted = servers.every((server) => ["alone", "halted"].includes(view.stateOf(server).role ?? ""));
  const isReady = saved.length === adds + 1 && saved.length < items.length;
  const primaries = primariesIn(view);
  return view.settings.design === "vmware" && isRunning && hasParted && isReady
    ? primaries[adds % primaries.length]
    : undefined;
}

export const ending: Ending<BackupTypes> = {
  phase,
  outcome,
  followUp(view) {
    const at = nextRecipient(view);
    return at === undefined ? undefined : requestMove("Ann", { type: "add", at });
  },
  observe(view) {
    const { stateOf } = view;
    const primaries = primariesIn(view);
    const { adds, saved } = stateOf("Ann");
    const [primary] = primaries;
    const isOver = nextRecipient(view) === undefined;
    const hasDiverged = isOver && primaries.every((server) => lacking(stateOf(server).list, saved).length > 0);
    if (adds === 0 || (primaries.length > 1 && !hasDiverged))
      return servers.map((who) => {
        if (who === primary) return { who, text: "serves Ann as the primary" };
        const isRival = primaries.includes(who);
        const text = isRival ? "claims to be the primary too" : "does not serve her";
        return { who, text, isWrong: isRival && isOver };
      });
    const item = items[adds] ?? "";
    const told = saved.includes(item)
      ? { ...ann, text: `is told: ${item} is saved` }
      : { ...ann, text: `is not told that ${item} is saved`, isWaiting: true };
    if (primary === undefined) return [told];
    const { list } = stateOf(primary);
    const lost = lacking(list, saved);
    const text = lost.length > 0 ? `has her list without ${joinList(lost)}` : `has her list: ${list.join(", ")}`;
    return [told, { who: primary, text, isWrong: lost.length > 0 }];
  },
};
