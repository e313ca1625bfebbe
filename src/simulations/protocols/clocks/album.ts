// The marks of the album's story: three friends' lanes, and the album as Ann's boss can see it. A run and the charts
// around it both draw them.
import { draw, type Mood, type NodeMark, type PhoneMark, type Pin } from "../lab-kit";

const faces = ["long hair", "short hair", "curls", "bun"] as const;

/** The story's six events, by process and in order. */
export const eventNames = [
  ["renames it", "makes it private"],
  ["hears of that", "adds the photo"],
  ["writes a caption", "sees the photo"],
] as const;
export const shortNames = [
  ["renames", "private"],
  ["hears", "photo"],
  ["caption", "sees it"],
] as const;

export const friend = (id: string, process: number, mood?: Mood): NodeMark =>
  draw.person(id, { face: faces[process % faces.length], mood, tint: id });

/** Messages leave downwards and arrive from above, so each name goes on its event's free side. The last
 * name ends `reach` beyond its event, to stay within the lanes. */
export function eventName(process: number, nth: number, at: number, reach: number): Pin {
  const isLast = process === 2 && nth === 1;
  const isAbove = (nth === 1) !== (process === 2);
  const name = draw.label(`name ${process} ${nth}`, eventNames[process]?.[nth] ?? "", {
    tone: "strong",
    align: isLast ? "end" : "middle",
  });
  return draw.pin(at + (isLast ? reach : 0), process + (isAbove ? -0.33 : 0.33), name);
}

/** Draws the album as the boss can see it. It is a page and not a phone, because nobody has sent it to him. */
export function bossView(album: "public" | "private" | "exposed", caption = ""): PhoneMark {
  const wrong = album === "exposed";
  const holiday = [{ of: "hills" }, { of: "sea" }, { of: "tree" }] as const;
  const screens = {
    public: { photos: holiday },
    private: { icon: "padlock", text: "This album is private" },
    exposed: { photos: [{ of: "party" }, ...holiday] },
  } as const;
  const boss = { name: "The boss", face: "glasses", mood: wrong ? "shocked" : "calm" } as const;
  const status = { text: caption, wrong };
  return draw.phone("boss", {
    ...boss,
    page: true,
    title: "His view",
    screen: screens[album],
    status,
    wrong,
    width: 150,
  });
}
