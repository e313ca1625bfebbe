// Figures agree with the numbers in the guides, render in the page and can be exported as files.
import { describe, expect, it } from "vitest";
import { bindingBallot, paperBallots } from "#simulations/figures/ballots";
import { figureWidth } from "#simulations/figures/figure";
import { requestLayers, serviceStopTimes } from "#simulations/figures/grpc";
import { codeValueAt } from "#simulations/figures/erasure-codes";
import { sampleAverageAfter, sessionsUntilOvertaken, movingAverageAfter } from "#simulations/figures/learning-rate";
import { figures, figureSvg } from "#simulations/figures/index";
import { figureNames } from "#simulations/figures/names";
import { groupBShareAfter } from "#simulations/figures/filtering-bias";
import { lamportTimestamps, mutexEvents } from "#simulations/figures/queues";
import { daysUntilWarm, blobKinds } from "#simulations/figures/request-age";
import { probabilityAtTemperature } from "#simulations/figures/temperature";
import { commitTimestamp, commitWaitCases, commitWaitEnd } from "#simulations/figures/truetime";
import { publishedLatencies } from "#simulations/figures/visibility";
import { isSafeSvg, standaloneSvg } from "#reading/render/printable";
import { pageWords } from "#reading/anchors/page-words";
import { parseSession } from "#reading/session/parse-session";
import { ownRemarksOf } from "#reading/remarks/remarks-problems";
import { renderPage } from "#reading/page/page";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { known } from "../session/known-labs";
import { shippedSeasons, summer } from "../session/shipped-sessions";

describe("computed figure data", () => {
  it("derives the decrees in the Paxos paper's Figure 1 from condition B3", () => {
    expect(paperBallots.map((ballot) => bindingBallot(paperBallots, ballot)?.number)).toEqual([
      undefined,
      undefined,
      2,
      5,
    ]);
    for (const ballot of paperBallots)
      expect(bindingBallot(paperBallots, ballot)?.decree ?? ballot.decree).toBe(ballot.decree);
  });

  it("computes the Lamport timestamps of the three processes, whose channels are FIFO", () => {
    const numbers = lamportTimestamps();
    expect(["ask1", "ask3", "ack2-1", "ack3-1", "release"].map((id) => numbers.get(id))).toEqual([5, 4, 7, 7, 11]);
    const received = mutexEvents.filter(({ from }) => from !== undefined);
    const sentBy = (id: string | undefined) => mutexEvents.find((event) => event.id === id);
    for (const one of received) {
      for (const other of received) {
        const first = sentBy(one.from);
        const second = sentBy(other.from);
        if (!first || !second || first.process !== second.process || one.process !== other.process) continue;
        if (first.x < second.x) expect(one.x).toBeLessThan(other.x);
      }
    }
  });

  it("draws no message between the outer processes through an event of the middle process", () => {
    const crossings = mutexEvents.flatMap(({ process, x, from }) => {
      const sent = mutexEvents.find(({ id }) => id === from);
      return sent && Math.abs(sent.process - process) === 2 ? [(sent.x + x) / 2] : [];
    });
    const hit = mutexEvents.filter(({ process, x }) => process === 1 && crossings.some((at) => Math.abs(at - x) < 15));
    expect([crossings.length, hit]).toEqual([4, []]);
  });

  it("orders the friend's timestamp last with commit wait, and first without it", () => {
    const [waiting, hasty] = commitWaitCases;
    expect(commitWaitCases.map(({ first, second }) => [commitTimestamp(first), commitTimestamp(second)])).toEqual([
      [108, 109],
      [108, 104],
    ]);
    expect(waiting && commitWaitEnd(waiting.first)).toBe(108);
    expect(waiting?.second.at).toBeGreaterThan(waiting?.visibleAt ?? Infinity);
    expect(hasty?.second.at).toBeGreaterThan(hasty?.visibleAt ?? Infinity);
  });

  it("matches the shares, cooling ages and latencies quoted in the guides", () => {
    expect([0, 1, 2, 3, 4].map((stage) => Math.round(100 * groupBShareAfter(stage)))).toEqual([50, 43, 36, 30, 24]);
    expect(blobKinds.map((kind) => Math.round(daysUntilWarm(kind)))).toEqual([83, 2, 1]);
    expect(publishedLatencies.map(([, seconds]) => seconds)).toEqual([2.36, 1.94, 1.9, 1.89, 1.87]);
  });

  it("matches the temperatures, averages, line heights, bytes and deadlines quoted in the guides", () => {
    expect([1, 0.5, 0.3].map((at) => probabilityAtTemperature(0.7, at).toFixed(2))).toEqual(["0.70", "0.84", "0.94"]);
    expect([sessionsUntilOvertaken(sampleAverageAfter), sessionsUntilOvertaken(movingAverageAfter)]).toEqual([51, 4]);
    expect([1, 2, 3, 4].map(codeValueAt)).toEqual([3, 5, 7, 9]);
    expect(requestLayers("hi").map(({ bytes }) => bytes)).toEqual([
      [0, 0, 9, 0, 1, 0, 0, 0, 1],
      [0, 0, 0, 0, 4],
      [0x0a, 2, 0x68, 0x69],
    ]);
    expect([serviceStopTimes(true), serviceStopTimes(false)]).toEqual([
      [200, 220, 240],
      [200, 280, 300],
    ]);
  });
});

describe("figures in a session", () => {
  const page = (body: string) => {
    const { session, problems } = parseSession(
      `---\nid: s1\nnumber: 1\ntitle: X\nwhen: "soon"\nreadings: []\n---\n\n${body}\n`,
      "1-x.md",
      known,
    );
    return { session, problems, html: renderPage(summer.season, session, problems, known) };
  };

  it.each(["```figure\nname: gossip\n```", "> [Gossip](figure:gossip)"])("says what to use instead of %j", (body) => {
    expect(page(body).problems).toMatchObject([{ message: expect.stringContaining("use an image file") }]);
  });

  it.each(figureNames)(
    "renders %s with a full text alternative, as a safe standalone SVG without invalid numbers",
    (name) => {
      const svg = figureSvg(name);
      expect(svg).toMatch(/role="img" aria-label="[^"]{60,}"/);
      expect(isSafeSvg(svg)).toBe(true);
      expect(standaloneSvg(svg, "path { fill: none }")).toMatch(/^<svg [^>]*xmlns=[^>]*><style>/);
      expect(svg).not.toMatch(/NaN|Infinity|undefined/);
    },
  );

  it.each(Object.entries(figures))("keeps the labels of %s legible, inside the figure and apart", (_, figure) => {
    expect(findTextProblems(figure.draw(), { width: figureWidth, height: figure.height }, 12)).toEqual([]);
  });

  it("offers exactly the figures that the built-in guides use", () => {
    const used = shippedSeasons
      .flatMap(({ season }) => season.sessions.map((session) => ({ season, session })))
      .flatMap(({ season, session }) => [
        ...(session.body.match(/(?<=^```figure\nname: |\]\(figure:)[\w-]+/gm) ?? []),
        ...ownRemarksOf(season, session, known)
          .flatMap(({ remarks }) => remarks)
          .flatMap(({ scene: { cue } }) => (cue.kind === "figure" ? cue.name : [])),
      ]);
    expect([...new Set(used)].toSorted()).toEqual(figureNames.toSorted());
  });

  it("renders the caption, and excludes the figure's labels from the page text", () => {
    const { html, problems } = page("Before.\n\n```figure\nname: stripes\ncaption: Two ways back.\n```\n\nAfter.");
    expect(problems).toEqual([]);
    expect(html).toContain("<svg");
    expect(pageWords(html).text.replaceAll(/\s+/g, " ").trim()).toBe("Before. Two ways back. After.");
  });

  it("reports an unknown figure name on its line, and suggests the closest match", () => {
    const { html, problems } = page("```figure\nname: stripe\n```");
    expect(problems.map(({ line, fixes }) => [line, fixes?.[0]?.edits[0]?.text])).toEqual([[9, "stripes"]]);
    expect(html).toContain("This figure could not be read.");
  });
});
