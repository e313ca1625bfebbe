// The values that stand beside the definitions of §2.1 and the steps of the lemma's proof.
import { joinList, verdictWatch, type Watch, type Watches } from "../chart-kit";
import { type Ballot, conditionsOn, contradictedBy, intersection, isSuccessful, maxVote } from "./ballots";

export const setText = (members: readonly (string | number)[]): string =>
  members.length === 0 ? "∅" : `{${members.join(",")}}`;

export const voteText = (cast: Ballot | undefined): string => (cast ? `${cast.bal}, ${cast.dec}` : "null");

/**
 * Follows the proof, with the first successful ballot as B and the framed one as the supposed C. If C breaks B3, the
 * proof stops at step 6.
 */
function proofWatches(c: Ballot, ballots: readonly Ballot[]): Watches {
  const b = contradictedBy(c, ballots);
  const source = maxVote(c.bal, c.qrm, ballots);
  if (!b) return {};
  const shared = intersection(b.vot, c.qrm);
  const supposed = { step1: { text: `suppose\nC = ${c.bal}` }, step2: { text: `ballot\n${c.bal} > ${b.bal}` } };
  if (!source || shared.length === 0) return { ...supposed, step3: verdictWatch("B2 broken", false) };
  const searched = {
    ...supposed,
    step3: { text: `in both:\n${shared.join(", ")}` },
    step4: { text: `ballot\n${source.bal} ≥ ${b.bal}` },
    step5: { text: `${intersection(source.vot, c.qrm)[0]}’s vote\nin ${source.bal}` },
  };
  if (source.dec !== c.dec) return { ...searched, step6: verdictWatch("B3 broken", false) };
  return {
    ...searched,
    step6: { text: `decree\n${source.dec} = ${c.dec}` },
    step7: { text: `decree\n${source.dec} ≠ ${b.dec}` },
    step8: { text: `ballot\n${source.bal} > ${b.bal}` },
    step9: { text: `ballot ${source.bal}\nis in Ψ` },
    step10: { text: `ballot\n${source.bal} < ${c.bal}` },
    step11: { text: `${c.bal} is not\nthe first` },
  };
}

/** Lists the lemma's Ψ: the ballots that contradict the first successful one. */
function psiWatch(ballots: readonly Ballot[]): Watch {
  const rivals = ballots.filter((ballot) => contradictedBy(ballot, ballots));
  return { text: `Ψ =\n${setText(rivals.map(({ bal }) => bal))}` };
}

function decidedWatch(ballots: readonly Ballot[]): Watch | undefined {
  const winners = ballots.filter(isSuccessful);
  const decrees = [...new Set(winners.map(({ dec }) => dec))];
  if (winners.length < 2) return undefined;
  const verdict = decrees.length === 1 ? `both ${decrees[0]}` : joinList(decrees);
  return verdictWatch(`${joinList(winners.map(({ bal }) => `${bal}`))}:\n${verdict}`, decrees.length === 1);
}

export function ballotWatches(framed: Ballot, ballots: readonly Ballot[]): Watches {
  const { bal, dec, qrm, vot } = framed;
  const { isUnique, missed, source, obeysB3 } = conditionsOn(framed, ballots);
  const reporter = source && intersection(source.vot, qrm)[0];
  const bound = ballots.map((ballot): readonly [string, Watch] => {
    const cast = maxVote(ballot.bal, ballot.qrm, ballots);
    const text = cast ? `${ballot.bal} copies\n${cast.dec} from ${cast.bal}` : `${ballot.bal} has a\nfree choice`;
    return [`ballot${ballot.bal}`, { text }];
  });
  const latest = !source ? "is null" : obeysB3 ? `is for ${dec}` : `${source.dec}, not ${dec}`;
  return {
    dec: { text: `dec: ${dec}` },
    qrm: { text: `qrm: ${qrm.join(",")}` },
    vot: { text: `vot: ${vot.join(",") || "∅"}` },
    bal: { text: `bal: ${bal}` },
    successful: isSuccessful(framed)
      ? verdictWatch(`${bal} is\nsuccessful`, true)
      : { text: `${bal} is not\nsuccessful` },
    ...Object.fromEntries(bound),
    priestVote: reporter ? { text: `${reporter}’s vote:\n${voteText(source)}` } : undefined,
    quorumVote: { text: `quorum’s:\n${voteText(source)}` },
    B1: verdictWatch(isUnique ? `${bal} is unique` : `${bal} is reused`, isUnique),
    B2: verdictWatch(missed ? `quorum\nmisses ${missed.bal}’s` : "quorums\noverlap", !missed),
    B3: verdictWatch(`MaxVote\n${latest}`, obeysB3),
    decided: decidedWatch(ballots),
    psi: psiWatch(ballots),
    ...proofWatches(framed, ballots),
  };
}
