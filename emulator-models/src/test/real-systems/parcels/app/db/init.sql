create table rates (zone int primary key, cents int);
insert into rates select zone, 400 + 10 * zone from generate_series(0, 49) as zone;
create table bookings (id serial primary key, cents int);
insert into bookings (cents) select 500 from generate_series(1, 1000);
create table events (parcel int, kind text, cost int);
create index on events (parcel);
create table fault as select 0 as ms; -- the rig's switch: a delay, or -1 for errors
create function work(median int) returns int language plpgsql as $$
declare extra int := (select ms from fault);
begin
  if extra < 0 then raise exception 'fault'; end if;
  perform pg_sleep((extra + median * exp(0.6 * (random() + random() + random() - 1.5))) / 1000);
  return median;
end $$;
