// Back and Forward across panels: sessions, papers and simulations.
import { describe, expect, it } from "vitest";
import { PanelHistory } from "#programs/host/platform/panel-history";

const guide = { name: "guide" };
const paper = { name: "paper" };
const lab = { name: "lab" };

describe("PanelHistory", () => {
  it("goes back through the panels visited, and forward again", () => {
    const panelHistory = new PanelHistory<object>();
    expect(panelHistory.recordNavigation(guide), "nothing was open").toBe(false);
    expect([panelHistory.recordNavigation(paper), panelHistory.recordNavigation(lab)]).toEqual([true, true]);
    expect([panelHistory.back(lab), panelHistory.back(paper), panelHistory.back(guide)]).toEqual([
      paper,
      guide,
      undefined,
    ]);
    expect([panelHistory.forward(guide), panelHistory.forward(paper), panelHistory.forward(lab)]).toEqual([
      paper,
      lab,
      undefined,
    ]);
    expect(panelHistory.back(lab)).toBe(paper);
  });

  it("records a jump from whichever panel the user last activated", () => {
    const panelHistory = new PanelHistory<object>();
    panelHistory.recordNavigation(guide);
    panelHistory.recordNavigation(paper);
    panelHistory.recordActivity(guide);
    expect(panelHistory.recordNavigation(guide), "a place in the same panel is the page's affair").toBe(false);
    panelHistory.recordNavigation(lab);
    expect(panelHistory.back(lab)).toBe(guide);
  });

  it("does not go back to a closed panel", () => {
    const panelHistory = new PanelHistory<object>();
    for (const panel of [guide, paper, lab]) panelHistory.recordNavigation(panel);
    panelHistory.closed(paper);
    expect(panelHistory.back(lab)).toBeUndefined();
    panelHistory.closed(lab);
    expect(panelHistory.recordNavigation(guide)).toBe(false);
  });
});
