package dev.cascade.models.jvm;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/** Two TLS engines that talk through buffers, with a new self-signed RSA key. */
final class TlsPair {
  private static final int SEQUENCE = 0x30;
  private static final int BUFFER_BYTES = 1 << 16;

  /** More than the records of a handshake. */
  private static final int ROUNDS = 30;

  final SSLContext context = SSLContext.getInstance("TLS");
  private final CRC32 wire = new CRC32();

  TlsPair() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(1024); // the cheapest that TLS accepts
    KeyPair pair = generator.generateKeyPair();
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry("key", pair.getPrivate(), new char[1], new Certificate[] {certify(pair)});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, new char[1]);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
  }

  /** RFC 5280, section 4.1. */
  private static Certificate certify(KeyPair pair) throws Exception {
    byte[] sha256WithRsa = HexFormat.of().parseHex("300d06092a864886f70d01010b0500");
    byte[] name = new X500Principal("CN=probe").getEncoded();
    byte[] validity = der(SEQUENCE, time("700101000000Z"), time("491231000000Z"));
    byte[] body =
        der(
            SEQUENCE,
            der(2, new byte[] {1}),
            sha256WithRsa,
            name,
            validity,
            name,
            pair.getPublic().getEncoded());
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(pair.getPrivate());
    signature.update(body);
    return CertificateFactory.getInstance("X.509")
        .generateCertificate(
            new ByteArrayInputStream(
                der(SEQUENCE, body, sha256WithRsa, der(3, new byte[1], signature.sign()))));
  }

  private static byte[] time(String text) {
    return der(0x17, text.getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Stream.of(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Stream.of(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  /** Returns the protocol and the text as the server sees them. */
  String send(String protocol, String text) throws IOException {
    SSLEngine client = context.createSSLEngine("probe", 443);
    SSLEngine server = context.createSSLEngine();
    client.setUseClientMode(true);
    client.setEnabledProtocols(new String[] {protocol});
    server.setUseClientMode(false);
    ByteBuffer sent = StandardCharsets.UTF_8.encode(text);
    ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer up = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer down = ByteBuffer.allocate(BUFFER_BYTES);
    for (int i = 0; i < ROUNDS; i++) {
      client.wrap(sent, up);
      deliver(up, server, received);
      server.wrap(ByteBuffer.allocate(0), down);
      deliver(down, client, received);
    }
    return server.getSession().getProtocol() + " " + StandardCharsets.UTF_8.decode(received.flip());
  }

  private void deliver(ByteBuffer records, SSLEngine target, ByteBuffer received)
      throws IOException {
    wire.update(records.array(), 0, target.unwrap(records.flip(), received).bytesConsumed());
    records.compact();
    for (Runnable task = target.getDelegatedTask();
        task != null;
        task = target.getDelegatedTask()) {
      task.run();
    }
  }

  /** The checksum of all records so far. */
  long checksum() {
    return wire.getValue();
  }
}
