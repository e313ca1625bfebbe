// Turns the named areas of the pictures into the extents that pins take.
import { type Area, type Extent, sum } from "../lab-kit";

export const page = { x: 0, y: 0, width: 1, height: 1 };

export const across = ({ x, width }: Area): Extent => [x, x + width];
export const down = ({ y, height }: Area): Extent => [y, y + height];
export const middleOf = (extent: Extent): number => sum(extent) / 2;
