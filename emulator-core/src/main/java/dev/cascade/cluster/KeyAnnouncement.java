package dev.cascade.cluster;

import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIMatcher;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.remote.artery.tcp.ConfigSSLEngineProvider;

/**
 * Artery's TLS, with the key's fingerprint as the server name. A client with another key ends the
 * handshake before it shows its certificate, so only this name tells the server why. The name
 * grants nothing: the certificates alone decide.
 */
final class KeyAnnouncement extends ConfigSSLEngineProvider {
  private final SNIHostName own;
  private final Consumer<String> notices;

  KeyAnnouncement(ActorSystem system, String fingerprint, Consumer<String> notices) {
    super(system);
    this.own = new SNIHostName(fingerprint + ".cascade");
    this.notices = notices;
  }

  @Override
  public SSLEngine createClientSSLEngine(String host, int port) {
    SSLEngine engine = super.createClientSSLEngine(host, port);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setServerNames(List.of(own));
    engine.setSSLParameters(parameters);
    return engine;
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    SSLEngine engine = super.createServerSSLEngine(host, port);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setSNIMatchers(
        List.of(
            new SNIMatcher(StandardConstants.SNI_HOST_NAME) {
              @Override
              public boolean matches(SNIServerName announced) {
                if (!own.equals(announced)) {
                  notices.accept("refused: a connection whose keys differ from those of this JVM");
                }
                return true; // the client must get the certificate to see the difference, too
              }
            }));
    engine.setSSLParameters(parameters);
    return engine;
  }
}
