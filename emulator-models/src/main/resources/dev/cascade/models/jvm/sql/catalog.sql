-- Runs in H2's own dialect, after the table compat.types is filled.
create domain compat.pg_json as varchar check (value is null or value is json);
create domain compat.pg_jsonb as varchar check (value is null or value is json);

-- The sessions whose open transaction has changed the schema.
create table compat.migrating (id int primary key);

-- The rows that pgjdbc expects for DatabaseMetaData.getColumns.
create view compat.columns as
select table_schema nspname, table_name relname, column_name attname, ordinal_position attnum,
  case domain_name when 'pg_json' then 114 when 'pg_jsonb' then 3802 else t.id end atttypid,
  case when data_type = 'numeric' then numeric_precision * 65536 + numeric_scale + 4
    when character_maximum_length < 1000000000 then character_maximum_length + 4
    else coalesce(datetime_precision, -1) end atttypmod,
  is_nullable = 'NO' attnotnull, nullif(is_identity, 'NO') attidentity,
  nullif(is_generated, 'NEVER') attgenerated, column_default adsrc, remarks description,
  0 typbasetype, 'b' typtype
from information_schema.columns left join compat.types t on t.name = lower(data_type)
where table_schema not in ('information_schema', 'pg_catalog', 'compat');
