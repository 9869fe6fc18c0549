/**
 * Differences from a release that the comparison reports and that stay, each with its reason. A new refusal also belongs in
 * CHANGELOG.md. No command writes this list.
 */
export const acceptedChanges: Readonly<Record<string, string>> = {
  "ClientDeps.connect: may now be undefined": "8a084eb4's programs build these options without it, and `any` would untype its parameter",
  "TransactionHandle.query().(0): may now be an object":
    "a test double that takes only strings still compiles, and gets only what its program passes",
};
