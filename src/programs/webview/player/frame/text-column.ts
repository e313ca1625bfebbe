// The place in the text beside a simulation where its card goes. Without one, the card stays under the picture.
import { createContext } from "preact";

export const TextColumn = createContext<HTMLElement | undefined>(undefined);
