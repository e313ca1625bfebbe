// A "bundled:" import is the module's source as one self-contained script, produced by the build.
declare module "bundled:*" {
  const script: string;
  export default script;
}
