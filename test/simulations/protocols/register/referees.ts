// Attiya, Bar-Noy and Dolev's atomic register.
import type { RegisterTypes } from "#simulations/protocols/register/state";
import { isNotLinearizable } from "../../referees/operations";
import type { Referees } from "../../referees/referee";

export const register: Referees<RegisterTypes, never> = { linearizable: isNotLinearizable };
