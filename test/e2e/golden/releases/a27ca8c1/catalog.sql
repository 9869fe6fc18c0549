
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
CREATE TABLE gitaly.identity (
    singleton boolean DEFAULT true NOT NULL,
    id text NOT NULL,
    CONSTRAINT identity_singleton_check CHECK (singleton)
);
CREATE TABLE gitaly.reconciliation (
    singleton boolean NOT NULL,
    cluster_id text NOT NULL,
    holder text NOT NULL,
    held_until timestamp with time zone NOT NULL,
    started_at timestamp with time zone NOT NULL,
    finished_at timestamp with time zone,
    covered_until timestamp with time zone,
    row_count bigint,
    full_pass_at timestamp with time zone,
    full_pass_after text,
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
INSERT INTO gitaly.identity VALUES (true, 'b48b5899622bc2bb');
INSERT INTO gitaly.reconciliation VALUES (true, '09844e56b8a012089f53987aa71e0bf1', 'rebuild b748298a3f756962', '2026-12-26 23:46:48.195287+00', '2026-12-26 23:46:46.51976+00', '2026-12-26 23:46:48.195287+00', '2026-12-26 23:46:46.51976+00', 19, '2026-12-26 23:46:46.51976+00', NULL);
INSERT INTO gitaly.repositories VALUES ('forks/expiring.git', 'cb30893bc927a220ab041a5009203850', 'sha256', '\x726566732f68656164732f6d61696e', 1, 2014, 1, 1, 0, 1735256712562, 1735256712562, false, 1735861512425, 0, '');
INSERT INTO gitaly.repositories VALUES ('sha256.git', 'a43efca2aa17b8d72aff8f2d8f7dec02', 'sha256', '\x726566732f68656164732f6d61696e', 3, 2014, 1, 1, 2, 1735256649519, 1735256714761, false, 0, 0, 'prefer eu');
INSERT INTO gitaly.repositories VALUES ('many-refs.git', '406703cec89f8aadb0002d8491a5e433', 'sha1', '\x726566732f68656164732f6d61696e', 5, 29774, 401, 1, 0, 1735256657096, 1735256719986, false, 0, 0, 'only eu');
INSERT INTO gitaly.repositories VALUES ('lfs.git', '9091d6dc52d199420bedd6e1fe2ca15f', 'sha1', '\x726566732f68656164732f6d61696e', 2, 1698, 1, 1, 0, 1735256722337, 1735256723336, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('forks/lfs.git', 'eecfd3e70019e553ecdeeb23eab5d0cb', 'sha1', '\x726566732f68656164732f6d61696e', 1, 1698, 1, 1, 0, 1735256725502, 1735256725502, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('protected.git', 'e26d764a5e84d4cc59f11eed1759d823', 'sha1', '\x726566732f68656164732f6d61696e', 3, 5546, 2, 1, 0, 1735256730525, 1735256733257, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('attached.git', '8484c96d0117b85cfc02aeca0eb67429', 'sha1', '\x726566732f68656164732f6d61696e', 2, 5484, 1, 1, 0, 1735256739844, 1735256740147, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('@pools/cc/c3/ccc3a806edee120f5b1f968835758823e2e505df5333205ecc4fef6c5263f023.git', 'a7a480bed80066fee4de54a158ed8bbb', 'sha1', '\x726566732f68656164732f6d61696e', 1, 0, 0, 0, 0, 1735256740547, 1735256740547, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('empty.git', '1d6732d767755009f8ad3ba0cd4d4a27', 'sha1', '\x726566732f68656164732f7472756e6b', 1, 0, 0, 0, 0, 1735256654089, 1735256654089, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('Team/Café Menü.git', '49ac7bf44d1226e8daac6e28235da93d', 'sha1', '\x726566732f68656164732f6d61696e', 2, 5484, 1, 1, 0, 1735256661302, 1735256661929, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/deep/long.git', '016443c74dda657459acc89a97eb1612', 'sha1', '\x726566732f68656164732f6d61696e', 2, 5484, 1, 1, 0, 1735256664711, 1735256665271, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('forks/layered.git', 'a3d42fd3000b4790895f188cb03f5dcf', 'sha1', '\x726566732f68656164732f6d61696e', 1, 3589, 2, 2, 0, 1735256746566, 1735256746566, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('removed.git', '5fdb77a04ac6b0623043205d9c73e3c3', 'sha1', '\x', 3, 0, 0, 0, 0, 1735256668537, 1735256675501, true, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('demo/app.git', 'df9a93d4a6cada49e1ec8e3efbbae9a4', 'sha1', '\x726566732f68656164732f6d61696e', 17, 10305, 5, 4, 0, 1735256640011, 1735256706625, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('forks/app.git', '7e4faa1ae876997147e144ad49c3c379', 'sha1', '\x726566732f68656164732f6d61696e', 2, 10363, 6, 4, 0, 1735256709210, 1735256709602, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('recreated.git', '08dc4d6c719605afc12e725c8a3a62b0', 'sha1', '\x726566732f68656164732f6d61696e', 6, 7046, 2, 2, 0, 1735256682058, 1735256801726, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('layered.git', '8b15a202d2cbfdbeb7c45d96109ef799', 'sha1', '\x726566732f68656164732f6d61696e', 3, 5107, 3, 3, 0, 1735256743565, 1735256744237, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('packed.git', 'cbf42c5e8ab9af954f0f174e58f8071a', 'sha1', '\x726566732f68656164732f6d61696e', 3, 138296, 1, 1, 0, 1735256702679, 1735256704332, false, 0, 0, '');
INSERT INTO gitaly.repositories VALUES ('purged.git', 'ae85fdd2e0fcb1a5374b4a19c4902ec8', 'sha1', '\x726566732f68656164732f6d61696e', 6, 2075, 1, 1, 0, 1735256748781, 1735256754744, false, 0, 0, '');
INSERT INTO gitaly.schema_migrations VALUES (1, 'repositories', '2026-12-26 23:43:52.068793+00');
INSERT INTO gitaly.schema_migrations VALUES (2, 'reconciliation', '2026-12-26 23:43:52.068793+00');
INSERT INTO gitaly.schema_migrations VALUES (3, 'expiry', '2026-12-26 23:43:52.068793+00');
INSERT INTO gitaly.schema_migrations VALUES (4, 'use', '2026-12-26 23:43:52.068793+00');
INSERT INTO gitaly.schema_migrations VALUES (5, 'placement', '2026-12-26 23:43:52.068793+00');
INSERT INTO gitaly.schema_migrations VALUES (6, 'identity', '2026-12-26 23:43:52.068793+00');
INSERT INTO gitaly.schema_migrations VALUES (7, 'coverage', '2026-12-26 23:43:52.068793+00');
ALTER TABLE ONLY gitaly.heat
    ADD CONSTRAINT heat_pkey PRIMARY KEY (path, node);
ALTER TABLE ONLY gitaly.identity
    ADD CONSTRAINT identity_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY gitaly.reconciliation
    ADD CONSTRAINT reconciliation_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY gitaly.repositories
    ADD CONSTRAINT repositories_pkey PRIMARY KEY (path);
ALTER TABLE ONLY gitaly.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
CREATE INDEX repositories_expiry ON gitaly.repositories USING btree (expires_at_ms) WHERE ((expires_at_ms > 0) AND (NOT removed));
CREATE INDEX repositories_placement ON gitaly.repositories USING btree (path) WHERE (((replicas > 0) OR (placement <> ''::text)) AND (NOT removed));
