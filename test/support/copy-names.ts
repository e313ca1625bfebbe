// What sync programs add to the name of the losing side of a conflict.
export const copySuffixes = {
  Dropbox: " (MacBook Pro (2)'s conflicted copy 2027-01-05)",
  "Dropbox in Japanese": " (PC の競合コピー 2027-01-05)",
  Nextcloud: " (conflicted copy 2027-01-05 101500)",
  Syncthing: ".sync-conflict-20270105-101500-ABCDEFG",
  OneDrive: "-LAPTOP",
  iCloud: " 2",
  "Google Drive": " (1)",
};

export const copyName = (path: string, suffix: string): string => path.replace(/(?=\.\w+$)/, suffix);
