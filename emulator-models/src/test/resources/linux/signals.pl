# Probes of signals: masks, handlers, interrupted calls and alarms.
use POSIX qw(SIGUSR1 SIGUSR2 SIGALRM SIGCHLD SA_RESTART SA_RESETHAND SA_NODEFER);
my @seen;
sub set { my $bits = 0; $bits |= 1 << $_ - 1 for @_; pack 'Q', $bits }
sub block { call(14, 0, set(@_), 0, 8) }
sub allow { call(14, 1, set(@_), 0, 8) }
sub mask { call(14, 0, 0, my $set = set(), 8); sprintf '%x', unpack 'Q', $set }
sub pending { call(127, my $set = set(), 8); sprintf '%x', unpack 'Q', $set }

# Perl runs such a handler at once, and not between two statements.
sub handle {
  my ($signal, $flags, $code) = @_;
  POSIX::sigaction($signal, POSIX::SigAction->new($code // sub { push @seen, $_[0] }, POSIX::SigSet->new, $flags // 0));
}

# Returns the result of a call that a repeated alarm interrupts.
sub interrupted {
  my ($flags, $code) = @_;
  $SIG{ALRM} = sub { };
  call(13, SIGALRM, 0, my $action = "\0" x 32, 8);
  substr($action, 8, 8) |= pack 'Q', $flags;
  call(13, SIGALRM, $action, 0, 8);
  timer(0.01, 0.01);
  my @results = $code->();
  timer(0);
  @results;
}

probe blocked_signals_merge => sub {
  handle(SIGUSR1);
  block(SIGUSR1, 9);
  kill USR1 => $$ for 1, 2;
  mask(), pending(), scalar(@seen), allow(SIGUSR1), "@seen", pending();
};
probe order_of_handlers => sub {
  handle($_) for SIGUSR1, SIGUSR2;
  block(SIGUSR1, SIGUSR2);
  kill $_ => $$ for SIGUSR2, SIGUSR1;
  allow(SIGUSR1, SIGUSR2), "@seen";
};
probe mask_in_a_handler => sub {
  handle(SIGUSR1, 0, sub { push @seen, mask() });
  handle(SIGUSR2, SA_NODEFER, sub { push @seen, mask() });
  kill $_ => $$ for SIGUSR1, SIGUSR2;
  "@seen", mask();
};
probe handler_for_one_signal => sub {
  status(child(sub { handle(SIGUSR1, SA_RESETHAND); kill USR1 => $$ for 1, 2 }));
};
probe ignoring_drops_a_pending_signal => sub {
  block(SIGUSR1);
  kill USR1 => $$;
  my $before = pending();
  $SIG{USR1} = 'IGNORE';
  my $after = pending();
  kill USR1 => $$;
  $before, $after, pending();
};
probe invalid_signals => sub {
  call(13, 9, "\0" x 32, 0, 8), call(13, 65, 0, 0, 8), call(62, 0 + $$, 65), call(14, 7, set(), 0, 8);
};
probe fork_keeps_only_the_mask => sub {
  block(SIGUSR1);
  kill USR1 => $$;
  my ($r, $w) = channel();
  child(sub { put($w, join ' ', mask(), pending(), alarm 0) });
  get($r);
};
probe suspension => sub {
  handle(SIGUSR1, SA_RESTART);
  block(SIGUSR1);
  child(sub { kill USR1 => getppid });
  call(130, set(), 8), "@seen", mask();
};
probe timed_wait => sub {
  block(SIGCHLD);
  my $none = call(128, set(SIGCHLD), 0, pack('q2', 0, 1e6), 8);
  my $pid = child(sub { POSIX::_exit(7) });
  my $info = "\0" x 128;
  $none, call(128, set(SIGCHLD), $info, 0, 8), unpack('x8 i x12 i', $info), yes($pid == unpack 'x16 i', $info);
};
probe read_is_interrupted => sub { my ($r, $w) = channel(); interrupted(0, sub { get($r) }) };
probe read_restarts => sub {
  my ($r, $w) = channel();
  child(sub { nap(0.05); put($w, 'late') });
  interrupted(SA_RESTART, sub { get($r) });
};
probe wait_restarts => sub {
  my $pid = child(sub { nap(0.05) });
  interrupted(SA_RESTART, sub { yes(call(61, $pid, 0, 0, 0) == $pid) });
};
probe some_calls_never_restart => sub {
  my ($x, $y) = pair();
  setsockopt $x, SOL_SOCKET, SO_RCVTIMEO, pack 'q2', 5, 0;
  interrupted(SA_RESTART, sub {
    call(7, 0, 0, 5000), call(34), call(232, call(291, 0), my $b = "\0" x 12, 1, 5000), get($x);
  });
};
probe interrupted_write_counts_its_bytes => sub {
  my ($r, $w) = channel();
  interrupted(SA_RESTART, sub { my $n = put($w, 'x' x 2**21); yes($n > 0 && $n < 2**21) });
};
probe rest_of_a_sleep => sub {
  my $rest = "\0" x 16;
  interrupted(0, sub { call(35, pack('q2', 100, 0), $rest) }), yes(abs(95 - unpack 'q', $rest) < 6);
};
probe rest_of_a_select => sub {
  my @rests = map { pack 'q2', 100, 0 } 1, 2;
  interrupted(0, sub { call(23, 0, 0, 0, 0, $rests[0]), call(271, 0, 0, $rests[1], 0, 8) }),
    map { yes(unpack('q', $_) < 100) } @rests;
};
probe mask_of_a_poll => sub {
  handle(SIGUSR1);
  block(SIGUSR1);
  map { kill USR1 => $$; call(271, 0, 0, pack('q2', $_, 0), set(), 8), scalar(@seen), mask() } 5, 0;
};
probe alarms => sub {
  alarm 100;
  yes(alarm(0) > 90), alarm(0), status(child(sub { timer(0.01); sleep 5 }));
};
probe alarm_outlasts_exec => sub { status(child(sub { timer(0.05); exec 'sleep', 5 })) };
probe broken_pipe => sub {
  my ($r, $w) = channel();
  close $r;
  my $status = status(child(sub { put($w, 'x') }));
  handle(13);
  $status, put($w, 'x'), "@seen";
};
probe signal_descriptor => sub {
  block(SIGUSR1);
  my $d = call(289, -1, set(SIGUSR1), 8, O_NONBLOCK);
  my $info = "\0" x 128;
  call(0, $d, $info, 128), kill(USR1 => $$), call(0, $d, $info, 128), unpack('i', $info),
    yes($$ == unpack 'x12 i', $info), pending();
};
probe edges_of_a_signal_descriptor => sub {
  block(SIGUSR1);
  my ($d, $epoll) = (call(289, -1, set(SIGUSR1), 8, 0), call(291, 0));
  call(233, $epoll, 1, $d, pack 'L Q', 0x80000001, 0);
  my $b = "\0" x 128;
  map { kill USR1 => $$; call(232, $epoll, $b, 1, 0), call(232, $epoll, $b, 1, 0), call(0, $d, $b, 128) } 1, 2;
};
probe handler_ends_a_spin => sub {
  my $done;
  $SIG{ALRM} = sub { $done = 1 };
  timer(0.01);
  1 until $done;
  'ended';
};
probe handler_has_its_own_vector_registers => sub {
  my ($at, $run) = code('
    4c8d05f9000000 41c700807f0000    # r8 = start + 256; [r8] = a mode that rounds to zero
    410fae10 66410f6e28              # ldmxcsr [r8]; movd xmm5, [r8]
    b827000000 0f05 89c7 be0a000000 b83e000000 0f05    # kill(getpid(), SIGUSR1)
    410fae18 66410f7e6804 c3         # stmxcsr [r8]; movd [r8 + 4], xmm5; ret
    4c8d05c2000000                   # the handler, at 55: r8 = start + 256
    410fae5808 66410f7e680c          # stmxcsr [r8 + 8]; movd [r8 + 12], xmm5
    660f76ed c3                      # pcmpeqd xmm5, xmm5; ret
    b80f000000 0f05                  # its restorer, at 78: rt_sigreturn()
  ');
  call(13, SIGUSR1, pack('Q4', $at + 55, 0x4000000, $at + 78, 0), 0, 8);
  $run->();
  map { sprintf '%x', $_ } unpack 'L4', peek($at + 256, 16);
};
