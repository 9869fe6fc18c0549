/** One step of the schema. A released migration never changes; a later one corrects it. */
interface Migration {
  /** Starts at 1, without gaps. */
  readonly version: number;
  readonly name: string;
  /** One or more statements without parameters. */
  readonly sql: string;
}

export const migrations: readonly Migration[] = [
  /**
   * The table of repositories. Rows of removed repositories are kept, so that a delayed write of an older generation
   * cannot bring them back.
   */
  {
    version: 1,
    name: "repositories",
    sql: `
      CREATE TABLE gitaly.repositories (
        path text COLLATE "C" PRIMARY KEY,
        repo_id text NOT NULL,
        object_format text NOT NULL,
        head bytea NOT NULL,
        generation bigint NOT NULL,
        size_bytes bigint NOT NULL,
        ref_count bigint NOT NULL,
        pack_count bigint NOT NULL,
        replicas integer NOT NULL,
        created_at_ms bigint NOT NULL,
        updated_at_ms bigint NOT NULL,
        removed boolean NOT NULL
      );
    `,
  },
  /**
   * At most one row: the cluster that the catalog belongs to, and when the catalog was last compared with the object
   * store. Times come from the database's clock.
   */
  {
    version: 2,
    name: "reconciliation",
    sql: `
      CREATE TABLE gitaly.reconciliation (
        singleton boolean PRIMARY KEY CHECK (singleton),
        cluster_id text NOT NULL,
        holder text NOT NULL,
        held_until timestamptz NOT NULL,
        started_at timestamptz NOT NULL,
        finished_at timestamptz
      );
    `,
  },
  /** When a repository is to be removed. Nodes of an older version leave the column as it is. */
  {
    version: 3,
    name: "expiry",
    sql: `
      ALTER TABLE gitaly.repositories ADD COLUMN expires_at_ms bigint NOT NULL DEFAULT 0;
      CREATE INDEX repositories_expiry ON gitaly.repositories (expires_at_ms) WHERE expires_at_ms > 0 AND NOT removed;
    `,
  },
  /** When a call last used a repository, to the hour. Nodes of an older version leave the column as it is. */
  {
    version: 4,
    name: "use",
    sql: "ALTER TABLE gitaly.repositories ADD COLUMN used_at_ms bigint NOT NULL DEFAULT 0;",
  },
  /**
   * The zone that a repository is served in, and which nodes want more owners for a repository because many calls read it at once. Every node reads
   * both every few seconds, so the few repositories that differ from the cluster's default have an index.
   */
  {
    version: 5,
    name: "placement",
    sql: `
      ALTER TABLE gitaly.repositories ADD COLUMN placement text NOT NULL DEFAULT '';
      CREATE INDEX repositories_placement ON gitaly.repositories (path) WHERE (replicas > 0 OR placement <> '') AND NOT removed;
      CREATE TABLE gitaly.heat (
        path text COLLATE "C" NOT NULL,
        node text NOT NULL,
        replicas integer NOT NULL,
        until timestamptz NOT NULL,
        PRIMARY KEY (path, node)
      );
    `,
  },
  /** A random id of this database, by which nodes find out whether they share it. Replicas have the id of their primary. */
  {
    version: 6,
    name: "identity",
    sql: `
      CREATE TABLE gitaly.identity (singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton), id text NOT NULL);
      INSERT INTO gitaly.identity (id)
        VALUES (left(encode(sha256(convert_to(random()::text || clock_timestamp()::text, 'UTF8')), 'hex'), 16));
    `,
  },
  /** What the comparisons with the object store have covered, so that the next one can rely on change marks. Earlier releases ignore it. */
  {
    version: 7,
    name: "coverage",
    sql: `
      ALTER TABLE gitaly.reconciliation
        ADD COLUMN covered_until timestamptz,
        ADD COLUMN row_count bigint,
        ADD COLUMN full_pass_at timestamptz,
        ADD COLUMN full_pass_after text;
    `,
  },
  /** The repositories that a comparison could not read. Earlier releases kept no note of them, so a full pass follows. */
  {
    version: 8,
    name: "unreadable",
    sql: `
      CREATE TABLE gitaly.unreadable (name text COLLATE "C" PRIMARY KEY, is_path boolean NOT NULL);
      UPDATE gitaly.reconciliation SET covered_until = NULL;
    `,
  },
];
