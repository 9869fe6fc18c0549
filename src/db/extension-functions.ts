/**
 * Functions that leave no state on a connection, besides `readFunctions`: further built-in ones, and those of pgcrypto, uuid-ossp, pg_trgm,
 * unaccent, fuzzystrmatch, hstore, ltree, intarray, cube, earthdistance, citext, pgvector and TimescaleDB. They are not proven to read only,
 * because a database without the extension may have another function of that name.
 */
export const extensionFunctions: ReadonlySet<string> = new Set(
  `
  array_larger array_smaller int4mul inet_merge inet_same_family ishorizontal isparallel isperp isvertical jsonb_concat
  jsonb_contained jsonb_contains jsonb_delete jsonb_exists jsonb_exists_all jsonb_exists_any macaddr8_set7bit pclose popen bound_box
  range_intersect_agg textcat pg_current_logfile pg_ls_dir pg_ls_logdir pg_ls_tmpdir pg_ls_waldir pg_read_binary_file
  pg_read_file pg_stat_file pg_sequence_last_value pg_notification_queue_usage pg_safe_snapshot_blocking_pids pg_filenode_relation
  pg_get_backend_memory_contexts pg_get_replication_slots pg_database_collation_actual_version makeaclitem pg_stat_statements
  armor crypt dearmor decrypt decrypt_iv digest encrypt encrypt_iv gen_random_bytes gen_salt hmac
  uuid_generate_v1 uuid_generate_v1mc uuid_generate_v3 uuid_generate_v4 uuid_generate_v5 uuid_generate_v7 uuid_nil uuid_ns_dns uuid_ns_oid
  uuid_ns_url uuid_ns_x500
  show_limit show_trgm similarity strict_word_similarity word_similarity unaccent
  daitch_mokotoff difference dmetaphone dmetaphone_alt levenshtein levenshtein_less_equal metaphone soundex
  akeys avals defined delete each exist hstore hstore_to_array hstore_to_json hstore_to_json_loose hstore_to_jsonb hstore_to_jsonb_loose
  hstore_to_matrix populate_record skeys slice svals
  index lca ltree2text nlevel subltree subpath text2ltree icount idx intset sort sort_asc sort_desc subarray uniq citext
  cube cube_dim cube_distance cube_enlarge cube_inter cube_is_point cube_ll_coord cube_subset cube_union cube_ur_coord
  earth earth_box earth_distance latitude ll_to_earth longitude
  binary_quantize cosine_distance hamming_distance inner_product jaccard_distance l1_distance l2_distance l2_norm l2_normalize subvector
  vector_dims vector_norm
  first histogram interpolate last locf time_bucket time_bucket_gapfill geography geometry geometrytype
`
    .trim()
    .split(/\s+/),
);

/** The commonly used functions of PostGIS, without their prefix `st_`. */
const postgis = `
  area asbinary asewkb asewkt asgeojson asgml askml asmvt asmvtgeom assvg astext azimuth boundary buffer centroid closestpoint clusterdbscan
  clusterkmeans collect collectionextract concavehull contains containsproperly convexhull coveredby covers crosses dfullywithin difference
  dimension disjoint distance distancesphere distancespheroid dump dumppoints dwithin endpoint envelope equals expand extent exteriorring
  flipcoordinates force2d force3d geogfromtext geogfromwkb geographyfromtext geohash geometryn geometrytype geomfromewkb geomfromewkt
  geomfromgeojson geomfromtext geomfromwkb geometryfromtext intersection intersects isclosed isempty issimple isvalid isvalidreason length
  lineinterpolatepoint linelocatepoint linemerge linesubstring m makebox2d makeenvelope makeline makepoint makepolygon makevalid multi npoints
  numgeometries numpoints overlaps perimeter point pointfromtext pointn pointonsurface polygon polygonfromtext project relate reverse segmentize
  setsrid shortestline simplify simplifypreservetopology snap snaptogrid split srid startpoint subdivide symdifference tileenvelope touches
  transform translate unaryunion union within x xmax xmin y ymax ymin z
`
  .trim()
  .split(/\s+/);

/** The same for PostGIS, pgcrypto's OpenPGP functions, and the built-in hash functions. */
export const extensionPatterns = new RegExp(
  String.raw`^(st_(${postgis.join("|")})$|postgis_\w*version$|pgp_(key_id|armor_headers|(sym|pub)_(en|de)crypt(_bytea)?)$|hash(text|int[248]|bpchar|name|oid|float[48])(extended)?$)`,
);
