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

-- The same for getIndexInfo and getPrimaryKeys, and the first columns of getImportedKeys.
create view compat.indexes as
select table_catalog table_cat, table_schema table_schem, table_name, not is_unique non_unique,
  null index_qualifier, regexp_replace(index_name, '_INDEX_\w+$', '') index_name, 3 type,
  ordinal_position, column_name, left(ordering_specification, 1) asc_or_desc
from information_schema.index_columns;

create view compat.primary_keys as
select table_catalog table_cat, table_schema table_schem, table_name, column_name,
  ordinal_position key_seq, constraint_name pk_name
from information_schema.key_column_usage
where (constraint_schema, constraint_name) in (
  select constraint_schema, constraint_name from information_schema.table_constraints
  where constraint_type = 'PRIMARY KEY');

create view compat.foreign_keys as
select p.table_catalog pktable_cat, p.table_schema pktable_schem, p.table_name pktable_name,
  p.column_name pkcolumn_name, c.table_catalog fktable_cat, c.table_schema fktable_schem,
  c.table_name fktable_name, c.column_name fkcolumn_name, c.ordinal_position key_seq,
  regexp_replace(r.constraint_name, '_TWIN_\d+$', '') fk_name
from information_schema.referential_constraints r
join information_schema.key_column_usage c
  on c.constraint_schema = r.constraint_schema and c.constraint_name = r.constraint_name
join information_schema.key_column_usage p
  on p.constraint_schema = r.unique_constraint_schema
  and p.constraint_name = r.unique_constraint_name
  and p.ordinal_position = c.position_in_unique_constraint;
