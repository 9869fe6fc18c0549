import type { Child } from "hono/jsx";

/** The headings of a table's columns. */
export function TableHead({ columns }: { readonly columns: readonly string[] }): Child {
  return (
    <thead>
      <tr>
        {columns.map((column) => (
          <th scope="col">{column}</th>
        ))}
      </tr>
    </thead>
  );
}
