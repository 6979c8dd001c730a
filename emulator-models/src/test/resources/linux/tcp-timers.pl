# Probes that take seconds, or measure a time. On a real machine they need an idle CPU.
sub seconds { my $start = now(); $_[0]->(), sprintf '%.1f s', now() - $start }

probe keepalive_ends_with_the_connection => sub {
  my ($x, $y) = linked();
  with($x, IPPROTO_TCP, $_, 1) for 4 .. 6;
  shutdown $_, 1 for with($x, SOL_SOCKET, SO_KEEPALIVE, 1), $y;
  nap(2.4);
  pending($x);
};
probe fewer_syns_end_a_connect_sooner => sub {
  my ($s, $l) = stuck(with(tcp(), IPPROTO_TCP, 7, 1));
  events($s, 4, 2900), events($s, 4, 1000), pending($s);
};
probe deferred_accept_waits_for_data_or_its_time => sub {
  my $l = listener(with(tcp(), IPPROTO_TCP, 9, 1));
  my ($talking, $closing, $silent) = map { connect my $s = tcp(), getsockname $l; $s } 1 .. 3;
  events($l, 1, 100), put($talking, 'a'), get(unblock(accepted($l))), ok(close $closing), get(accepted($l)), events($l, 1, 700),
    put(accepted($l), 'b'), get($silent);
};
probe close_lingers_until_all_is_confirmed => sub {
  my ($x, $y) = narrow();
  my $sent = fill(lingering($x, 9));
  my $reader = child(sub { close $x; nap(0.3); $sent -= length get($y, 99_999) while $sent; POSIX::_exit(get($y) ne 'end') });
  nap(0.1);
  seconds(sub { ok(close $x) }), status($reader);
};
probe last_close_lingers_for_its_time_at_most => sub {
  my ($x, $y) = narrow();
  fill(lingering($x, 1));
  my $copy = call(32, fileno $x);
  seconds(sub { ok(close $x) }), seconds(sub { ok(POSIX::dup2(0, $copy)) }), get($y, 1);
};
probe reset_or_signal_ends_a_lingering => sub {
  $SIG{ALRM} = sub { };
  map {
    my ($x, $y) = narrow();
    fill(lingering($x, -1));
    $_ ? timer(0.3) : child(sub { close $x; nap(0.3); put($y, 'a') });
    nap(0.1);
    seconds(sub { ok(close $x) });
  } 0, 1;
};
