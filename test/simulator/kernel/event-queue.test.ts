// The event queue pops by due time and then by order, regardless of insertion order.
import { array, assert, integer, property, record } from "fast-check";
import { expect, it } from "vitest";
import { EventQueue } from "#simulator/kernel/event-queue";
import { PendingEvent } from "#simulator/kernel/pending-event";

const put = record({
  wait: integer({ min: 0, max: 6 }),
  rank: integer({ min: 0, max: 9 }),
  taken: integer({ min: -12, max: 3 }),
});

it("EventQueue pops events in the same order as a sorted list", async () => {
  await assert(
    property(array(put, { maxLength: 120 }), (puts) => {
      const queue = new EventQueue();
      const free: PendingEvent[] = [];
      let list: PendingEvent[] = [];
      let now = 0;
      const take = (): void => {
        const [earliest] = list.toSorted((a, b) => a.due - b.due || a.order - b.order);
        expect(queue.first()).toBe(earliest);
        if (!earliest) return;
        queue.removeFirst(earliest);
        list = list.filter((notice) => notice !== earliest);
        now = earliest.due;
        free.push(earliest);
      };
      for (const [index, { wait, rank, taken }] of puts.entries()) {
        const notice = free.shift() ?? new PendingEvent();
        notice.due = now + wait;
        notice.order = rank * 1000 + index;
        list.push(notice);
        queue.put(notice);
        for (let times = 0; times < taken; times++) take();
      }
      while (list.length > 0) take();
      expect(queue.first()).toBeUndefined();
    }),
  );
});
