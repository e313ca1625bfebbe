// The leader stands above its followers, each with its znodes and its client.
import { type Definition, draw, formatCount } from "../lab-kit";
import { outcomeOf } from "./narration";
import { clientOf, type DataTypes, followers, leader, treeAt } from "./state";

const { board, cell, column, person, row, server, space } = draw;

export const picture: NonNullable<Definition<DataTypes>["picture"]> = (_, { nodes, stateOf, live }) => {
  const card = (node: string) => {
    const { x, master } = treeAt(stateOf(node));
    const owner = master ? { text: master, tint: master } : ({ text: "none", state: "context" } as const);
    const znodes = row([
      cell(`${node} x`, { width: 1.5, text: `/x = ${x}`, tint: `value ${x}` }),
      cell(`${node} master`, { detail: live ? "lock (/master)" : "/master", width: 1.5, ...owner }),
    ]);
    const { zxid } = stateOf(node);
    const role = `${node === leader ? "leader, " : ""}${live ? `${formatCount(zxid, "update")} applied` : `zxid ${zxid}`}`;
    return server(node, { role, leads: node === leader, nameAt: "above", holds: znodes });
  };
  const sides = followers.map((node) => {
    const role = stateOf(node).waiting ? "waits" : outcomeOf(stateOf(node));
    const requests = [
      { type: "write", value: treeAt(stateOf(node)).x + 1 },
      ...["create", "read", "sync"].map((type) => ({ type })),
    ];
    const click = { label: clientOf(node), node, requests };
    return column([card(node), person(clientOf(node), { role, nameAt: "beside", click })]);
  });
  const description = nodes.map((node) => `${node} has /x = ${treeAt(stateOf(node)).x}.`).join(" ");
  return board(column([row([card(leader)]), space(2), row(sides, { gap: "wide" })]), { description });
};
