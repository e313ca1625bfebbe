// The parrot, with a patchwork wing.
import { circle, group, type Marks, pale, path, type Point } from "../chart-kit";

const width = 216;
const height = 222;
/** The ratio of the parrot's width to its height. */
export const birdRatio = width / height;

/** Draws the parrot with the bottom left corner of its box at `foot`, and returns its width too. */
export function drawBird(foot: Point, tall: number): { readonly marks: Marks; readonly width: number } {
  const scale = tall / height;
  const seam = { stroke: "paper", weight: 2, dash: [5, 4] } as const;
  const marks = [
    path("M72 170Q30 172 2 188Q36 198 76 188Z", { fill: "orange" }),
    path("M84 186Q36 194 7 214Q56 214 100 198Z", { fill: "blue" }),
    path("M133 198V220M154 196V220M121 220H163", { stroke: "ink", weight: 5 }),
    path("M126 44Q116 30 104 19Q126 14 140 34Z", { fill: "orange" }),
    path("M138 34Q128 18 125 2Q150 6 156 32Z", { fill: "blue" }),
    path("M109 82Q110 30 154 28Q190 30 188 70L182 108Q186 170 150 196Q120 212 96 194L72 172Z", { fill: "teal" }),
    path("M182 108Q186 170 150 196L138 202Q152 150 182 108Z", { fill: pale("teal", 0.4) }),
    path("M98 128Q108 100 130 101Q154 106 152 141Z", { fill: "blue" }),
    path("M98 128L152 141L140 172L80 157Z", { fill: "orange" }),
    path("M80 157L140 172Q122 198 64 199Z", { fill: "purple" }),
    path("M98 128Q108 100 130 101Q154 106 152 141L140 172Q122 198 64 199L80 157Z", { stroke: "paper", weight: 2 }),
    path("M98 128L152 141M80 157L140 172", seam),
    path("M181 82Q198 80 200 92Q188 106 179 94Z", { fill: "#8a6400" }),
    path("M184 48Q218 48 216 82L210 104Q202 82 182 80Z", { fill: "#f2b705" }),
    circle({ x: 162, y: 60 }, 16, { fill: "#ffffff" }),
    circle({ x: 167, y: 61 }, 7, { fill: "#1c1c24" }),
  ];
  return { marks: group(marks, { x: foot.x, y: foot.y - tall, scale }), width: width * scale };
}
