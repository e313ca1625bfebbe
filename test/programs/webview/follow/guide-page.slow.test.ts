// What a guide's page puts on its stage as the reader scrolls, points, presses and pages.
import { expect, it, onTestFinished, vi } from "vitest";
import { type Scene, sceneOfRun } from "#reading/model/scene";
import { pathNotStarted } from "#reading/path/progress";
import { Pane } from "#programs/webview/pane/pane";
import * as drawing from "#programs/webview/scenes/draw-stage";
import { watchFinding } from "#programs/webview/scenes/finding";
import { measurePhrases, measureStop } from "#programs/webview/scenes/measure";
import { lastBlockIn, passagesIn } from "#programs/webview/scenes/passages";
import { SceneFollower } from "#programs/webview/scenes/scene-follower";
import type { StageProps } from "#programs/webview/stage/showing";
import { openPage } from "../page";

const answer = (choice: number, mark = "") =>
  `<li data-choice="${choice}" ${mark}><button id="answer${choice}"></button><p hidden><b></b></p></li>`;
const html = `<div class="article" data-box="0 9000"><div class="page"><div class="body" data-box="100 4000">
<p data-block data-scene="cover" data-box="100 700" id="cover">Boats. <button id="button"></button></p>
<h2 data-block data-scene="votes" data-box="700 750" id="votes"> Voting </h2>
<p data-block data-box="750 850" id="first">Now drag the line.
  <span class="step-phrase" data-box="760 780" id="one"></span><span class="step-phrase" data-box="760 800 300" id="two"></span>
  <span class="side-note"><span class="step-phrase"></span></span></p>
<p data-block data-box="850 1500" id="second"><strong>Try it</strong> <span class="step-phrase" data-box="1300 1320" id="three"></span>
  <a data-lab="raft" data-scenario="split" id="link">a split vote</a><a data-lab="raft" data-scenario="" data-invitation id="invitation"></a>
  <a data-lab="raft" id="bare"></a></p>
<div class="rule-card" data-box="900 940"><span class="rule-sentence" data-rule-lab="raft" data-rule="once">Vote once.</span></div>
<figure data-cue="votes"><a id="cue"></a></figure><div class="folded"><a data-lab="raft" data-scenario="split"></a></div>
<div hidden><h2 data-block data-scene="other" data-box="0 0"></h2><span class="step-phrase"></span></div>
<p data-block data-scene="asked" data-box="1500 1800" id="asked">Then drag it. <span class="step-phrase"></span></p>
<div class="prediction" data-prediction="q" data-box="1800 2000"><ul>${answer(0)}${answer(1, "data-right")}${answer(2)}</ul></div>
<p data-block data-scene="outcome" data-box="2000 3000" id="outcome"></p>
<h2 data-block data-scene="end" data-box="3000 4000" id="end">Summary</h2>
<div class="closing"><p data-block data-box="4000 5000"></p></div>
</div></div><div class="guide-stage"><button id="play"></button></div></div><input id="outside">`;

const rule = { lab: "raft", id: "once", sentence: "Vote once." };
const scenes = Object.entries<object>({
  cover: {},
  votes: { phrases: [], switches: [{ ...rule, lab: "zab" }, { ...rule, id: "twice" }, rule] },
  other: {},
  asked: { prediction: { id: "q" }, cue: { kind: "title" } },
  outcome: {},
  end: {},
}).map(([id, rest]): Scene => ({ ...sceneOfRun({ target: { lab: "raft" } }), id, headline: id, ...rest }));

it("finds each passage's phrases, heading and invitation, and leaves out those of a paper that is not chosen", () => {
  const { page } = openPage(html);
  const found = passagesIn(page, scenes).map(({ scene, phrases, topic, invitation }) => [
    scene.id,
    phrases.map((each) => each.getAttribute("id")).join(),
    topic,
    invitation?.getAttribute("id"),
  ]);
  expect(found).toEqual([
    ["cover", "", undefined, undefined],
    ["votes", "one,two,three", "Voting", "second"],
    ["asked", "", "Voting", undefined],
    ["outcome", "", "Voting", undefined],
    ["end", "", "Summary", undefined],
  ]);
  expect(passagesIn(page, scenes.slice(0, 1))).toHaveLength(1);
  expect(lastBlockIn(page)?.getAttribute("id")).toBe("end");
});

it("gives a text without marks its first scene throughout, if it has one", () => {
  const { page } = openPage(`<div class="body"></div>`);
  expect(passagesIn(page, scenes).map(({ scene, start }) => [scene.id, start === page])).toEqual([["cover", true]]);
  expect(passagesIn(page, [])).toEqual([]);
});

it("reaches the later of two phrases on a line later, and places any other stop after the phrase before it", () => {
  const { page, find } = openPage(html);
  const passage = passagesIn(page, scenes)[1]!;
  expect(measurePhrases(passage).map(({ reach, isInFirstParagraph }) => [reach, isInFirstParagraph])).toEqual([
    [760, true],
    [780, true],
    [1300, false],
  ]);
  expect(["#votes", "#two", "#second"].map((each) => measureStop(passage, find(each)))).toEqual([
    { phrase: -1, isPhrase: false, position: 700 },
    { phrase: 1, isPhrase: true, position: 780 },
    { phrase: 1, isPhrase: false, position: 850 },
  ]);
});

it("lifts the blur from when Find is opened until the reader returns to the page", () => {
  const { page, fire } = openPage(html);
  watchFinding(page);
  const during = ["focus", "pointerdown", "keydown"].map((type) => {
    fire("keydown", "#cover", { key: "F3" });
    const before = page.className;
    fire(type, "#cover", { key: "a" });
    return [before, page.className].join();
  });
  expect(during).toEqual(["is-finding,", "is-finding,", "is-finding,"]);
});

function guide(scrollTop = 0) {
  const selection = { isCollapsed: true, anchorNode: undefined as unknown };
  const moveTo = (top: number) => vi.stubGlobal("scrollY", top);
  const { page, find, fire } = openPage(html, {
    scrollY: scrollTop,
    scrollBy: ({ top }: { top: number }) => moveTo(scrollY + top),
    scrollTo: ({ top }: { top: number }) => moveTo(top),
    matchMedia: () => ({}),
    getSelection: () => selection,
    getComputedStyle: () => ({ scrollMarginBottom: "0", fontSize: "16", getPropertyValue: () => "" }),
    requestAnimationFrame: (draw: () => void) => draw(),
    ResizeObserver: class {
      observe(): void {}
    },
  });
  Object.assign(page, { checkVisibility: () => true });
  Object.defineProperty(find(".body"), "clientWidth", { value: 600 });
  const focused: string[] = [];
  for (const each of [".guide-stage", "#two"]) Object.assign(find(each), { focus: () => focused.push(each) });
  const drawn: StageProps[] = [];
  const spy = vi.spyOn(drawing, "drawStage").mockImplementation(async (_, props) => void drawn.push(props));
  onTestFinished(() => spy.mockRestore());
  const pane = new Pane({ content: { kind: "picture" } }, { lastRunOf: () => undefined, casts: () => ({}) });
  const reader = { progress: pathNotStarted, reached: "", isCovered: false };
  const follower = new SceneFollower(page, {
    pane,
    story: () => ({ scenes, casts: {} }),
    isCovered: () => reader.isCovered,
    progress: () => reader.progress,
    update: (change) => {
      reader.progress = change(reader.progress);
      follower.refresh();
    },
    reach: (event) => (reader.reached += `${event} `),
    failed: () => {},
    stills: {} as StageProps["stills"],
  });
  follower.mount();
  const stage = () => drawn.at(-1)!;
  const shown = () => stage().showing.scene.id;
  /** Each action returns the id of the scene that is then on the stage. */
  const wait = (ms: number): string => vi.advanceTimersByTime(ms) && shown();
  const scrollTo = (top: number, ms = 100): string => {
    moveTo(top);
    follower.follow();
    return wait(ms);
  };
  const click = (selector: string): string => {
    fire("click", selector);
    return wait(300);
  };
  const phrase = () => stage().showing.pacing?.place.state.phrase;
  const tryRun = (): void => {
    pane.touch({ lab: "raft" });
    follower.followPane(0);
  };
  return {
    page,
    find,
    fire,
    follower,
    pane,
    reader,
    selection,
    focused,
    drawn,
    stage,
    shown,
    wait,
    scrollTo,
    click,
    phrase,
    tryRun,
  };
}

it("stages the passage that a scroll settles on, marks its bar and tells the pane", () => {
  const { page, scrollTo, wait, pane, stage } = guide();
  expect([scrollTo(3000, 79), wait(1), pane.state.passage?.title]).toEqual(["cover", "end", "end"]);
  expect(stage().showing).toMatchObject({ topic: "Summary", isRequested: false, holder: undefined });
  const bars = [...page.querySelectorAll<HTMLElement>(".scene-bar")];
  expect(bars.map(({ className }) => className.endsWith("scene-marker"))).toEqual([false, false, false, false, true]);
  expect(bars.map(({ style }) => `${style.top} ${style.height}`).slice(0, 2)).toEqual(["100px 576px", "700px 776px"]);
});

it("finishes the guide at its end only for a reader who has paused within it", () => {
  const { scrollTo, reader } = guide();
  expect(reader.reached).toBe("");
  const events = [3500, 2000, 2954, 3954, 3500].map((top) => scrollTo(top) && reader.reached.trim().split(" ").at(-1));
  expect(events).toEqual(["scrolled", "scrolled", "scrolled", "scrolled", "ended"]);
});

it("does not measure a guide that another screen covers", () => {
  const { follower, find, reader, wait } = guide();
  reader.isCovered = true;
  follower.follow();
  const measure = vi.spyOn(find("#end"), "getBoundingClientRect");
  wait(1000);
  expect(measure).not.toHaveBeenCalled();
  reader.isCovered = false;
  follower.refresh();
  expect(measure).toHaveBeenCalled();
});

it("draws nothing while the article is out of the window, and draws again after another screen", () => {
  expect(guide(-1100).drawn).toEqual([]);
  const { follower, drawn, pane, scrollTo } = guide();
  follower.leave();
  expect(pane.state.passage).toBeUndefined();
  follower.refresh();
  follower.reload();
  expect([drawn.length, pane.state.passage?.title]).toEqual([3, "cover"]);
  scrollTo(9001);
  expect([drawn.length, pane.state.passage]).toEqual([3, undefined]);
});

it("keeps its picture when the passages are found again, unless that passage has been hidden", () => {
  const { follower, drawn, find, shown, page } = guide();
  follower.locate();
  expect([drawn.length, find("#one").role]).toEqual([1, "link"]);
  find("#cover").toggleAttribute("hidden", true);
  follower.locate();
  expect([shown(), page.querySelectorAll(".scene-bar").length]).toEqual(["votes", 4]);
});

it.each([
  ["plain text", "#first", "votes", -1],
  ["a phrase", "#two", "votes", 1],
  ["a cue", "#cue", "votes", -1],
  ["a link to a run", "#link", "link", undefined],
  ["a link that opens the simulator", "#invitation", "cover", Infinity],
  ["a link that names no run", "#bare", "cover", Infinity],
  ["a link in a fold", ".folded a", "cover", Infinity],
  ["a bar in the margin", ".scene-bar:not(.scene-marker)", "votes", -1],
])("answers a click on %s", (_, selector, scene, step) => {
  const { click, phrase, stage, reader } = guide();
  const isPress = scene !== "cover";
  expect([click(selector), phrase(), stage().showing.isRequested]).toEqual([scene, step, isPress]);
  expect(reader.reached).toBe(isPress ? "pressed " : "");
});

it("titles a link's run with its words, and does not open the simulator too", () => {
  const { fire, stage, focused } = guide();
  expect([fire("click", "#link"), focused]).toEqual([true, []]);
  expect(stage().showing).toMatchObject({ scene: { headline: "A split vote" }, holder: { id: "votes" } });
  expect([fire("click", "#cue"), focused]).toEqual([true, [".guide-stage"]]);
});

it("presses nothing with a click that selects words, or that another click follows", () => {
  const { fire, click, wait, selection } = guide();
  fire("click", "#first");
  expect([wait(299), click("#outside")]).toEqual(["cover", "cover"]);
  fire("click", "#two");
  selection.isCollapsed = false;
  expect([wait(300), ...["#first", "#two", ".rule-sentence"].map(click)].join()).toBe("cover,cover,cover,cover");
  expect(click(".sentence-switch")).toBe("votes");
});

it.each([
  ["a resting mouse", "pointermove", {}, 160, "votes"],
  ["a mouse that crosses it", "pointermove", {}, 159, "cover"],
  ["a finger", "pointermove", { pointerType: "touch" }, 160, "cover"],
  ["a drag", "pointermove", { buttons: 1 }, 160, "cover"],
  ["a mouse that leaves the page", "pointerleave", {}, 160, "cover"],
  ["Enter", "keydown", { key: "Enter" }, 0, "votes"],
  ["Enter with Ctrl", "keydown", { key: "Enter", ctrlKey: true }, 0, "cover"],
  ["another key", "keydown", { key: "a" }, 0, "cover"],
  ["the focus that a click brings", "focusin", {}, 0, "cover"],
])("decides whether a phrase is shown for %s", (_, type, fields, ms, scene) => {
  const { fire, wait } = guide();
  fire(type, "#two", { buttons: 0, ...fields });
  expect(wait(ms)).toBe(scene);
});

it("shows the phrase that the keyboard reaches, and returns there from the stage on Escape", () => {
  const { fire, find, phrase, focused } = guide();
  vi.spyOn(find("#two"), "matches").mockImplementation(function (this: Element, selector) {
    return selector === ":focus-visible" || Element.prototype.matches.call(this, selector);
  });
  fire("focusin", "#two");
  fire("keydown", "#play", { key: "a" });
  fire("keydown", "#cover", { key: "Escape" });
  expect([phrase(), focused]).toEqual([1, []]);
  fire("keydown", "#play", { key: "Escape" });
  expect(focused).toEqual(["#two"]);
});

it.each([
  ["reads along", false, 0],
  ["waits while the reader selects text", true, -1],
])("once its picture is drawn, %s", async (_, isSelecting, step) => {
  const { selection, find, phrase } = guide(600);
  Object.assign(selection, { isCollapsed: !isSelecting, anchorNode: { parentElement: find("#first") } });
  await vi.advanceTimersByTimeAsync(1500);
  await vi.advanceTimersByTimeAsync(1500);
  expect(Math.min(phrase()!, 0)).toBe(step);
});

it.each([
  ["Page Down in the text", "#cover", { key: "PageDown" }, true],
  ["Space on the page", "body", { key: " " }, true],
  ["Space on a button", "#button", { key: " " }, false],
  ["Page Down in a field", "#outside", { key: "PageDown" }, false],
  ["Page Down with Alt", "#cover", { key: "PageDown", altKey: true }, false],
  ["Page Down with Command", "#cover", { key: "PageDown", metaKey: true }, false],
])("decides whether %s turns to the next passage", (_, selector, fields, turns) => {
  const { fire, shown } = guide();
  expect([fire("keydown", selector, fields), shown(), scrollY]).toEqual(
    turns ? [true, "votes", 534] : [false, "cover", 0],
  );
});

it("pages back to the start of a passage, and leaves the keys to the browser below the guide", () => {
  const { fire, scrollTo } = guide(1000);
  expect([fire("keydown", "#cover", { key: "PageUp" }), scrollY]).toEqual([true, 534]);
  scrollTo(4100);
  expect(fire("keydown", "#cover", { key: "PageUp" })).toBe(false);
});

it("reads on through the phrases in view, offers to skip a question, and has no button at the end", () => {
  const { follower, phrase, scrollTo, reader, shown } = guide(600);
  const press = () => void follower.forward.state?.act?.();
  expect([1, 2, 3].map(() => press() ?? phrase())).toEqual([0, 1, 2]);
  press();
  expect([scrollTo(scrollY), follower.forward.state?.label]).toEqual(["asked", "Skip the question"]);
  press();
  expect([shown(), reader.progress.done, reader.progress.choices]).toEqual(["outcome", ["q"], {}]);
  scrollTo(3500);
  expect(follower.forward.state).toBeUndefined();
});

it.each([
  [0, ["wrong: Not quite.", "right: This is the answer.", "other"]],
  [1, ["other", "right: Right.", "other"]],
])("gives the verdict on answer %i, plays the outcome and accepts no second answer", (choice, verdicts) => {
  const { page, find, click, reader, drawn, tryRun, pane } = guide(1400);
  const answers = () =>
    [...page.querySelectorAll("[data-choice]")].map(({ className }, at) =>
      [className, find(`[data-choice="${at}"] p:not([hidden])`)?.textContent].filter(Boolean).join(": "),
    );
  const hidden = () => page.querySelectorAll(".veiled, .scene-bar[hidden]").length;
  expect([answers(), hidden(), click("li")]).toEqual([["", "", ""], 2, "asked"]);
  tryRun();
  click(`#answer${choice}`);
  expect([answers(), hidden(), pane.showsRun]).toEqual([verdicts, 0, false]);
  expect([find(".answered #answer2").getAttribute("aria-disabled"), drawn.at(-1)?.showing.scene.id]).toEqual([
    "true",
    "outcome",
  ]);
  const count = drawn.length;
  click("#answer2");
  expect([reader.progress.choices, drawn.length]).toEqual([{ q: choice }, count]);
});

it("clears the blur from text that gets the focus", () => {
  const { fire, find } = guide(1400);
  fire("focusin", "#outcome");
  expect(find("#outcome").className).toBe("");
});

const switchState = (find: (selector: string) => HTMLElement): string =>
  `${find(".sentence-switch").getAttribute("aria-checked")}${find(".crossed-out") ? " struck" : ""}`;

it("crosses a rule out and explains it on its card, until the stage puts it back", () => {
  const { click, find, stage } = guide(600);
  click(".rule-sentence");
  stage().showing.explain?.("It's split");
  expect(stage().showing.crossedOut?.rule).toBe(rule);
  expect([switchState(find), find(".rule-card").dataset["cause"]]).toEqual(["false struck", "It’s split"]);
  stage().restore();
  expect([switchState(find), stage().showing.crossedOut]).toEqual(["true", undefined]);
});

it("leaves the explanation to the stage if there is no room below the card", () => {
  const { click, stage } = guide(-30);
  click(".rule-sentence");
  expect(stage().showing).toMatchObject({ crossedOut: { rule }, explain: undefined });
});

it("does not strike through a rule that its scene starts without", () => {
  const { click, find, stage } = guide(600);
  stage().startOff(scenes[1]!, [rule]);
  expect([switchState(find), click(".rule-sentence") && switchState(find)]).toEqual(["false", "true"]);
  stage().startOff(scenes[1]!, []);
  expect(switchState(find)).toBe("false struck");
});

it("lets a switch show and change the rule of the reader's own run of that protocol", () => {
  const { click, find, pane, stage } = guide(600);
  const switchRule = vi.fn(() => true);
  const states = ["zab", "raft"].map((lab) => {
    pane.report({ protocol: { rules: { lab, off: ["once", lab] } as never, switchRule } });
    return switchState(find);
  });
  click(".rule-sentence");
  expect([states, switchRule.mock.calls, stage().showing.crossedOut]).toEqual([
    ["true", "false struck"],
    [["once"]],
    undefined,
  ]);
});

it("marks an instruction as inactive unless its picture is showing, and brings the picture at a click or on Enter", () => {
  const { click, fire, find, follower, pane, scrollTo, shown } = guide();
  const isInactive = () => find("#second strong").matches(".is-inactive");
  expect([shown(), isInactive()]).toEqual(["cover", true]);
  expect([click("#second strong"), isInactive()]).toEqual(["votes", false]);
  scrollTo(600);
  pane.touch({ lab: "raft" });
  follower.followPane(0);
  click("#second strong");
  expect([pane.showsRun, isInactive()], "a run taken from its own picture").toEqual([true, false]);
  pane.openLink({ lab: "paxos" });
  expect(isInactive()).toBe(true);
  fire("keydown", "#second strong", { key: "Enter" });
  expect([pane.showsRun, shown(), isInactive()]).toEqual([false, "votes", false]);
});

it("offers an instruction to the keyboard as a link only while pressing it would bring its picture", () => {
  const { click, find } = guide();
  const offer = () => [find("#second strong").tabIndex, find("#second strong").role];
  expect(offer()).toEqual([0, "link"]);
  click("#second strong");
  expect(offer()).toEqual([-1, null]);
});

it.each<readonly [string, (it: ReturnType<typeof guide>) => unknown, boolean]>([
  ["a click on plain text", ({ click }) => click("#first"), true],
  ["a click on a phrase", ({ click }) => click("#two"), false],
  ["a switch of another protocol", ({ click }) => click(".rule-sentence"), false],
  ["the forward button", ({ follower }) => follower.forward.state?.act?.(), false],
  ["leaving the guide", ({ follower }) => follower.leave(), true],
  ["scrolling on to another passage", ({ scrollTo }) => scrollTo(3000), true],
  ["scrolling back", ({ scrollTo }) => scrollTo(-400), true],
])("decides whether the reader's run outlasts %s", (_, act, isKept) => {
  const opened = guide(600);
  opened.tryRun();
  act(opened);
  expect(opened.pane.showsRun).toBe(isKept);
});

it("blurs an outcome during a scroll, but never again once the reader has paused on it", () => {
  const { scrollTo, find } = guide(1400);
  const isBlurredAt = (top: number, ms?: number) => scrollTo(top, ms) && find(".veiled") !== null;
  expect([isBlurredAt(2000, 0), isBlurredAt(1400), isBlurredAt(2000), isBlurredAt(1400)]).toEqual([
    false,
    true,
    false,
    false,
  ]);
});

it("pages into a blurred outcome, and counts a quick second press from where the first was heading", () => {
  const { fire, find, shown, scrollTo } = guide();
  const pageDown = () => fire("keydown", "#cover", { key: "PageDown" });
  pageDown();
  vi.stubGlobal("scrollY", 100);
  pageDown();
  expect([shown(), find("#outcome").className]).toEqual(["asked", "veiled"]);
  pageDown();
  expect([scrollTo(scrollY, 0), find("#outcome").className]).toEqual(["outcome", ""]);
});

it("stops its clock and clears its phrases behind another screen", async () => {
  const { follower, find } = guide(600);
  await vi.advanceTimersByTimeAsync(300);
  expect([vi.getTimerCount(), find("#one").className]).toEqual([1, "step-phrase is-staged is-next"]);
  follower.rest();
  expect([vi.getTimerCount(), find("#one").className]).toEqual([0, "step-phrase"]);
});

it("does not take the page's own scroll, when a run comes or goes, for reading", () => {
  const { follower, shown } = guide();
  vi.stubGlobal("scrollY", 600);
  follower.followPane(600);
  expect(shown()).toBe("cover");
});
