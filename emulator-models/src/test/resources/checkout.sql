create table steps (id int);
create table prices as select generate_series(1, 99) as item, 10 as price;
create table orders (total int);
create table receipts (total int);

-- A query of these views stores an order of six items.
create function place() returns int language sql as 'insert into orders values (60) returning 1';
create view hidden_order as select place() as id;
create view linked_order as
  select length(dblink_exec('host=localhost user=postgres dbname=db', 'insert into orders values (60)')) as id;
