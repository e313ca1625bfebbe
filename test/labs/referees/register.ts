// Attiya, Bar-Noy and Dolev's atomic register.
import type { RegisterTypes } from "../../../src/labs/protocols/register/state";
import { isNotLinearizable } from "./operations";
import type { Referees } from "./referee";

export const register: Referees<RegisterTypes, never> = { linearizable: isNotLinearizable };
