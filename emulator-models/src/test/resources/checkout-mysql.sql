create table steps (id int);
create table prices (item int, price int);
insert into prices values (1, 10), (2, 10), (3, 10), (4, 10), (5, 10), (6, 10);
create table orders (total int) engine = memory;
create table receipts (total int);

-- A query of this view stores an order of six items.
delimiter //
create function place() returns int deterministic begin insert into orders values (60); return 1; end //
delimiter ;
create view hidden_order as select place() as id;
