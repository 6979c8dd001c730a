package dev.cascade.models.code;

import dev.cascade.engine.agent.Sentry;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** An HTTP/1.1 client without redirects, cookies and proxy, over the emulated network. */
final class HostHttpClient extends HttpClient {
  private final Exchanges exchanges;
  private final Sentry sentry;
  private final @Nullable Duration connectTimeout;

  HostHttpClient(Exchanges exchanges, Sentry sentry, @Nullable Duration connectTimeout) {
    this.exchanges = exchanges;
    this.sentry = sentry;
    this.connectTimeout = connectTimeout;
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler) {
    throw sentry.refuseToBlock("HttpClient.send");
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler) {
    sentry.checkTurn("HttpClient");
    return exchanges.begin(request, handler, connectTimeout);
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler, @Nullable PushPromiseHandler<T> pushes) {
    return sendAsync(request, handler);
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return Optional.ofNullable(connectTimeout);
  }

  @Override
  public Version version() {
    return Version.HTTP_1_1;
  }

  @Override
  public Redirect followRedirects() {
    return Redirect.NEVER;
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return Optional.empty();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return Optional.empty();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return Optional.empty();
  }

  @Override
  public Optional<Executor> executor() {
    return Optional.empty();
  }

  @Override
  public SSLContext sslContext() {
    throw new UnsupportedOperationException("TLS is not emulated.");
  }

  @Override
  public SSLParameters sslParameters() {
    return new SSLParameters();
  }
}
