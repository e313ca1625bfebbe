// The shipped seasons, read from the repository once.
import { shippedSeason as shipped } from "#test/programs/host/fixtures/shipped-catalogue";

export const summer = shipped("summer-2021");
export const classics = shipped("classics");
export const systems = shipped("systems");
export const moreClassics = shipped("more-classics");

export const shippedSeasons = [summer, classics, systems, moreClassics];
