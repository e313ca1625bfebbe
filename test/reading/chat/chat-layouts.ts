// The layouts in which chat programs copy messages. Those marked `isSampled` follow pastes that people have committed
// to public repositories; the texts are our own.

export interface Post {
  readonly sender: string;
  readonly text: string;
  readonly minute: number;
  /** Whether the sender also wrote the post before it. */
  readonly isFollowUp: boolean;
  /** Whether it has reactions, replies and the like. */
  readonly isDecorated: boolean;
}

const clock = ({ minute }: Post): string => `9:${String(minute).padStart(2, "0")}`;
const ifDecorated = (post: Post, text: string): string => (post.isDecorated ? text : "");

const slackBody = (post: Post): string =>
  post.text +
  ifDecorated(post, " (edited) \n:raised_hands::skin-tone-2:\n2\n\n\n3 replies\nLast reply 2 days agoView thread");
const slack = (header: (post: Post) => string) => (post: Post) =>
  `${post.isFollowUp ? clock(post) : `\n${header(post)}`}\n${slackBody(post)}`;

export const layouts: readonly { readonly name: string; readonly isSampled: boolean; copy(post: Post): string }[] = [
  { name: "Slack", isSampled: true, copy: slack((post) => `${post.sender}\n  ${clock(post)} AM`) },
  { name: "Slack, unindented", isSampled: true, copy: slack((post) => `${post.sender}\n${clock(post)} AM`) },
  {
    name: "Slack, with the time beside the name",
    isSampled: true,
    copy: slack((post) => `${post.sender}${ifDecorated(post, ":turtle:")}  ${clock(post)}`),
  },
  { name: "Slack, in a thread", isSampled: true, copy: (post) => `\n${post.sender}  4 days ago\n${post.text}` },
  {
    name: "Slack, with a status before the time",
    isSampled: false,
    copy: slack((post) => `${post.sender}\n:palm_tree:  ${clock(post)} AM`),
  },
  {
    name: "Discord",
    isSampled: true,
    copy: (post) => `${post.isFollowUp ? "" : `${post.sender} — Today at ${clock(post)} AM\n`}${post.text}`,
  },
  {
    name: "Discord, with a date",
    isSampled: false,
    copy: (post) => `${post.sender} — 12/31/26, ${clock(post)}\u202fAM\n${post.text}`,
  },
  { name: "Discord, compact", isSampled: false, copy: (post) => `[${clock(post)} AM]${post.sender}: ${post.text}` },
  {
    name: "Teams",
    isSampled: true,
    copy: (post) =>
      `${post.text.replaceAll("\n", " ").slice(0, 43)}... by ${post.sender}\n${post.sender}\nFriday ${clock(post)} AM\n\n` +
      post.text.replaceAll("\n", "\n\n") +
      ifDecorated(post, "\n\n\n👍\n1 Like reaction.\n"),
  },
  {
    name: "Teams, classic",
    isSampled: true,
    copy: (post) => `${ifDecorated(post, "Edited")}[Yesterday ${clock(post)} PM] ${post.sender}\n    ${post.text}`,
  },
];
