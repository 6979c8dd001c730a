create table orders (id serial primary key, seat text not null);
create table tickets (order_id int primary key references orders);
