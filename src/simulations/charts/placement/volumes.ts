// Generates volumes and their weekly loads from the paper's curves, scaled for celebrities and for revivals (old
// content that becomes popular again).
import { type Choose, sampleUniform } from "../chart-kit";
import { type BlobType, blobTypes, loadAtAge } from "./curves";

/** A new type that appears after a year. It cools slowly, falling below 20 reads per second after nine months. */
export const newBlobType = "newcomer";
type VolumeType = BlobType | typeof newBlobType;
export const volumeTypes: readonly VolumeType[] = [...blobTypes, newBlobType];

export interface Volume {
  readonly type: VolumeType;
  /** Whether the volume belongs to celebrities. */
  readonly famous: boolean;
  readonly createdWeek: number;
  /** Peak reads per second per terabyte, by age in weeks. */
  readonly loads: readonly number[];
}

interface WorkloadSettings {
  /** The percentage of volumes that belong to celebrities. */
  readonly creators: number;
  /** Revivals per thousand volumes per week. */
  readonly revivals: number;
  readonly newcomers: boolean;
}

export const simulatedWeeks = 156;
/** The first year is a warm-up for the learner and is not measured. */
export const warmUpWeeks = 52;
export const newTypeStartWeek = 52;
const volumesAWeek = 3;

/** The percentage of volumes of each type. These are assumptions, since the paper gives none. */
const typeShares: Readonly<Record<BlobType, number>> = {
  profile: 2,
  photo: 40,
  hd: 25,
  mobile: 15,
  message: 10,
  group: 8,
};
/** Load multipliers: for celebrities at any age, and for a revival, which then halves each week. */
const celebrityMultiplier = 10;
const revivalMultiplier = 100;

const sampleType = (choose: Choose): BlobType => {
  let left = sampleUniform(choose) * 100;
  return blobTypes.find((type) => (left -= typeShares[type]) < 0) ?? "photo";
};

const typicalLoad = (type: VolumeType, day: number): number =>
  type === newBlobType ? 20 * (day / 270) ** -0.4 : loadAtAge(type, day);

/** Each type's usual load, by age in weeks. */
export const usualLoads = new Map(
  volumeTypes.map((type) => [
    type,
    Array.from({ length: simulatedWeeks }, (_, age) => typicalLoad(type, 7 * (age + 1))),
  ]),
);

export function generateVolumes(
  { creators, revivals, newcomers }: WorkloadSettings,
  choose: Choose,
): readonly Volume[] {
  return Array.from({ length: simulatedWeeks * volumesAWeek }, (_, index): Volume => {
    const createdWeek = Math.floor(index / volumesAWeek);
    const isNew = newcomers && createdWeek >= newTypeStartWeek && index % volumesAWeek === 0;
    const type = isNew ? newBlobType : sampleType(choose);
    const famous = sampleUniform(choose) * 100 < creators;
    let revivalFactor = 0;
    return {
      type,
      famous,
      createdWeek,
      loads: (usualLoads.get(type) ?? []).slice(0, simulatedWeeks - createdWeek).map((load) => {
        revivalFactor = sampleUniform(choose) * 1000 < revivals ? revivalMultiplier : revivalFactor / 2;
        return load * (famous ? celebrityMultiplier : 1) * Math.max(1, revivalFactor);
      }),
    };
  });
}
