# Probes of the ends of connections, of shutdown(2), and of socket options.
sub settled { nap(0.01); $_[0] }
sub info { unpack $_[1], getsockopt($_[0], IPPROTO_TCP, 11) // return error() }
sub receive { my $b; defined recv($_[0], $b, 9, $_[1] // 0) ? "<$b>" : error() }
sub udp { socket my $s, AF_INET, SOCK_DGRAM, 0; bound($s) }

probe shutdown_after_a_reset => sub {
  my ($x, $y) = linked();
  close lingering($y, 0);
  (map { ok(shutdown $x, $_) } 0 .. 2), get($x), get($x);
};
probe states_on_the_way_to_the_end => sub {
  my ($x, $y) = linked();
  my $state = sub { nap(0.01); nap(0.01) while info($_[0], 'C') == 4; info($_[0], 'C') };    # a FIN's ACK may be delayed
  map { $_->(), $state->($x), $state->($y), ok(getpeername $x), ok(getpeername $y) } sub { info(tcp(), 'C') },
    sub { put($x, 'a'), ok(shutdown $x, 1) }, sub { ok(shutdown $y, 1) },
    sub { ok(shutdown $x, 2), ok(shutdown $y, 0), get($y), get($y), put($y, 'b'), ok(connect $x, getsockname $y) };
};
probe data_after_a_whole_shutdown_resets => sub {
  my ($x, $y) = linked();
  put($y, 'a'), ok(shutdown readable($x), 2), put($y, 'b'), put($y, 'c'), events($x), get($x), get($x), get($x), get($y);
};
probe data_after_a_shutdown_of_input_arrives => sub {
  my ($x, $y) = linked();
  ok(shutdown $x, 0), get($x), put($y, 'a'), put($y, 'b'), get(settled($x)), put($x, 'c'), get($y);
};
probe second_write_to_a_closed_peer_fails => sub {
  my ($x, $y) = linked();
  put($y, 'bye'), ok(close $y), put($x, 'a'), put($x, 'b'), get($x), get($x), ok(shutdown $x, 1);
};
probe first_write_to_an_aborted_peer_fails => sub {
  my ($x, $y) = linked();
  put($y, 'bye'), ok(close lingering($y, 0)), put($x, 'a'), put($x, 'b'), get($x), get($x);
};
probe reset_keeps_the_writes_to_a_quiet_peer => sub {
  my ($x, $y) = linked();
  put($x, 'head'), put($x, 'body'), ok(close lingering($x, 0)), get(settled($y)), get($y);
};
probe early_answer_survives_a_close_with_unread_bytes => sub {
  my ($x, $y) = linked();
  put($x, 'request'), put(readable($y), 'head'), put($y, 'body'), ok(close $y), get(settled($x)), get($x);
};
probe next_call_sees_what_loopback_has_sent => sub {
  my ($x, $y) = map { unblock($_) } linked();
  my ($epoll, $ready) = (call(291, 0), "\0" x 12);
  call(233, $epoll, 1, fileno $y, pack 'L Q', 0x80000001, 0);
  put($x, 'a'), get($y), put($x, 'b'), call(232, $epoll, $ready, 1, 0), get($y), put($x, 'x' x 20_000), length get($y, 99_999),
    ok(shutdown $x, 1), events($y), get($y), ok(close lingering($y, 0)), events($x);
};
probe next_call_sees_the_end_of_a_connect => sub {
  my ($l, $closed, $s, $refused) = (unblock(listener()), bound(tcp()), unblock(tcp()), unblock(tcp()));
  ok(connect $s, getsockname $l), put($s, 'a'), get(unblock(accepted($l))),
    ok(connect $refused, getsockname $closed), ok(listen $closed, 1), events($refused), pending($refused);
};
probe shutdown_ends_a_connect => sub {
  my ($s, $l) = stuck(tcp());
  info($s, 'C'), ok(shutdown $s, 1), events($s), get($s), get($s), events($s), ok(connect $s, getsockname(my $other = listener())),
    events($s, 4, 5000);
};
probe shutdown_wakes_a_connect => sub {
  my ($unused, $l) = stuck(tcp());
  my $s = tcp();
  child(sub { nap(0.01) until info($s, 'C') == 2; shutdown $s, 2 });
  ok(connect $s, getsockname $l);
};
probe connect_follows_a_refusal => sub {
  my ($closed, $s, $polling) = (bound(tcp()), tcp(), unblock(tcp()));
  my $at = getsockname $closed;
  ok(connect $s, $at), events($s), get($s), put($s, 'a'), ok(connect $s, $at), ok(connect $polling, $at),
    pending(readable($polling)), ok(listen $closed, 5), ok(connect $s, $at), put($s, 'a'), get(accepted($closed)),
    (map { ok(connect $polling, $at) } 1, 2), events($polling, 4, 5000), ok(connect $polling, $at);
};
sub port { (unpack_sockaddr_in getsockname $_[0])[0] }
sub chosen { my ($s, $holder) = @_; my $at = getsockname $holder; close $holder; bind $s, $at or die $!; $s }
probe failed_connect_frees_a_port_that_the_kernel_has_chosen => sub {
  my ($closed, $l, $unbound) = (bound(tcp()), listener(), tcp());    # the port of that one may have further users
  ok(connect $unbound, getsockname $closed), ok(bound($unbound)), map {
    my @refused = (ok(connect $_, getsockname $closed), yes(my $port = port($_)));
    my $other = tcp();
    @refused, ok(bind $other, pack_sockaddr_in($port, INADDR_LOOPBACK)), ok(connect $_, getsockname $l), yes(port($_) == $port);
  } bound(tcp()), chosen(tcp(), bound(tcp()));
};
probe other_ends_free_that_port_too => sub {
  my ($x, $y, $l, $u) = (linked(bound(tcp())), listener(), udp());
  socket my $fixed, AF_INET, SOCK_DGRAM, 0;
  close lingering($y, 0);
  (map { ok(bind tcp(), getsockname $_) } readable($x), $l), ok(shutdown $l, 0), ok(bind tcp(), getsockname $l), ok(bound($l)),
    map { connect $_, getsockname $u; connect $_, pack 'x16'; yes(port($_)) } udp(), chosen($fixed, udp());
};
probe both_fins_free_that_port_or_leave_it_to_time_wait => sub {
  map {
    my @ends = linked(bound(tcp()));
    my $x = $ends[0];
    shutdown $ends[$_], 1;
    shutdown readable($ends[1 - $_]), 1;
    nap(0.01) until info($x, 'C') == 7;
    my $at = getsockname $x;
    ok(bind tcp(), $at), ok(bound($x)), ok(bind tcp(), $at);
  } 0, 1;
};
probe reset_before_the_accept_frees_the_port => sub {
  my ($l, $s) = (listener(), tcp());
  connect $s, my $at = getsockname $l;
  close lingering($s, 0);
  my $c = accepted(settled($l));
  ok(close $l), ok(bind tcp(), $at);
};
probe unspecified_address_resets_a_connection => sub {
  my ($x, $y, $l) = (linked(), listener());
  ok(connect $x, pack 'x16'), events($x), get($y), pending($x), ok(connect $x, getsockname $l), put($x, 'a'), get(accepted($l)),
    ok(connect $l, pack 'x16'), option($l, SOL_SOCKET, SO_ACCEPTCONN);
};
probe figures_of_a_connection => sub {
  my ($x, $y) = narrow();
  my $queued = sub { ioctl($_[0], 0x5411, my $n = pack 'i', 0) or return error(); unpack 'i', $n };
  put($x, 'abc'), info(settled($y), 'x128 Q'), $queued->($x), yes(info($x, 'x68 L')), yes(info($y, 'x52 L') >= 4),
    yes(fill($x) >= $queued->($x)), yes($queued->($x)), (map { $queued->($_) } listener(), udp(), (pair())[0], (channel())[0]),
    yes(option($y, IPPROTO_TCP, 2) > 536), option(tcp(), IPPROTO_TCP, 2);
};
probe fields_of_tcp_info => sub {
  my ($x, $y, $l) = (linked(), listener(tcp(), 7));
  my @waiting = map { connect my $s = tcp(), getsockname $l; $s } 1, 2;
  my $same = 'C6 x18 L5 x16 L x12 L x4 L2 x8 L x8 q3';    # states, lost packets, MTU, thresholds, bytes
  my $positive = 'x8 L x4 L2 x40 L2 x8 L x12 L x4 q x24 L2';    # timeout, sizes, round trip, windows, pacing, packets
  put($x, 'abc'), get($y), info(settled($y), 'x12 L'), (map { join ',', info($_, $same) } $x, $y, settled($l), tcp()),
    (map { join '', map { $_ > 0 ? '+' : '-' } info($_, $positive) } $x, $y, $l, tcp()), ok(shutdown $x, 1), get($y), info($y, 'x128 Q');
};
probe values_of_options => sub {
  map {
    my ($s, $level, $name, @values) = (tcp(), @$_);
    option($s, $level, $name), map { setsockopt($s, $level, $name, $_) ? option($s, $level, $name) : error() } @values;
  } [0, 24, 5, 0], [1, 18, 9, 0], [6, 7, 0, 2, 128], [6, 9, 1, 2, 30, 300, -1], [6, 23, 5, -1], [6, 25, 16_384, -1];
};
probe unsent_bytes_make_a_socket_full => sub {
  my ($x, $y) = linked(with(tcp(), IPPROTO_TCP, 25, 16_384), with(tcp(), SOL_SOCKET, SO_RCVBUF, 4096));
  my $sent = fill($x);
  my @full = (yes($sent < 200_000), events($x));
  $sent -= length get($y, 99_999) while $sent;
  @full, events($x);
};
probe one_write_stops_near_the_limit_on_unsent_bytes => sub {
  my ($x, $y) = linked(with(tcp(), IPPROTO_TCP, 25, 16_384), with(tcp(), SOL_SOCKET, SO_RCVBUF, 4096));
  my $sent = put(unblock($x), 'x' x 999_999);
  my ($corked, $reader) = linked(with(with(tcp(), IPPROTO_TCP, 25, 16_384), IPPROTO_TCP, 3, 1));
  yes($sent >= 16_384), yes($sent < 200_000), events($x), map { put($corked, 'x' x 5000), events($corked) } 1 .. 3;
};
probe port_is_chosen_at_the_connect => sub {
  my ($s, $l) = (bound(with(tcp(), 0, 24, 1)), listener());
  my $port = sub { yes((unpack_sockaddr_in getsockname $s)[0]) };
  $port->(), ok(connect $s, getsockname $l), $port->();
};
probe low_water_holds_a_reader_back => sub {
  map {
    my ($x, $y) = @$_;
    with($y, SOL_SOCKET, 18, 3);
    put($x, 'a'), events(settled($y)), receive($y, MSG_DONTWAIT), put($x, 'b'),
      yes(child(sub { nap(); put($x, 'cd'); nap(); put($x, 'e'); shutdown $x, 1 })), get($y, 3), get($y), get($y);
  } [linked()], [pair()];
};
probe shutdown_of_datagrams => sub {
  $SIG{PIPE} = 'DEFAULT';
  my @udp = (udp(), udp());
  connect $udp[$_], getsockname $udp[1 - $_] for 0, 1;
  socketpair my $one, my $other, AF_UNIX, SOCK_DGRAM, 0;
  map {
    my ($x, $y) = @$_;
    put($y, 'a'), ok(shutdown $x, 0), events($x), get($x), get($x), length(recv $x, my $b, 9, 0), receive($x, MSG_DONTWAIT),
      put($y, 'b'), put($x, 'c'), ok(shutdown $x, 1), events($x), put($x, 'd'), events($y);
  } \@udp, [$one, $other];
};
probe shutdown_wakes_sockets_without_a_peer => sub {
  socket my $l, AF_UNIX, SOCK_STREAM, 0;
  bind $l, pack_sockaddr_un('s');
  listen $l, 5;
  my $u = udp();
  my $closer = child(sub { nap(); POSIX::_exit(ok(shutdown $u, 2) . ok(shutdown $l, 2) eq 'ENOTCONNok') });
  socket my $s, AF_UNIX, SOCK_STREAM, 0;
  receive($u), ok(accept my $c, $l), status($closer), events($l), ok(connect $s, getsockname $l), ok(accept my $d, unblock($l));
};
