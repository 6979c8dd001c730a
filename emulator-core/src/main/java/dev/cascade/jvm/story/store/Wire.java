package dev.cascade.jvm.story.store;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** A connection to a store. */
final class Wire implements Closeable {
  /** Emulated time; a server at rest answers at once, unless a lock holds it up. */
  private static final int TIMEOUT_MILLIS = 10_000;

  private static final int BUFFER_BYTES = 1 << 16;

  /** No host's files can hold more. */
  private static final int MESSAGE_BYTES_MAX = 256 << 20;

  /** An empty user stands for the usual one. */
  record Login(int port, String user, String password) {
    String userOr(String usual) {
      return user.isEmpty() ? usual : user;
    }
  }

  final String host;
  final Login login;
  final DataInputStream in;
  final DataOutputStream out;
  private final Socket socket = new Socket();

  Wire(String host, Login login) throws IOException {
    this.host = host;
    this.login = login;
    socket.connect(new InetSocketAddress(host, login.port), TIMEOUT_MILLIS);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
  }

  ByteBuffer next(int length) throws IOException {
    if (length < 0 || length > MESSAGE_BYTES_MAX) {
      throw new IOException("it has another protocol");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return ByteBuffer.wrap(bytes);
  }

  /** Takes the next bytes as text, or in hexadecimal if they are no UTF-8. */
  static String text(ByteBuffer buffer, int length) {
    int at = buffer.arrayOffset() + buffer.position();
    buffer.position(buffer.position() + length);
    String text = new String(buffer.array(), at, length, StandardCharsets.UTF_8);
    return text.indexOf('\uFFFD') < 0
        ? text
        : HexFormat.of().formatHex(buffer.array(), at, at + length);
  }

  /** Repeats the mask as far as needed. */
  static byte[] xor(byte[] bytes, byte[] mask) {
    byte[] mixed = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      mixed[i] = (byte) (bytes[i] ^ mask[i % mask.length]);
    }
    return mixed;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
