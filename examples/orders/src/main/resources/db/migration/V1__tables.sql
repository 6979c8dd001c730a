create table orders (id varchar(40) primary key, customer varchar(40) not null);
create table charges (place bigserial primary key, order_id varchar(40) not null);
create table stock (item varchar(40) primary key, units integer not null);

create table outbox (place bigserial primary key, order_id varchar(40) not null, customer varchar(40) not null);
create table handled (order_id varchar(40) primary key);
