import type { Migration } from "./migration.ts";

/** What the comparisons with the object store have covered, so that the next one can rely on change marks. Earlier releases ignore it. */
export const coverage: Migration = {
  version: 7,
  name: "coverage",
  sql: `
    ALTER TABLE gitaly.reconciliation
      ADD COLUMN covered_until timestamptz,
      ADD COLUMN row_count bigint,
      ADD COLUMN full_pass_at timestamptz,
      ADD COLUMN full_pass_after text;
  `,
};
