# Stopped processes, queued signals, timers of CPU time, and an exec beside threads.

sub change { my $result = call(61, $_[0], my $status = "\0" x 4, $_[1], 0); $result > 0 ? sprintf '%x', unpack 'i', $status : $result }
sub state_of { (split ' ', text("/proc/$_[0]/stat"))[2] }
sub block { POSIX::sigprocmask(POSIX::SIG_BLOCK, POSIX::SigSet->new(@_)) }
# Returns the code and the value of a pending signal.
sub take {
  my $result = call(128, pack('Q', 1 << $_[0] - 1), my $info = "\0" x 128, pack('q2', $_[1] // 0, 0), 8);
  $result == $_[0] ? join ':', unpack 'x8 i x12 i', $info : $result;
}
# Stops a process once it waits, and continues it.
sub interrupt { my $pid = shift; nap(0.005) until state_of($pid) =~ /[SZ]/; kill STOP => $pid; change($pid, 2); kill CONT => $pid }
# Starts a thread that makes a system call with three arguments, and then pauses for ever.
sub thread {
  my @words = map { unpack 'H*', pack 'Q', $_ } call(9, 0, 8192, 3, 0x22, -1, 0) + 8192, @_;
  (code(sprintf 'bf000f0100 48be%s b838000000 0f05 85c0 7401 c3 48b8%s 48bf%s 48be%s 48ba%s 0f05 b822000000 0f05 ebf7', @words))[1]->();
}

probe stop_and_continuation => sub {
  my ($r, $w) = channel();
  my ($answers, $out) = channel();
  my $child = child(sub { put($out, get($r)); get($r) });
  kill STOP => $child;
  change($child, 2), change($child, 3), state_of($child), put($w, 'a'), events($answers, 1, 50),
    kill(CONT => $child), change($child, 8), change($child, 9), get($answers), put($w, 'b'), change($child, 10);
};
probe signals_of_a_stopped_process => sub {
  my ($first, $second) = map { child(sub { kill STOP => $$; sleep }) } 1, 2;
  map({ change($_, 2) } $first, $second), kill(TERM => $first), nap() * 0, change($first, 1),
    kill(CONT => $first), status($first), kill(KILL => $second), status($second);
};
probe parent_learns_of_a_stop => sub {
  block(POSIX::SIGCHLD);
  my $child = child(sub { kill STOP => $$; sleep });
  take(17, 5), call(247, 1, $child, 0, 2, 0), kill(CONT => $child), take(17, 5), kill(KILL => $child), take(17, 5),
    call(247, 1, $child, 0, 2, 0);
};
probe stop_interrupts_only_some_waits => sub {
  my ($s, $peer) = pair();
  my ($r, $w) = channel();
  map {
    my $wait = $_;
    my $child = child(sub { put($w, $wait->()) });
    interrupt($child);
    get($r);
  } sub { call(232, call(291, 0), my $events = 'x' x 12, 1, 5000) }, sub { take(10, 5) },
    sub { setsockopt $s, SOL_SOCKET, SO_RCVTIMEO, pack 'q2', 5, 0; get($s) }, sub { events($s, 1, 200) };
};
probe stopped_process_takes_no_wake_up => sub {
  my $word = call(9, 0, 4, 3, 0x21, -1, 0);
  my ($stopped, $other) = map {
    my $child = child(sub { call(202, $word, 0, 0, 0) });
    nap(0.005) until state_of($child) eq 'S';
    $child;
  } 1, 2;
  kill STOP => $stopped;
  change($stopped, 2), call(202, $word, 1, 1), status($other), kill(KILL => $stopped);
};
probe stop_from_a_terminal => sub {
  $SIG{TSTP} = 'DEFAULT';
  my ($attended, $orphaned) = map { my $leave = $_; child(sub { $leave->(); kill TSTP => $$ }) } sub { setpgrp }, \&POSIX::setsid;
  change($attended, 2), change($orphaned, 2), kill(KILL => $attended);
};
probe orphan_is_hung_up => sub {
  my ($r, $w) = channel();
  child(sub { POSIX::setsid(); change(child(sub { $SIG{HUP} = sub { put($w, 'hung up') }; setpgrp; kill STOP => $$ }), 2) });
  get($r);
};
probe queue_of_signals => sub {
  block(10, 40);
  sub queue { call(129, 0 + $$, $_[0], pack 'x8 i x12 i x100', -1, $_[1]) }
  map({ queue(10, $_), queue(40, $_) } 7, 8), kill(40, $$), map({ take($_) } 10, 10, 40, 40, 40, 40),
    call(129, 0 + getppid, 0, pack 'x128');
};
probe timers_of_cpu_time => sub {
  map({
    my $which = $_;
    status(child(sub { call(38, $which, pack('q4', 0, 0, 0, 4000), 0); now() while 1 })),
      status(child(sub { call(38, $which, pack('q4', 0, 0, 0, 50_000), 0); nap(0.08) }));
  } 1, 2), call(38, 3, pack('x32'), 0);
};
probe exec_by_the_first_thread => sub {
  status(child(sub { thread(34, 0, 0, 0); exec 'sh', '-c', 'set -- /proc/$$/task/*; exit $#' }));
};
probe exec_by_another_thread => sub {
  my @words = ('/bin/sh', '-c', 'set -- /proc/$$/task/*; echo $# $$ >a');
  my $list = pack 'p3 x8', @words;
  my $child = child(sub { thread(59, unpack('Q', $list), unpack('Q', pack 'p', $list), 0); sleep });
  status($child), yes(text('a') eq "1 $child\n");
};
