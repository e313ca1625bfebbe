// `npm run bench follow` sends a simulated reader through every guide, and counts the scenes that they miss or leave
// unfinished. Options: GUIDES (ids), HABITS (wheel,keys,button), SIZES (1280x720), WPM (240), and SHOTS, a folder for a
// screenshot of each scene as it comes to rest.
import { join } from "node:path";
import { sum } from "#base/numbers";
import { pathNotStarted } from "#reading/path/progress";
import { launchBrowser } from "#test/editor/browser";
import { installClock } from "#test/pages/guide/fake-clock";
import { type Habit, readGuide, type Reading } from "#test/pages/guide/simulated-reader";
import { openSessionIn, shippedSessions } from "#test/pages/session-page";
import { wear } from "#test/pages/player/colours";

const { GUIDES, HABITS = "wheel,keys,button", SIZES = "1280x720", WPM = "240", SHOTS } = process.env;
const targets: Readonly<Record<Habit, number>> = { wheel: 8, keys: 2, button: 2 };
const guides = shippedSessions.filter(({ session }) => GUIDES?.split(",").includes(session.id) ?? true);
const percent = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(1)}%`;

function report(name: string, readings: readonly Reading[], target: number): void {
  const total = (count: (reading: Reading) => number): number => sum(readings.map(count));
  const scenes = total((each) => each.scenes);
  const [missed, unfinished] = [total((each) => each.missed.length), total((each) => each.unfinished.length)];
  const time = total(({ seconds }) => sum(Object.values(seconds)));
  const shares = (["behind", "together", "ahead"] as const).map(
    (key) =>
      `${percent(
        total(({ seconds }) => seconds[key]),
        time,
      )} ${key}`,
  );
  const lost = `${percent(missed + unfinished, scenes)} (target: at most ${target}%)`;
  console.log(`${name}: of ${scenes} scenes, ${missed} missed and ${unfinished} unfinished, ${lost}`);
  console.log(`  The picture and the word being read: ${shares.join(", ")}`);
}

const browser = await launchBrowser();
for (const size of SIZES.split(","))
  for (const habit of HABITS.split(",") as Habit[]) {
    const [width = 0, height = 0] = size.split("x").map(Number);
    const readings: Reading[] = [];
    for (const entry of guides) {
      const { id } = entry.session;
      const { page, editor } = await openSessionIn(browser, entry, {
        viewport: { width, height },
        path: { ...pathNotStarted, chosen: entry.session.readings.map((reading) => reading.id) },
        prepare: (each) => each.addInitScript(installClock),
      });
      await wear(page, "Light Modern");
      const shoot = (scene: number) =>
        page.screenshot({
          path: join(SHOTS ?? "", `${id}-${String(scene).padStart(2, "0")}.jpg`),
          animations: "disabled",
        });
      const reading = await readGuide(page, habit, { wordsPerMinute: Number(WPM), rested: SHOTS ? shoot : undefined });
      readings.push(reading);
      for (const key of ["missed", "unfinished"] as const)
        if (reading[key].length > 0) console.log(`  ${id}, ${key}: ${reading[key].join(", ")}`);
      for (const window of editor.windows) await window.close();
      await editor.context.close();
    }
    report(`${size}, ${habit}`, readings, targets[habit]);
  }
await browser.close();
