// A chart's page and its scene in a guide, worked by a reader who may be quicker than the worker.
import { describe, expect, it, vi } from "vitest";
import { runStudyTask, type StudyTask } from "#simulator/lab-kit/charts/study-task";
import { studies } from "#simulations/index";
import { sceneOfRun } from "#reading/model/scene";
import { StudyPage } from "#programs/webview/chart/study-page.tsx";
import { TextColumn } from "#programs/webview/player/frame/text-column";
import { ChartScene } from "#programs/webview/stage/chart-scene.tsx";
import type { SavedLab } from "#programs/wire/run";
import { control, controlNames, openUser, settle } from "../user";

interface Work {
  readonly lab: string;
  readonly question: StudyTask;
  readonly hear: (message: unknown) => void;
}

const pending = vi.hoisted(() => new Set<Work>());
vi.mock("#programs/webview/player/code/run-in-worker", () => ({
  runInWorker(work: Work) {
    pending.add(work);
    return () => pending.delete(work);
  },
}));

const studyOf = (lab: string) => studies.find(({ id }) => id === lab)!;

/** Lets the worker answer every request, with its first whole draft. */
async function answer(outcome: "done" | "progress" | "failed" = "done"): Promise<void> {
  for (const work of pending) {
    const task = runStudyTask(studyOf(work.lab), work.question);
    let step = task.next();
    while (!step.done && !step.value.isWhole) step = task.next();
    const result = step.done ? step.value : step.value.draft;
    const progress = { share: 0.5, draft: result, isWhole: true };
    await settle(() => work.hear({ kind: outcome, result, progress, why: "It broke." }));
    if (outcome !== "progress") pending.delete(work);
  }
}

class IdleObserver {
  observe(): void {}
  disconnect(): void {}
}

const openReader = (hasMotion: boolean) =>
  openUser("<aside></aside>", {
    ResizeObserver: IdleObserver,
    IntersectionObserver: IdleObserver,
    MutationObserver: IdleObserver,
    matchMedia: () => ({ matches: !hasMotion }),
  });

describe("a derived lesson", () => {
  async function openLesson(lab: string, scenario?: string) {
    const user = openReader(false);
    let saved: SavedLab | undefined;
    await user.show(
      <TextColumn.Provider value={user.find("aside")}>
        <StudyPage study={studyOf(lab)} target={{ lab, scenario }} onChange={(save) => (saved = save())} />
      </TextColumn.Provider>,
    );
    await answer();
    return {
      ...user,
      goOn: () => user.click(user.find(".turn-suggestion")),
      stored: () => saved?.article?.map(({ text }) => text) ?? [],
      latest: () => user.find(".is-latest [aria-live]").textContent,
    };
  }

  it("stores the result of a changed setting only once it is final", async () => {
    const { goOn, stored, latest } = await openLesson("rumours", "patience");
    await goOn();
    await goOn();
    await answer("progress");
    expect(latest()).toContain("Still averaging");
    await goOn();
    expect(stored()).toHaveLength(1);
    await answer();
    const read = latest();
    await goOn();
    expect(stored()).toEqual([expect.any(String), expect.stringMatching(/^(?!Still averaging)\S/)]);
    expect(read.replaceAll(/\s/g, " ")).toContain(stored()[1]!.replaceAll(/\s/g, " "));
  });

  it("withholds a finding's title, which may be a verdict, while it is averaging", async () => {
    const { click, latest } = await openLesson("rumours");
    await click("Runs");
    await click("Push or pull");
    await answer("progress");
    expect(latest()).toMatch(/^Rumour mongering/);
    await answer();
    expect(latest()).toMatch(/^Push or pull/);
  });

  it("goes on without an empty passage if the worker fails", async () => {
    const { goOn, stored } = await openLesson("rumours");
    await goOn();
    await answer("failed");
    await goOn();
    expect(stored()[1]).toMatch(/^Your settings: Persistence/);
  });

  it("keeps its article when the reader chooses a finding, even after its conclusion", async () => {
    const { goOn, click, stored, latest } = await openLesson("rumours");
    const [first, second] = studyOf("rumours").findings;
    const choose = async (title: string): Promise<void> => {
      const before = stored();
      await click("Runs");
      await click(title);
      await answer();
      expect(stored()).toEqual(before);
    };
    await goOn();
    await choose(second!.title);
    for (let presses = 0; presses < 12 && !latest().includes("To sum up"); presses++) await goOn().then(() => answer());
    expect([first, second].map((finding) => latest().split(finding!.claim).length - 1)).toEqual([1, 1]);
    await choose(first!.title);
    expect(latest()).toContain(first!.question);
  });
});

describe("a chart in a guide", () => {
  async function openScene(lab: string, scenario: string) {
    const user = openReader(true);
    const target = { lab, scenario };
    const scene = sceneOfRun({ target }, "A verdict");
    const showing = { id: 0, scene, plays: false, isAsking: false };
    await user.show(<ChartScene study={studyOf(lab)} scenes={[scene]} {...{ target, showing }} />);
    await answer();
    return user;
  }

  it("replays its animation after a setting has changed", async () => {
    const { click, fill, fire, find } = await openScene("rumours", "spread");
    await settle(() => fire("pointerdown", ".study-picture"));
    await fill("3", "Persistence");
    await answer();
    expect(find(".study-picture.moving")).toBeNull();
    await click("Replay");
    expect([find(".study-picture.moving") !== null, controlNames().includes("Pause")]).toEqual([true, true]);
  });

  it.each([".stage-forward", "[aria-label=Play]"])("makes no move beyond its script on a hasty %s", async (button) => {
    const { click, fill, find } = await openScene("placement", "cooling");
    await fill(`${Number(control("Position in the run").max) - 1}`, "Position in the run");
    await answer();
    await click(find(".stage-forward"));
    const [last] = pending;
    await click(find(button));
    await settle(() => vi.advanceTimersByTime(500));
    expect([...pending]).toEqual([last]);
  });

  it.each([
    ["spread", "Does a rumour reach everybody?"],
    ["patience", "Rumour mongering"],
  ])("names %s “%s”, since a finding's title may be a verdict", async (scenario, name) => {
    const { find } = await openScene("rumours", scenario);
    expect(find(".study").getAttribute("aria-label")).toBe(name);
  });
});
