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
probe range_and_exec_linger_for_each_socket_but_exit_does_not => sub {
  map {
    my ($end, @ends) = ($_, narrow(), narrow());
    fill(lingering($_, 1)) for @ends[0, 2];
    my $closer = child(sub { nap(); $end->() });
    close $_ for @ends[0, 2];
    seconds(sub { status($closer) });
  } sub { call(436, 3, 99, 0) }, sub { exec 'true' }, sub { };
};
probe dropped_syn_waits_for_its_repeat => sub {
  my ($s, $l) = stuck(tcp());
  accepted($l);
  events($s, 4, 900), events($s, 4, 300);
};
probe deferred_data_waits_for_room => sub {
  my $l = listener(with(tcp(), IPPROTO_TCP, 9, 5), 0);
  my @clients = map { connect my $s = tcp(), getsockname $l; $s } 1, 2;
  (map { put($_, 'a') } @clients), get(accepted($l)), events($l), get(accepted($l));
};
probe socket_keeps_its_role => sub {
  my ($closed, $refused, $x, $y, $l, $unused) = (bound(tcp()), tcp(), linked(), listener(), tcp());
  my ($connecting, $full) = stuck(tcp());
  connect $refused, getsockname $closed;
  connect $_, pack 'x16' for $x, $y, $l, $unused;
  shutdown $connecting, 2;
  ok(connect $l, getsockname $closed), map { ok(listen $_, 1) } $refused, $x, $y, $connecting, $l, $unused;
};
probe lower_descriptors_close_after_a_lingering => sub {
  map {
    my ($end, $signal) = @$_;
    my ($low, $lower, $x, $y, $high, $higher) = (channel(), narrow(), channel());
    fill(lingering($x, 1));
    my $closer = child(sub { nap(); $end->() });
    close $_ for $lower, $x, $higher;
    nap(0.3);
    (map { events($_, 1) } $low, $high), kill($signal, $closer), status($closer), events($low, 1);
  } [sub { call(436, 3, 99, 0) }, 0], [sub { exec 'true' }, 0], [sub { exec 'true' }, 9];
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

# Marks each of six exchanges that has waited for a delayed acknowledgement.
sub stalls {
  my ($request, $pause, $x, $y) = ($_[0], $_[1] // 0, linked());
  join '', map {
    my $start = now();
    recv $y, my $b, $request->($x, $y), MSG_WAITALL;
    my $mark = now() - $start > 0.03 ? 'S' : '.';
    nap($pause), put($y, 'r'), get($x);
    $mark;
  } 1 .. 6;
}
sub twice { put($_[0], 'head') + put($_[0], 'body') }
sub corked { with($_[0], IPPROTO_TCP, 3, $_[1] // 1) }

probe second_small_write_waits => sub {
  stalls(\&twice), stalls(sub { put($_[0], 'head') + put($_[0], 'x' x 5000) }), stalls(\&twice, 0.06);
};
probe cures_of_that_wait => sub {
  map { stalls($_) } sub { put($_[0], 'whole') }, sub { twice(with($_[0], IPPROTO_TCP, TCP_NODELAY, 1)) },
    sub { my $n = twice(corked($_[0])); corked($_[0], 0); $n }, sub { send($_[0], 'head', 0x8000) + put($_[0], 'body') },
    sub { my $n = twice($_[0]); nap(0.001); with($_[1], IPPROTO_TCP, 12, 1); $n }, sub { put($_[0], 'head') + put($_[0], 'x' x 99_999) };
};
probe cork_keeps_bytes_for_a_while => sub {
  my ($x, $y) = linked();
  put(corked($x), 'a');
  seconds(sub { get($y) }), put($x, 'b'), events($y, 1, 50), ok(shutdown $x, 1), seconds(sub { get($y) });
};
probe quick_acknowledgements_run_out_until_a_pause => sub {
  map {
    my ($x, $y) = linked();
    put($x, 'a'), get($y) for 1 .. 20;
    nap($_), twice($x), close lingering($x, 0);
    nap();
    get($y);
  } 0.001, 0.3;
};
probe reset_loses_a_write_that_waits => sub {
  my ($x, $y) = linked();
  put($x, 'a'), get($y), put($y, 'b'), get($x), twice($x), ok(close lingering($x, 0));
  nap();
  get($y), get($y);
};
probe small_writes_in_one_direction_wait_for_a_read => sub {
  map {
    my ($x, $y) = linked();
    put($x, 'a'), get($y) for 1 .. 20;
    twice($x), nap(0.005);
    my $read = $_->($y);
    close lingering($x, 0);
    nap();
    "$read/" . get($y);
  } sub { '' }, sub { get($_[0], 2) }, sub { get($_[0]) }, sub { nap(0.06); '' };
};
probe reset_loses_the_end_of_a_burst => sub {
  my ($x, $y) = linked();
  put($x, 'a') for 1 .. 30;
  close lingering($x, 0);
  nap();
  length get($y);
};
