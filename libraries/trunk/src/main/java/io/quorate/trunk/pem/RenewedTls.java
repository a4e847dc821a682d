package io.quorate.trunk.pem;

import io.quorate.base.text.Printable;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A TLS context that is made again when its PEM files change.
 *
 * <p>Say an operator replaces the certificate, and a second later the key. In between the files do
 * not fit each other, so the old context stays in use. Only if they do not fit five seconds later
 * is that reported. Connections that are open keep the context that they began with.
 *
 * @param <T> the context
 */
public final class RenewedTls<T> {

  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration EXPIRY_NOTICE = Duration.ofDays(14);
  private static final Duration RENEWAL_TIME = Duration.ofSeconds(5);

  private record Loaded<T>(T context, Credentials credentials, List<String> versions) {}

  private final Path certificate;
  private final Path key;
  private final @Nullable Path trust;
  private final Function<Credentials, T> contexts;
  private volatile Loaded<T> loaded;
  private @Nullable Instant failingSince;

  /**
   * Loads the files; throws IllegalArgumentException if one of them is wrong.
   *
   * @param trust null if the other end needs no certificate
   * @param contexts makes a context, or refuses the files with an IllegalArgumentException
   */
  public RenewedTls(
      Path certificate, Path key, @Nullable Path trust, Function<Credentials, T> contexts) {
    this.certificate = certificate;
    this.key = key;
    this.trust = trust;
    this.contexts = contexts;
    this.loaded = load();
  }

  /** For the next connection; any thread may ask. */
  public T context() {
    return loaded.context();
  }

  private Loaded<T> load() {
    List<String> versions = versions();
    List<X509Certificate> chain = PemFiles.certificates(certificate);
    Credentials credentials =
        new Credentials(
            chain,
            PemFiles.key(key, chain.getFirst()),
            trust == null ? List.of() : PemFiles.certificates(trust));
    return new Loaded<>(contexts.apply(credentials), credentials, versions);
  }

  private List<String> versions() {
    return Stream.of(certificate, key, trust)
        .filter(Objects::nonNull)
        .map(PemFiles::version)
        .toList();
  }

  /**
   * Calls {@link #refresh} twice a second until the thread is interrupted, and passes its result on
   * whenever that changes.
   */
  public void watch(InstantSource clock, Consumer<Optional<String>> changed) {
    Optional<String> problem = Optional.empty();
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        Optional<String> found = refresh(clock.instant()).map(Printable::line);
        if (!found.equals(problem)) {
          problem = found;
          changed.accept(found);
        }
      }
    } catch (InterruptedException _) {
      // Its server is closed.
    }
  }

  /**
   * Loads the files if they have changed and are usable, and returns what an operator should fix.
   * Blocks; for one thread.
   */
  public Optional<String> refresh(Instant now) {
    return Stream.concat(reload(now).stream(), expiry(now).stream()).reduce((a, b) -> a + "; " + b);
  }

  private Optional<String> reload(Instant now) {
    try {
      if (!versions().equals(loaded.versions())) {
        loaded = load();
      }
      failingSince = null;
      return Optional.empty();
    } catch (RuntimeException e) {
      failingSince = Objects.requireNonNullElse(failingSince, now);
      return now.isBefore(failingSince.plus(RENEWAL_TIME))
          ? Optional.empty()
          : Optional.of(
              "the TLS files cannot be reloaded, so the old certificates stay in use: "
                  + e.getMessage());
    }
  }

  private Optional<String> expiry(Instant now) {
    Instant own = loaded.credentials().chainEnd();
    Instant authority = loaded.credentials().authorityEnd();
    boolean isOwn = !authority.isBefore(own);
    Instant end = isOwn ? own : authority;
    return now.plus(EXPIRY_NOTICE).isBefore(end)
        ? Optional.empty()
        : Optional.of(
            "the TLS certificate in %s %s at %s; renew it"
                .formatted(
                    isOwn ? certificate : trust, now.isAfter(end) ? "expired" : "expires", end));
  }
}
