// Each menu item and key of the planner's table, from the click to the rows that result.
import { describe, expect, it, vi } from "vitest";
import { emptyPlan, type Plan, type PlannedMeeting } from "#reading/planner/plan";
import { createActions } from "#programs/webview/pages/planner/actions";
import { PlannerPage } from "#programs/webview/pages/planner/planner-page.tsx";
import { initialState, update } from "#programs/webview/pages/planner/state";
import { createStore } from "#programs/webview/platform/store";
import { control, controlNames, focusedName, openUser, settle } from "../user";

const today = "2027-01-04";
const meetings = ["Tides", "Gulls", "Fog"].map((key, at): PlannedMeeting => ({
  key,
  number: at + 1,
  day: `2027-01-${11 + 7 * at}`,
  time: "18:00",
  status: "planned",
  title: key,
  short: "",
  presenter: "",
  papers: [{ title: key, link: `https://example.org/${key}.pdf` }],
}));
const plan: Plan = { ...emptyPlan(today, "UTC"), group: "Club", time: "18:00", meetings };
const unchanged = "11 Tides, 18 Gulls, 25 Fog";

async function openPlanner() {
  const user = openUser();
  const sessions = meetings.map(({ key }) => ({ key, questions: 0, hasMinutes: key === "Tides", hasOwnGuide: false }));
  const ready = { season: "winter", stored: { plan, sessions }, draftName: "winter", library: [], today };
  const call = vi.fn(async (method: string, _: unknown) => (method === "ready" ? ready : new Promise(() => {})));
  const store = createStore(initialState, update);
  const actions = createActions(store, { call, saveState() {} } as never);
  actions.start();
  await user.show(<PlannerPage {...{ store, actions }} />);
  const textOf = (cell: Element): string => (cell as HTMLInputElement).value ?? cell.textContent;
  const rowOf = (row: Element): string => {
    const [date = "", ...rest] = [...row.querySelectorAll(".cell")].map(textOf);
    return [/\d+/.exec(date)?.[0], ...rest].join(" ").trim();
  };
  return {
    ...user,
    /** Returns each row's day of the month, paper and presenter. */
    rows: () => [...document.querySelectorAll("tbody tr")].map(rowOf).filter(Boolean).join(", "),
    sent: (method: string) => call.mock.calls.flatMap(([name, params]) => (name === method ? [params] : [])),
    choose: async (row: string, item: string): Promise<void> => {
      await user.click(`Actions for ${row}`);
      await user.click(item, user.find("[role=menu]"));
    },
  };
}

describe("a row's menu", () => {
  it("rearranges the dates, and Ctrl+Z takes each change back", async () => {
    const { choose, rows, press } = await openPlanner();
    for (const [item, expected] of [
      ["Swap with the previous meeting", "11 Gulls, 18 Tides, 25 Fog"],
      ["Swap with the next meeting", "11 Tides, 18 Fog, 25 Gulls"],
      ["Skip this week", "11 Tides, 18 No meeting, 25 Gulls, 1 Fog"],
      ["Cancel this meeting", "11 Tides, 18 Cancelled: Gulls, 25 Fog"],
      ["Remove this row", "11 Tides, 25 Fog"],
    ] as const) {
      await choose("Gulls", item);
      expect(rows(), item).toBe(expected);
      await press("Control+z");
      expect(rows()).toBe(unchanged);
    }
  });

  it("brings back or removes a cancelled meeting and a day off", async () => {
    const { choose, rows, click } = await openPlanner();
    for (const [first, row, second, expected] of [
      ["Cancel this meeting", "Gulls", "Restore", unchanged],
      ["Cancel this meeting", "Gulls", "Remove this row", "11 Tides, 25 Fog"],
      ["Skip this week", "18 January", "Meet after all", "11 Tides, 18, 25 Gulls, 1 Fog"],
      ["Skip this week", "18 January", "Remove this row", "11 Tides, 25 Gulls, 1 Fog"],
    ] as const) {
      await choose("Gulls", first);
      await choose(row, second);
      expect(rows(), second).toBe(expected);
      if (expected !== unchanged) await click("Discard changes");
    }
  });

  it("offers no swap past either end, and minutes only where there are some", async () => {
    const { click, press, find } = await openPlanner();
    const offered = [];
    for (const row of ["Tides", "Fog"]) {
      await click(`Actions for ${row}`);
      offered.push(controlNames(find("[role=menu]")).filter((name) => /Swap|minutes/.test(name)));
      await press("Tab");
    }
    expect(offered).toEqual([["Open the minutes", "Swap with the next meeting"], ["Swap with the previous meeting"]]);
  });

  it("opens the session, its minutes, its details and the list of papers", async () => {
    const { choose, sent, press, find } = await openPlanner();
    for (const item of ["Open the session", "Open the minutes"]) await choose("Tides", item);
    expect(sent("openSession").map((params) => Object.values(params as object))).toEqual([
      ["Tides", false],
      ["Tides", true],
    ]);
    for (const key of ["Escape", "Enter"]) {
      await choose("Gulls", "Link, room");
      expect((document.activeElement as HTMLInputElement).value).toBe("https://example.org/Gulls.pdf");
      expect([await press(key), find(".details"), focusedName()]).toEqual([true, null, "Actions for Gulls"]);
    }
    await choose("Fog", "Replace the paper…");
    expect([find(".panel").ariaLabel, find(".target textarea")]).toEqual([
      "Add papers",
      control("Paper for 25 January"),
    ]);
  });
});

describe("in a cell", () => {
  it("Enter and the arrows move along the column, and stop at its ends", async () => {
    const { press } = await openPlanner();
    control("Presenter of Tides").focus();
    const visited = [];
    for (const key of ["ArrowUp", "Enter", "ArrowDown", "Enter", "Shift+Enter", "ArrowUp", "ArrowRight"]) {
      await press(key);
      visited.push(focusedName().replace("Presenter of ", ""));
    }
    expect(visited.join(" ")).toBe("Tides Gulls Fog Fog Gulls Tides Tides");
  });

  it("a date is read on Enter, Escape restores it, and Ctrl+Z leaves unread text to the field", async () => {
    const { fill, press, rows, find } = await openPlanner();
    await fill("27 Jan", "Date of Fog");
    await press("Enter");
    await fill("soon", "Date of Fog");
    await press("Enter");
    expect([find("td [role=alert]").textContent, await press("Control+z")]).toEqual([
      "Type a date, such as 21 Jan.",
      false,
    ]);
    expect(find("#obstacle").textContent).toContain("Correct the marked date");
    await press("Escape");
    expect(find("#obstacle").textContent).toBe("");
    expect(rows()).toBe("11 Tides, 18 Gulls, 27 Fog");
  });

  it("Ctrl+Z takes back a whole name, and a date shows its year where that changes", async () => {
    const { fill, press, rows } = await openPlanner();
    await fill("Bo", "Presenter of Tides");
    for (const typed of ["C", "Cyrus"]) await fill(typed, "Presenter of Gulls");
    await press("Control+z");
    expect(rows()).toBe("11 Tides Bo, 18 Gulls, 25 Fog");
    await fill("4 Jan 2028", "Date of Fog");
    await press("Enter");
    expect(meetings.map(({ key }) => control(`Date of ${key}`).value)).toEqual([
      "Mon 11 Jan 2027",
      "Mon 18 Jan",
      "Tue 4 Jan 2028",
    ]);
  });

  it("a pasted column fills the presenters below", async () => {
    const { fire, rows } = await openPlanner();
    const paste = (text: string) =>
      settle(() => fire("paste", control("Presenter of Gulls"), { clipboardData: { getData: () => text } }));
    expect([await paste("Ann\n"), await paste("Di\r\nEd\r\n"), rows()]).toEqual([
      false,
      true,
      "11 Tides, 18 Gulls Di, 25 Fog Ed",
    ]);
  });

  it("Ctrl+Enter saves what is still being typed", async () => {
    const { fill, press, sent } = await openPlanner();
    await fill("27 Jan", "Date of Fog");
    await press("Control+Enter");
    expect(sent("save")).toMatchObject([{ plan: { meetings: [{}, {}, { day: "2027-01-27" }] } }]);
  });
});

it("Ctrl+Enter presses the main button, but not while it is held", async () => {
  const { press, sent } = await openPlanner();
  await press("Control+Enter", { repeat: true });
  await press("Control+Enter");
  expect(sent("goTo").map((params) => Object.values(params as object))).toEqual([["publish"]]);
});
