// The headlines of the line charts, which the built-in text and a user's own text share.
import { type Finding, rich } from "../chart-kit";
import { minWords, orders, type Settings } from "./settings";

type Writer = NonNullable<Finding<Settings>["headline"]>;

export const bestLength: Writer = ({ value, print }) => {
  const order = orders.reduce((best, each) => (value({ order: each }) < value({ order: best }) ? each : best));
  const best = rich`The model predicts new text best with n = ${String(order)}, at a perplexity of ${print({ order })}.`;
  return order === 7 ? best : rich`${best} Longer n-grams are too rare to learn from.`;
};

export const overfitting: Writer = ({ value, print, settings: { order } }) => {
  const other = order === 7 ? 2 : 7;
  const short = Math.min(order, other);
  const long = Math.max(order, other);
  return (
    value({ order: long }) < value({ order: short }) &&
    rich`A longer memory learns the training text by heart. Its perplexity there falls from ${print({ order: short })} at n = ${String(short)} to ${print({ order: long })} at n = ${String(long)}.`
  );
};

export const copying: Writer = ({ print, settings: { order } }) => {
  const other = order > 2 ? 2 : 7;
  return rich`With n = ${String(order)}, the model copies ${print()} of its output word for word. With n = ${String(other)}, it copies ${print({ order: other })}.`;
};

const smallest = { words: minWords };

export const moreText: Writer = ({ value, print, setting }) =>
  value() < value(smallest) &&
  rich`More text makes better predictions. The perplexity falls from ${print(smallest)} with ${setting("words", minWords)} to ${print()} with ${setting("words")}.`;

export const modelSize: Writer = ({ value, print, setting }) =>
  value() > value(smallest) &&
  rich`The model grows with its training text, from ${print(smallest)} n-grams for ${setting("words", minWords)} to ${print()} for ${setting("words")}.`;

export const diminishingReturns: Writer = ({ value, difference, setting, settings: { words } }) => {
  const doubled = { words: 2 * minWords };
  const half = { words: words / 2 };
  if (words <= doubled.words)
    return rich`The first doubling of the training text lowers the loss by ${difference(smallest, doubled)}.`;
  return (
    value(half) - value() < value(smallest) - value(doubled) &&
    rich`The first doubling of the training text lowers the loss by ${difference(smallest, doubled)}. Doubling it to ${setting("words")} gains only ${difference(half, {})}.`
  );
};
