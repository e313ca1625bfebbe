// Space-time diagrams of the album whose events the reader drags. Each drag is a move: one character of the input.
import * as kit from "../chart-kit";
import {
  clockErrors,
  clockReading,
  possibleTimes,
  sixEvents,
  startTime,
  type Story,
  timestampOf,
  twoChanges,
  withEventAt,
} from "./album";
import { bossView, eventName, friend, shortNames } from "../../protocols/clocks/album";
import { albumHistory, albumProps, band, laneName, party, stamps, ticksOn } from "../../protocols/spanner/album";
import { albumHues, describeOrder } from "../album-order";
import { type FigureEvent, relationOf } from "./figure";
import { arrow } from "./picture";

interface Data {
  readonly events: readonly FigureEvent[];
  /** The id of the event that was dragged last. */
  readonly dragged: string | undefined;
}

/** What distinguishes one of the pictures. */
interface Look {
  readonly story: Story;
  /** The number on an event. */
  stamp?(event: FigureEvent): number;
  headline(data: Data): kit.Headline;
  draw(data: Data, view: kit.Size): kit.Marks;
}

const firstMoveCode = 0x100;
const timesPerEvent = 32;
const moveOf = (nth: number, time: number): string => String.fromCharCode(firstMoveCode + nth * timesPerEvent + time);

function play(story: Story, moves: string): Data {
  return moves.split("").reduce<Data>(
    (data, move) => {
      const code = move.charCodeAt(0) - firstMoveCode;
      const id = story.events[Math.floor(code / timesPerEvent)]?.id;
      const time = code % timesPerEvent;
      return id === undefined ? data : { events: withEventAt(story, data.events, id, time), dragged: id };
    },
    { events: story.events, dragged: undefined },
  );
}

const sentenceOf = ({ people }: Story, { process, name }: FigureEvent): string => `${people[process]} ${name}`;
const inTimeOrder = ({ events }: Data): readonly FigureEvent[] => events.toSorted((a, b) => a.time - b.time);

/** Draws the two arrowheads that say that a mark can be dragged. */
const grips = ({ x, y, width, height }: kit.Box, fill: kit.Hue): kit.Marks =>
  [-1, 1].map((side) =>
    kit.path(`M0 -5l${5 * side} 5l${-5 * side} 5z`, {
      x: x + width / 2 + side * (width / 2 + 3),
      y: y + height / 2,
      fill,
    }),
  );

const pictureOf = (look: Look): kit.StudyPicture<{ readonly event: string }, unknown> =>
  kit.definePicture<{ readonly event: string }, Data>({
    ignoresSettings: true,
    compute: (_settings, _seed, { text }) => play(look.story, text),
    headline: look.headline,
    draw: look.draw,
    describe: (data) =>
      `From earliest to latest: ${inTimeOrder(data)
        .map((event) => `${sentenceOf(look.story, event)}${look.stamp ? `, stamped ${look.stamp(event)}` : ""}`)
        .join("; ")}.`,
    table: (data) => ({
      columns: ["Event, from earliest to latest", ...(look.stamp ? ["Timestamp"] : [])],
      rows: inTimeOrder(data).map((event) => [
        sentenceOf(look.story, event),
        ...(look.stamp ? [`${look.stamp(event)}`] : []),
      ]),
    }),
  });

// Two changes, stamped by clocks that disagree.

const readingsOf = ({ events }: Data): readonly number[] => events.map(clockReading);

/** Shows what the boss sees. Each change is dragged along true time, and an arrow leads to where its clock dates it. */
function drawTwoClocks({ events }: Data, view: kit.Size): kit.Marks {
  const changes = events.map((event) => {
    const isAnn = event.process === 0;
    const name = isAnn ? "Ann" : "Ben";
    const hue: kit.Hue = isAnn ? "blue" : "orange";
    const began = startTime + event.time;
    return { event, name, hue, id: event.id, at: clockReading(event), began, told: began };
  });
  const { cell, column, lanes, photo, pin, space } = kit.board;
  const [lock, post] = changes;
  const time = [startTime - 3, startTime + twoChanges.end + 2] as const;
  const album = 3;
  const clocks = changes.map(({ name, event: { process } }) => {
    const error = clockErrors[process] ?? 0;
    return laneName(name, `${Math.abs(error)} ms ${error > 0 ? "fast" : "slow"}`);
  });
  const tags = changes.map(({ id, at, name }) => ({ id, at, lane: album, tint: name, text: `${name}’s stamp: ${at}` }));
  const items = [
    lock && pin(lock.began, 0, cell("Ann handle", { shape: "disc", icon: "padlock", tint: "Ann" })),
    post && pin(post.began, band(1, 0.44), photo("Ben handle", party)),
    ...albumHistory({ lock, post }, album, time),
    ...stamps(tags, album + 1),
  ];
  const heads = [...clocks, space(), laneName("Album"), space()];
  const axis = lanes("time", items, {
    heads,
    sizes: [1, 1, 0.4, 1.15, 0.65],
    time,
    ticks: ticksOn(time),
    bare: true,
    height: 260,
  });
  const root = column([albumProps({ lock, post, hasCalled: true }), axis], { gap: "tight" });
  const { marks, at: pointAt, boxOf, fontSize: size } = kit.boardMarks({ root }, view, albumHues);
  const arrows = changes.map(({ hue, at, began }, nth) =>
    arrow(pointAt(began, nth), pointAt(at, album - 0.45), 1, hue, 2),
  );
  const handles = changes.map(({ event, name, hue, began }, nth) => {
    const place = pointAt(began, nth);
    const box = boxOf(`${name} handle`);
    const reach = box.width / 2;
    const stops = possibleTimes(twoChanges, event.id).map((value) => ({
      value,
      x: pointAt(startTime + value, 0).x,
      text: `time ${startTime + value}`,
      move: moveOf(nth, value),
    }));
    const words = view.width < 420 ? `at ${began}` : `${event.name} at ${began}`;
    const font = { size, bold: true, colour: hue, halo: true } as const;
    const side = place.x + reach + 16 + kit.measureText(words, font) < view.width ? 1 : -1;
    return [
      grips(box, hue),
      kit.text({ x: place.x + side * (reach + 15), y: place.y }, words, { ...font, align: side > 0 ? "start" : "end" }),
      kit.slider(
        { x: box.x - 10, y: box.y, width: box.width + 20, height: box.height },
        { label: `${name} ${event.name}`, stops, value: event.time },
      ),
    ];
  });
  return [arrows, marks, handles];
}

export const twoClocksPicture = pictureOf({
  story: twoChanges,
  stamp: clockReading,
  draw: drawTwoClocks,
  headline: (data) => {
    const [ann = 0, ben = 0] = readingsOf(data);
    const [first = 0, second = 0] = data.events.map(({ time }) => time);
    const ending = data.dragged ? describeOrder(ann, ben) : "Drag either event.";
    return kit.rich`Ben acts ${kit.strong(`${second - first} ms`)} after Ann. Her clock says ${kit.blue(`${ann}`)}, and his ${kit.orange(`${ben}`)}. ${ending}`;
  },
});

// Six events, with the possible causes and effects of the one that was dragged last.

const eventIcons: Readonly<Record<string, "flag" | "padlock" | "envelope" | "document" | "eye">> = {
  title: "flag",
  private: "padlock",
  hears: "envelope",
  caption: "document",
  sees: "eye",
};
const coneHues = { before: "teal", after: "yellow" } as const;

/** Shades the dragged event's light cone: the region of its possible causes, or of its possible effects. */
function cone(relation: "before" | "after", { events, dragged }: Data) {
  const apex = events.find(({ id }) => id === dragged);
  const members = events.filter(({ id }) => apex && relationOf(id, apex.id, sixEvents.links) === relation);
  if (!apex || members.length === 0) return [];
  const edge = relation === "before" ? -1 : sixEvents.end + 1;
  const outline = sixEvents.people.flatMap((_, lane) => {
    const times = members.filter(({ process }) => process === lane).map(({ time }) => time);
    const reach =
      relation === "before"
        ? Math.max(edge, ...times.map((time) => time + 1.6))
        : Math.min(edge, ...times.map((time) => time - 1.6));
    return [-0.2, 0.2].map((offset) => [lane === apex.process ? apex.time : reach, lane + offset] as const);
  });
  const points = [[edge, -0.2] as const, ...outline, [edge, 2.2] as const];
  return [kit.board.stroke(relation, points, { style: "area", tint: relation })];
}

/** `stamp` numbers the events. The history below them is sorted by those numbers, or else by true time. */
function drawSixEvents(data: Data, view: kit.Size, stamp?: (event: FigureEvent) => number): kit.Marks {
  const { cell, column, lanes, photo, pin, row } = kit.board;
  const { events, dragged } = data;
  const tintOf = ({ process }: FigureEvent): string => sixEvents.people[process] ?? "";
  const nthOf = (event: FigureEvent): number =>
    events.filter(({ process }) => process === event.process).indexOf(event);
  const shortOf = (event: FigureEvent): string => shortNames[event.process]?.[nthOf(event)] ?? "";
  const markOf = (event: FigureEvent) => {
    const look = { shape: "disc", tint: tintOf(event) } as const;
    if (stamp) return cell(event.id, { ...look, text: `${stamp(event)}` });
    if (event.id === "photo") return photo(event.id, { ...party, width: 58, height: 44 });
    return cell(event.id, { ...look, icon: eventIcons[event.id] });
  };
  const items = events.flatMap((event) => [
    pin(event.time, event.process, markOf(event)),
    eventName(event.process, nthOf(event), event.time, 3),
  ]);
  const sorted = stamp ? events.toSorted((a, b) => stamp(a) - stamp(b)) : inTimeOrder(data);
  const history = sorted.map((event) => {
    const words = stamp ? { text: `${stamp(event)}`, detail: shortOf(event) } : { text: shortOf(event) };
    return cell(`history ${event.id}`, {
      ...words,
      tint: tintOf(event),
      state: event.id === dragged ? "final" : "context",
    });
  });
  const moment = sorted.findIndex(({ id }) => id === (dragged ?? "photo"));
  const isPrivate = sorted.slice(0, moment + 1).some(({ id }) => id === "private");
  const boss = bossView(isPrivate ? "private" : "public");
  const heads = sixEvents.people.map((name, process) => friend(name, process));
  const cones = stamp ? [] : [...cone("before", data), ...cone("after", data)];
  const diagram = lanes("events", [...cones, ...items], {
    heads,
    time: [-1, sixEvents.end + 1],
    width: 440,
    height: 330,
  });
  const title = `The album’s history, ${stamp ? "sorted by timestamp" : "in true time"}`;
  const root = column([row([diagram, boss], { gap: "tight" }), row(history, { title, gap: "tight" })], {
    gap: "tight",
  });
  const arrows = sixEvents.links
    .filter(([from, to]) => from.process !== to.process)
    .map(([from, to]) => ({ id: `message ${from.id}`, from: from.id, to: to.id }));
  const { marks, at, boxOf } = kit.boardMarks({ root, arrows }, view, { ...albumHues, ...coneHues });
  const handles = events.map((event, nth) => {
    const box = boxOf(event.id);
    const stops = possibleTimes(sixEvents, event.id).map((time) => ({
      value: time,
      x: at(time, 0).x,
      text: `time ${time}`,
      move: moveOf(nth, time),
    }));
    const area = { x: box.x - 6, y: box.y - 14, width: box.width + 12, height: box.height + 28 };
    return [grips(box, "muted"), kit.slider(area, { label: sentenceOf(sixEvents, event), stops, value: event.time })];
  });
  return [marks, handles];
}

export const causesPicture = pictureOf({
  story: sixEvents,
  draw: (data, view) => drawSixEvents(data, view),
  headline: ({ events, dragged }) => {
    if (dragged === undefined) return kit.rich`Drag any event. Which others does it push, and which can it pass?`;
    const count = (relation: string): number =>
      events.filter(({ id }) => relationOf(id, dragged, sixEvents.links) === relation).length;
    return kit.rich`This event can never pass ${kit.styled(kit.formatCount(count("before"), "possible cause"), { colour: coneHues.before, bold: true })} or ${kit.styled(kit.formatCount(count("after"), "possible effect"), { colour: coneHues.after, bold: true })}. It is concurrent with ${kit.strong(kit.formatCount(count("concurrent"), "other"))}.`;
  },
});

const counterOf = ({ id }: FigureEvent): number => timestampOf(sixEvents, id);

export const countersPicture = pictureOf({
  story: sixEvents,
  draw: (data, view) => drawSixEvents(data, view, counterOf),
  stamp: counterOf,
  headline: (data) => {
    const pairs = data.events.flatMap((early) =>
      data.events.filter((late) => late.time > early.time).map((late) => [early, late] as const),
    );
    const excess = ([early, late]: readonly [FigureEvent, FigureEvent]): number => counterOf(early) - counterOf(late);
    const [worst] = pairs.filter((pair) => excess(pair) > 0).toSorted((a, b) => excess(b) - excess(a));
    const name = (event: FigureEvent) => kit.strong(`${sixEvents.people[event.process]}’s ${counterOf(event)}`);
    return worst
      ? kit.rich`In true time, ${name(worst[1])} comes after ${name(worst[0])}, yet the numbers still rise along every path.`
      : kit.rich`The numbers rise along every path. Can you put a small one after a large one?`;
  },
});
