# Helpers for the scripts of LinuxNetworkScenarioTest. All sockets are on the loopback interface.
$SIG{PIPE} = 'IGNORE';
sub bound { bind $_[0], pack_sockaddr_in(0, INADDR_LOOPBACK) or die $!; $_[0] }
sub with { setsockopt $_[0], $_[1], $_[2], $_[3] or die $!; $_[0] }
sub option { unpack 'i', getsockopt($_[0], $_[1], $_[2]) // return error() }
sub listener { listen my $s = bound($_[0] // tcp()), $_[1] // 5; $s }
sub accepted { accept my $s, $_[0] or die $!; $s }
sub linked { my $l = listener($_[1]); connect my $s = $_[0] // tcp(), getsockname $l; $s, accepted($l) }
sub narrow { linked(with(tcp(), SOL_SOCKET, SO_SNDBUF, 16_384), with(tcp(), SOL_SOCKET, SO_RCVBUF, 4096)) }
sub lingering { with($_[0], SOL_SOCKET, SO_LINGER, pack 'i2', 1, $_[1]) }
sub pending { local $! = option($_[0], SOL_SOCKET, SO_ERROR); error() }

# A socket whose SYN a full backlog has dropped, and its listener.
sub stuck {
  my $l = listener(tcp(), 0);
  connect our $first = tcp(), getsockname $l;
  connect unblock($_[0]), getsockname readable($l);
  $_[0], $l;
}

# Writes until nothing more fits, and returns the number of bytes.
sub fill {
  my ($s, $sum) = (unblock($_[0]), 0);
  while (events($s, 4, 100) ne '0x0') {
    while (my $n = syswrite $s, 'x' x 4096) { $sum += $n }
  }
  $sum;
}
