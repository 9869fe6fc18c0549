
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET transaction_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA gitaly;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE gitaly.reconciliation (
    singleton boolean NOT NULL,
    cluster_id text NOT NULL,
    holder text NOT NULL,
    held_until timestamp with time zone NOT NULL,
    started_at timestamp with time zone NOT NULL,
    finished_at timestamp with time zone,
    CONSTRAINT reconciliation_singleton_check CHECK (singleton)
);
CREATE TABLE gitaly.repositories (
    path text NOT NULL COLLATE pg_catalog."C",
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
CREATE TABLE gitaly.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    applied_at timestamp with time zone NOT NULL
);
INSERT INTO gitaly.reconciliation VALUES (true, '763f91739c520bcfef59bb132a721387', 'node-b', '2026-12-25 19:44:28.730731+00', '2026-12-25 19:44:28.65314+00', '2026-12-25 19:44:28.730731+00');
INSERT INTO gitaly.repositories VALUES ('demo/app.git', '9a2318baf9122aff60e42e8ef2b96fd0', 'sha1', '\x726566732f68656164732f6d61696e', 15, 22982, 4, 13, 0, 1735155872079, 1735155878290, false);
INSERT INTO gitaly.repositories VALUES ('sha256.git', '7a7f9926f9fa5385e3be72dcb45128cb', 'sha256', '\x726566732f68656164732f6d61696e', 2, 2113, 1, 1, 0, 1735155880901, 1735155881554, false);
INSERT INTO gitaly.repositories VALUES ('empty.git', '4a98127ff2c101fd360d2a806deeb974', 'sha1', '\x726566732f68656164732f7472756e6b', 1, 0, 0, 0, 0, 1735155884234, 1735155884234, false);
INSERT INTO gitaly.repositories VALUES ('many-refs.git', '52bde28c4110e5d38e759083dfaeeaae', 'sha1', '\x726566732f68656164732f6d61696e', 3, 29932, 400, 1, 0, 1735155887177, 1735155887970, false);
INSERT INTO gitaly.repositories VALUES ('Team/Café Menü.git', '78133e0955b171a2616800cd0d26eca3', 'sha1', '\x726566732f68656164732f6d61696e', 2, 5701, 1, 1, 0, 1735155890353, 1735155890876, false);
INSERT INTO gitaly.repositories VALUES ('deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/long.git', '6c7d8fac9a39fc0178b35062ad7af1da', 'sha1', '\x726566732f68656164732f6d61696e', 2, 5701, 1, 1, 0, 1735155892788, 1735155893123, false);
INSERT INTO gitaly.repositories VALUES ('removed.git', '2143fbd238435d2295e01eec76b31804', 'sha1', '\x', 3, 0, 0, 0, 0, 1735155895120, 1735155900887, true);
INSERT INTO gitaly.repositories VALUES ('recreated.git', '82b3fb6bd67c7664f373e896e1c85b13', 'sha1', '\x726566732f68656164732f6d61696e', 5, 5376, 1, 1, 0, 1735155906534, 1735155906777, false);
INSERT INTO gitaly.schema_migrations VALUES (1, 'repositories', '2026-12-25 19:44:21.703569+00');
INSERT INTO gitaly.schema_migrations VALUES (2, 'reconciliation', '2026-12-25 19:44:21.703569+00');
ALTER TABLE ONLY gitaly.reconciliation
    ADD CONSTRAINT reconciliation_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY gitaly.repositories
    ADD CONSTRAINT repositories_pkey PRIMARY KEY (path);
ALTER TABLE ONLY gitaly.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
