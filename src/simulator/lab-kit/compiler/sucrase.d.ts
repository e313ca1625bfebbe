// Sucrase ships the types of these modules in a different folder from their code.
declare module "sucrase/dist/esm/parser/tokenizer" {
  export {
    IdentifierRole,
    isDeclaration,
    isObjectShorthandDeclaration,
  } from "sucrase/dist/types/parser/tokenizer/index";
}
declare module "sucrase/dist/esm/parser" {
  export { parse } from "sucrase/dist/types/parser/index";
}
declare module "sucrase/dist/esm/parser/tokenizer/state" {
  export { default } from "sucrase/dist/types/parser/tokenizer/state";
}
declare module "sucrase/dist/esm/parser/tokenizer/types" {
  export { TokenType } from "sucrase/dist/types/parser/tokenizer/types";
}
