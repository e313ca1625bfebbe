// Continuous random variables, built on the kernel's only source of randomness: a choice from a list.
import type { Choose } from "#simulator/kernel/model";

const quantilePoints = Array.from({ length: 1000 }, (_, index) => (index + 0.5) / 1000);
/** Samples uniformly from (0, 1), with a resolution of 0.001. */
export const sampleUniform = (choose: Choose): number => choose(quantilePoints);
/** Samples with a resolution of 0.000001, using two draws. */
export const sampleUniformFine = (choose: Choose): number =>
  sampleUniform(choose) + (sampleUniform(choose) - 0.5) / 1000;
/** Samples an exponentially distributed waiting time. */
export const sampleExponential = (mean: number, choose: Choose): number => -mean * Math.log(sampleUniform(choose));
