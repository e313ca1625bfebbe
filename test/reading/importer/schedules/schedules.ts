// Sample schedules with invented papers and people, modelled on real groups' pages.
import type { KnownSchedule } from "./known-schedule";
import { lists } from "./lists";
import { tables } from "./tables";

export const schedules: readonly KnownSchedule[] = [...tables, ...lists];
