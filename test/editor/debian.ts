// Installs the browsers that the tests need from Debian's packages.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";

/** Ubuntu and other derivatives lack some of the packages. */
const isDebian = (): boolean =>
  existsSync("/etc/os-release") && /^ID=debian$/m.test(readFileSync("/etc/os-release", "utf8"));

export const canInstallPackages = (): boolean => process.getuid?.() === 0 && isDebian();

/** Installs the packages without their recommendations, such as printing support. */
export function installPackages(...names: readonly string[]): void {
  console.log(`Installing ${names.join(", ")} with apt-get`);
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  execFileSync("apt-get", ["update", "-qq"], { stdio: "inherit", env });
  const install = ["install", "-y", "-qq", "--no-install-recommends", "-o", "DPkg::Lock::Timeout=300", ...names];
  execFileSync("apt-get", install, { stdio: ["ignore", "ignore", "inherit"], env });
}
