create table steps (id int);
create table prices as select generate_series(1, 99) as item, 10 as price;
create table orders (total int);
create table receipts (total int);

-- A query of these views stores an order of six items.
create function place() returns int language sql as 'insert into orders values (60) returning 1';
create view hidden_order as select place() as id;
create view linked_order as
  select length(dblink_exec('host=localhost user=postgres dbname=db', 'insert into orders values (60)')) as id;

create server self foreign data wrapper postgres_fdw options (host 'localhost', dbname 'db');
create user mapping for public server self options (user 'postgres');
create foreign table far_orders (total int) server self options (table_name 'orders');
create function place_far() returns int language sql as 'insert into far_orders values (60) returning 1';
create view foreign_order as select place_far() as id;

-- A query of this one stores nothing, but listeners hear of it.
create view announced as select length(pg_notify('orders', '')::text) as id;
