// Checks the guide's table of what each set type contains after the same updates.
import { expect, it } from "vitest";
import type { ScriptCue } from "#simulator/kernel/step-choosers";
import { simulate } from "#simulator/kernel/step-choosers";
import type { Lab } from "#simulator/lab-kit/lab";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { crdts as typed } from "#simulations/index";
import { cellText, exhibitAsTable } from "#simulator/views/exhibits/exhibit-table";
import { byScript } from "../../by-script";
import { scenarioOf } from "../../scenario-run";

type Cues = readonly ScriptCue<unknown, unknown, unknown>[];

const lab = typed as Lab;
const adds = (id: string) => cue.request(id, { type: "add" });
const removes = (id: string) => cue.request(id, { type: "remove" });
/** Delivers a replica's next update to the other two. */
const broadcasts = (from: string) =>
  ["R1", "R2", "R3"].filter((id) => id !== from).map((to) => cue.deliver("Change", from, to));

const histories: Readonly<Record<string, readonly [cues: Cues, contents: readonly string[]]>> = {
  "one removes what it has added, while another adds it (Figure 11)": [
    [adds("R1"), adds("R2"), removes("R1"), ...broadcasts("R2"), ...broadcasts("R1"), ...broadcasts("R1")],
    ["differs", "{}", "{milk}", "{milk}", "{}"],
  ],
  "two remove it, and one of them adds it again (Figure 13)": [
    [
      adds("R1"),
      ...broadcasts("R1"),
      removes("R1"),
      removes("R3"),
      ...broadcasts("R1"),
      adds("R3"),
      ...broadcasts("R3"),
      ...broadcasts("R3"),
    ],
    ["{milk}", "{}", "{}", "{milk}", "{milk}"],
  ],
  "one adds, removes and adds it": [
    [adds("R1"), removes("R1"), adds("R1"), ...broadcasts("R1"), ...broadcasts("R1"), ...broadcasts("R1")],
    ["{milk}", "{}", "{milk}", "{milk}", "{milk}"],
  ],
  "everybody has it, and one removes it while another adds it again": [
    [adds("R1"), ...broadcasts("R1"), removes("R1"), adds("R2"), ...broadcasts("R1"), ...broadcasts("R2")],
    ["differs", "{}", "{milk}", "{milk}", "{milk}"],
  ],
};

it.each(Object.entries(histories))("five set types after the same updates: %s", (_, [cues, contents]) => {
  const scenario = scenarioOf(lab, "observed-remove");
  const setup = setupFor(lab, scenario);
  const { last } = simulate(openScenario(lab, scenario, setup), byScript(cues), cues.length);
  expect(last.packets.filter(({ message }) => (message as { type: string }).type !== "Ack")).toEqual([]);
  const [table] = lab.exhibits?.(last, setup) ?? [];
  const rows = table ? exhibitAsTable(table).rows.map(([, ...cells]) => new Set(cells.map(cellText))) : [];
  expect(rows.map((shown) => (shown.size > 1 ? "differs" : [...shown].join()))).toEqual(contents);
});
