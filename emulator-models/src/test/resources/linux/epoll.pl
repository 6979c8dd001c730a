# Probes of epoll: what wakes an edge-triggered interest, the order of reports, and nesting.
use constant {IN => 1, OUT => 4, RDHUP => 0x2000, EXCLUSIVE => 1 << 28, ONCE => 1 << 30, EDGE => 1 << 31};
sub number { ref $_[0] ? fileno $_[0] : $_[0] }
sub watch { call(233, $_[0], $_[4] // 1, number($_[1]), pack 'L Q', $_[2], $_[3] // 0) }
sub watching { my $epoll = call(291, 0); watch($epoll, @_); $epoll }

# The reports as data:events, once all packets have arrived.
sub ready {
  nap(0.01);
  my $n = call(232, $_[0], my $b = "\0" x 96, $_[1] // 8, 0);
  join(',', map { sprintf '%2$d:%1$x', unpack 'L Q', substr $b, 12 * $_ } 0 .. $n - 1) || 'none';
}

sub edges_of_a_stream {
  my ($x, $y) = @_;
  my ($in, $both) = map { watching($y, EDGE | RDHUP | $_) } IN, IN | OUT;
  map { $_->(); ready($in) . '/' . ready($both) } sub { }, sub { put($x, 'abc') }, sub { get($y, 1) },
    sub { setsockopt $y, SOL_SOCKET, SO_KEEPALIVE, 1 }, sub { put($y, 'de') }, sub { recv $x, my $b, 2, MSG_PEEK },
    sub { get($x, 1) }, sub { get($x, 1) }, sub { put($x, 'f') }, sub { shutdown $x, 1 }, sub { get($y) }, sub { close $x };
}
sub edges_of_a_full_stream {
  my ($x, $y) = @_;
  put($y, 'a');
  my $sent = fill($x);
  my ($in, $out) = map { watching($x, EDGE | $_) } IN, OUT;
  my @before = (ready($in), ready($out));
  $sent -= length get($y, 99_999) while $sent;
  @before, ready($in), ready($out), ready($out);
}

probe edges_of_tcp => sub { edges_of_a_stream(linked()) };
probe edges_of_a_unix_stream => sub { edges_of_a_stream(pair()) };
probe edges_of_full_tcp => sub { edges_of_a_full_stream(narrow()) };
probe edges_of_a_full_unix_stream => sub { edges_of_a_full_stream(pair()) };
probe small_read_leaves_a_unix_stream_full => sub { my ($x, $y) = pair(); fill($x); get($y), events($x) };
probe edges_of_a_connect_and_a_reset => sub {
  my ($l, $s) = (listener(), unblock(tcp()));
  my $epoll = watching($s, EDGE | IN | OUT | RDHUP);
  ready($epoll), ok(connect $s, getsockname $l), ready($epoll), ready($epoll), ok(close $l), ready($epoll), ready($epoll);
};
probe edges_of_listeners => sub {
  socket my $unix, AF_UNIX, SOCK_STREAM, 0;
  bind $unix, pack_sockaddr_un('s');
  listen $unix, 5;
  map {
    my ($l, $epoll) = ($_, watching($_, EDGE | IN));
    my @clients = map { socket my $s, sockaddr_family(getsockname $l), SOCK_STREAM, 0; connect $s, getsockname $l; $s } 1, 2;
    ready($epoll), ok(accept my $c, $l), ready($epoll);
  } listener(), $unix;
};
probe edges_of_unix_datagrams => sub {
  socketpair my $x, my $y, AF_UNIX, SOCK_DGRAM, 0;
  my $epoll = watching($y, EDGE | IN);
  put($x, 'a'), ready($epoll), put($y, 'b'), get($x), ready($epoll), put($x, 'c'), ready($epoll);
};
probe edges_of_a_writer_to_a_pipe => sub {
  my ($r, $w) = channel();
  my $epoll = watching($w, EDGE | OUT);
  ready($epoll), put($w, 'a'), get($r), ready($epoll), yes(fill($w)), get($r, 1), ready($epoll), length get($r, 9000), ready($epoll);
};
probe edges_of_an_event_counter => sub {
  my $counter = call(290, 2, 1);
  my ($in, $out) = map { watching($counter, EDGE | $_) } IN, OUT;
  map { $_->(); ready($in) . '/' . ready($out) } sub { }, sub { call(0, $counter, my $b = "\0" x 8, 8) },
    sub { call(1, $counter, pack('Q', 1), 8) };
};
probe order_is_that_of_the_first_wake_ups => sub {
  my ($epoll, @pipes) = (call(291, 0), map { [channel()] } 0 .. 3);
  watch($epoll, $pipes[$_][0], $_ == 1 ? EDGE | IN : IN, $_) for 0 .. 3;
  put($pipes[$_][1], 'a') for 3, 1, 0, 3;
  ready($epoll, 1), put($pipes[2][1], 'a'), watch($epoll, $pipes[0][0], IN, 0, 3), ready($epoll), ready($epoll, 2), ready($epoll);
};
probe nested_levels_and_edges => sub {
  my ($r, $w) = channel();
  my $inner = watching($r, IN);
  my ($level, $edge) = map { watching($inner, $_) } IN | OUT, EDGE | IN;
  map { $_->(); ready($level) . '/' . ready($edge) } sub { }, sub { put($w, 'a') }, sub { ready($inner) }, sub { put($w, 'b') },
    sub { get($r) }, sub { watch($inner, $w, ONCE | OUT) }, sub { ready($inner) }, sub { put($w, 'c'); call(3, $inner) };
};
probe nested_timer_ends_a_wait => sub {
  my $timer = call(283, 1, 0);
  my $outer = watching(watching($timer, EDGE | IN), EDGE | IN);
  call(286, $timer, 0, pack('q4', 0, 0, 0, 2e7), 0), call(232, $outer, my $b = "\0" x 12, 1, 5000), ready($outer);
};
probe nesting_has_limits => sub {
  my @all = map { call(291, 0) } 0 .. 5;
  watch($all[0], $all[0], IN), (map { watch($all[$_], $all[$_ + 1], IN) } reverse 0 .. 4), watch($all[3], $all[2], IN);
};
probe exclusive_interest_cannot_change => sub {
  my ($epoll, $r, $w) = (call(291, 0), channel());
  watch($epoll, $r, EXCLUSIVE | ONCE | IN), watch($epoll, call(291, 0), EXCLUSIVE | IN), watch($epoll, $r, EXCLUSIVE | IN),
    watch($epoll, $r, IN, 0, 3), watch($epoll, $w, OUT), watch($epoll, $w, EXCLUSIVE | OUT, 0, 3), watch($epoll, $r, 0, 0, 2);
};
probe exclusive_interests_wake_until_one_has_a_waiter => sub {
  my ($r, $w) = channel();
  my @all = map { watching($r, EXCLUSIVE | IN) } 0 .. 2;
  my $waiter = child(sub { call(232, $all[1], my $b = "\0" x 12, 1, 5000) });
  nap(0.01) until text("/proc/$waiter/stat") =~ /\) S /;
  put($w, 'a'), status($waiter), map { ready($_) } @all;
};
