import type { Study } from "#simulator/lab-kit/charts/study";

export const isOfSummer2021 = ({ session }: Study): boolean => /^(s\d|closing)$/.test(session ?? "");
