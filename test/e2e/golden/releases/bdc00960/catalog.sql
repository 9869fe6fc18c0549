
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
CREATE TABLE gitaly.heat (
    path text NOT NULL COLLATE pg_catalog."C",
    node text NOT NULL,
    replicas integer NOT NULL,
    until timestamp with time zone NOT NULL
);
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
    removed boolean NOT NULL,
    expires_at_ms bigint DEFAULT 0 NOT NULL,
    used_at_ms bigint DEFAULT 0 NOT NULL,
    placement text DEFAULT ''::text NOT NULL
);
CREATE TABLE gitaly.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    applied_at timestamp with time zone NOT NULL
);
INSERT INTO gitaly.reconciliation VALUES (true, '7046c313173632f32c0efcd7a85e9b1b', 'rebuild de00e5462935ab25', '2026-12-25 19:48:03.421697+00', '2026-12-25 19:48:02.77946+00', '2026-12-25 19:48:03.421697+00');
INSERT INTO gitaly.repositories VALUES ('forks/expiring.git', '874501d0aa2a3477f798a0668d892f00', 'sha256', '\x726566732f68656164732f6d61696e', 1, 2010, 1, 1, 0, 1735156063730, 1735156063730, false, 1735760863520, 0, '');
INSERT INTO gitaly.repositories VALUES ('sha256.git', 'c2a281681fd188782f48ef1ad95388f7', 'sha256', '\x726566732f68656164732f6d61696e', 3, 2010, 1, 1, 2, 1735156028811, 1735156067043, false, 0, 0, 'prefer eu');
INSERT INTO gitaly.repositories VALUES ('many-refs.git', 'ba30213573aa56e974bf2e9984c71df4', 'sha1', '\x726566732f68656164732f6d61696e', 5, 29771, 401, 1, 0, 1735156031183, 1735156071158, false, 0, 0, 'only eu');
INSERT INTO gitaly.repositories VALUES ('lfs.git', '9f13820ac0993a06e99a0158691ce8e8', 'sha1', '\x726566732f68656164732f6d61696e', 2, 1697, 1, 1, 0, 1735156073564, 1735156074999, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('forks/lfs.git', 'fecf8bd29c6ff6a8e11ed56f8a292b5b', 'sha1', '\x726566732f68656164732f6d61696e', 1, 1697, 1, 1, 0, 1735156077207, 1735156077207, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('recreated.git', '0ef1327ce74c1ca1ad5db713cc86b52c', 'sha1', '\x726566732f68656164732f6d61696e', 6, 7043, 2, 2, 0, 1735156040198, 1735156079484, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('packed.git', 'c4def0d26eb323ab45284546c919b822', 'sha1', '\x726566732f68656164732f6d61696e', 3, 138247, 1, 1, 0, 1735156049093, 1735156050086, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('empty.git', '61411e5ae91b8fa5afcfac5ee7a80d88', 'sha1', '\x726566732f68656164732f7472756e6b', 1, 0, 0, 0, 0, 1735156030140, 1735156030140, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('Team/Café Menü.git', 'fa7195037d9ddc27df674a510dcec7f0', 'sha1', '\x726566732f68656164732f6d61696e', 2, 5481, 1, 1, 0, 1735156032318, 1735156032512, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/long.git', '3110b4793018d88a951850bc3b1ae5ed', 'sha1', '\x726566732f68656164732f6d61696e', 2, 5481, 1, 1, 0, 1735156033458, 1735156033563, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('removed.git', '01dd94a0d9b23b179b8e3d8c4d0648e5', 'sha1', '\x', 3, 0, 0, 0, 0, 1735156034297, 1735156036992, true, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('demo/app.git', 'edd5f0e9fa30af87de600ca1ab0b8c8f', 'sha1', '\x726566732f68656164732f6d61696e', 17, 10330, 5, 4, 0, 1735156023893, 1735156055150, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('forks/app.git', '9edb50e235960bcdb9029637f32a2825', 'sha1', '\x726566732f68656164732f6d61696e', 2, 10388, 6, 4, 0, 1735156058493, 1735156059383, false, 0, 0, '');
INSERT INTO gitaly.schema_migrations VALUES (1, 'repositories', '2026-12-25 19:46:59.837362+00');
INSERT INTO gitaly.schema_migrations VALUES (2, 'reconciliation', '2026-12-25 19:46:59.837362+00');
INSERT INTO gitaly.schema_migrations VALUES (3, 'expiry', '2026-12-25 19:46:59.837362+00');
INSERT INTO gitaly.schema_migrations VALUES (4, 'use', '2026-12-25 19:46:59.837362+00');
INSERT INTO gitaly.schema_migrations VALUES (5, 'placement', '2026-12-25 19:46:59.837362+00');
ALTER TABLE ONLY gitaly.heat
    ADD CONSTRAINT heat_pkey PRIMARY KEY (path, node);
ALTER TABLE ONLY gitaly.reconciliation
    ADD CONSTRAINT reconciliation_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY gitaly.repositories
    ADD CONSTRAINT repositories_pkey PRIMARY KEY (path);
ALTER TABLE ONLY gitaly.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
CREATE INDEX repositories_expiry ON gitaly.repositories USING btree (expires_at_ms) WHERE ((expires_at_ms > 0) AND (NOT removed));
CREATE INDEX repositories_placement ON gitaly.repositories USING btree (path) WHERE (((replicas > 0) OR (placement <> ''::text)) AND (NOT removed));
