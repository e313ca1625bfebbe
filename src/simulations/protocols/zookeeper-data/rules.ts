// The rules that the user can switch off.
import type { Rule } from "../lab-kit";
import type { DataTypes } from "./state";

export const rules: Readonly<Record<DataTypes["rule"], Rule<DataTypes>>> = {
  sync: {
    title: "Sync goes through the leader",
    statement: "A server holds back a read until its sync has returned from the leader.",
    withoutIt: "it answers immediately.",
    section: "§4.4",
    protects: "fresh",
    applies: ({ znodes }) => znodes === "x",
    cause: () =>
      "Ann's write was committed and applied at S2, but S3 had yet to apply it. Without asking the leader, S3 could not know that it was behind.",
  },
  session: {
    title: "An expired session cannot write",
    statement: "The leader refuses writes from a session that it has expired.",
    withoutIt: "it accepts them.",
    section: "§4.4",
    protects: "final",
    applies: ({ znodes }) => znodes === "x",
    cause: () =>
      "Ann's server had not yet applied the expiry, so it forwarded her write. Only the leader could tell that the write came too late.",
  },
  watch: {
    title: "A reader watches ready",
    statement: "A client sets a watch when it checks ready, and starts again if the watch fires.",
    withoutIt: "it checks ready only once.",
    section: "§2.3",
    protects: "unmixed",
    settings: { znodes: "ready" },
    applies: ({ znodes }) => znodes === "ready",
    cause: () =>
      "S3 applied Ann's changes between Ben's two reads. Without a watch, nothing told him that ready had been deleted.",
  },
};
