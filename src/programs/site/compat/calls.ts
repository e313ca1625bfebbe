// Recognises calls as 0.13 did, which withheld the sections that had one.
import { beforeValue, callService, type CallTest, callTestWith, plain } from "#reading/publishing/calls";
import { withheldText } from "#reading/publishing/location";

const service = new RegExp(String.raw`${callService.source}|(?:discord\.gg|discord\.com/invite)/`, "i");

const callLabel = String.raw`\b(?:passcode|kenncode|(?:meeting|webinar|conference|video)[ -]?id)\b`;
const anyLabel = String.raw`(?:${callLabel}|\b(?:password|pwd|pin|access code)\b)`;

/** Whatever can only be part of an invitation, such as a passcode, a link to dial, or a number that ends in “#”. */
const callDetail = new RegExp(
  [
    service.source,
    // A sentence may go on after “the passcode:”.
    String.raw`(?!(?<=\b(?:the|a) )passcode: [a-z]+ \w)(?<!youtube )${callLabel}${beforeValue}`,
    String.raw`\b(?:zoom|teams|webex|jitsi|meeting)(?:['’]s)? (?:pass(?:code|word)|pin)\b(?:${beforeValue}| is )`,
    String.raw`[(<]tel:|[?&](?:pwd|passcode)=\w|\d,,\d|\b(?:pin|access code)\W+\d[\d -]{4,}\W?#|\baccess code\W+\d{3}`,
  ].join("|"),
  "i",
);

/** Unlike the gate's test, this one takes a link to a map in `locations` for a call's. */
export function callTest(locations: readonly string[], texts: readonly string[], ask?: string): CallTest {
  const isCall = callTestWith({ service, detail: callDetail, label: anyLabel }, locations, texts, ask);
  return (text) => {
    const words = plain(text, ask);
    // A call's link was once moved out of this text, and its password may have stayed behind.
    return isCall(text) || (words.includes(withheldText) && new RegExp(anyLabel, "i").test(words));
  };
}
