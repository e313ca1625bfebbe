// The built-in drawings. They are a separate bundle, because most scenes show a simulation instead.
export { findFigure } from "#simulations/figures/index";
