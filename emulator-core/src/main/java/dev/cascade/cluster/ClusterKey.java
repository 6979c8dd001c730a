package dev.cascade.cluster;

import dev.cascade.random.Hash64;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The key that all JVMs of a cluster share, as a PKCS12 store with a password beside it. Each
 * proves to the other that it has the key before a message is read (TLS 1.3, both sides
 * authenticated). Any holder of the key folder can join the cluster; host names are not checked.
 */
public final class ClusterKey {
  private static final String STORE = "cluster.p12";
  private static final String PASSWORD = "password";

  private final Path store;
  private final String password;

  private ClusterKey(Path store, String password) {
    this.store = store;
    this.password = password;
  }

  /**
   * Makes a new key with the JDK's keytool, readable by this user only.
   *
   * @throws ClusterException if the folder has keys already or cannot be written
   */
  public static void make(Path folder) {
    Path store = folder.resolve(STORE);
    Path password = folder.resolve(PASSWORD);
    if (Files.exists(store) || Files.exists(password)) {
      throw new ClusterException(
          "(%s) has keys already. Maybe use them, or name another folder.".formatted(folder));
    }
    try {
      Files.createDirectories(folder);
      writeForOwner(password, random());
      keytool(store, password);
      restrictToOwner(store);
    } catch (IOException refused) {
      remove(store);
      remove(password);
      throw new ClusterException(
          "No keys could be made in (%s): %s. Maybe free some disk space, or name another folder?"
              .formatted(folder, refused));
    }
  }

  /** Half a key would make the next attempt refuse the folder. */
  private static void remove(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException kept) {
      // the failure that led here is the one to report
    }
  }

  /** 192 random bits as text. */
  static String random() {
    byte[] bytes = new byte[24];
    new SecureRandom().nextBytes(bytes);
    return Base64.getUrlEncoder().encodeToString(bytes);
  }

  private static void writeForOwner(Path file, String text) throws IOException {
    Files.createFile(file);
    restrictToOwner(file);
    Files.writeString(file, text);
  }

  private static void restrictToOwner(Path file) throws IOException {
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
  }

  private static void keytool(Path store, Path password) throws IOException {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair",
            "-alias",
            "cascade",
            "-dname",
            "CN=cascade",
            "-keyalg",
            "EC",
            "-groupname",
            "secp256r1",
            "-validity",
            "3650",
            "-storetype",
            "PKCS12",
            "-keystore",
            store.toString(),
            "-storepass:file",
            password.toString()); // not on the command line, which all can see
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said;
    try (InputStream out = process.getInputStream()) {
      said = new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("keytool said: " + said);
    }
  }

  static ClusterKey read(Path folder) {
    Path file = folder.resolve(PASSWORD);
    try {
      if (isOpenToOthers(file)) {
        throw new ClusterException(
            "Other users can read (%s). Maybe: chmod 600 '%s'".formatted(file, file));
      }
      Path store = folder.resolve(STORE);
      if (!Files.isReadable(store)) {
        throw new NoSuchFileException(store.toString());
      }
      return new ClusterKey(store, Files.readString(file).strip());
    } catch (IOException missing) {
      throw new ClusterException(
          "There are no keys in (%s). Maybe make them with: ./cascade node --make-keys %s"
              .formatted(folder, folder));
    }
  }

  private static boolean isOpenToOthers(Path file) throws IOException {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return false;
    }
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
    return permissions.contains(PosixFilePermission.OTHERS_READ)
        || permissions.contains(PosixFilePermission.GROUP_READ);
  }

  /** Returns a hash of the public certificate, which tells keys apart. */
  String fingerprint() {
    try {
      KeyStore keys = KeyStore.getInstance(store.toFile(), password.toCharArray());
      byte[] certificate = keys.getCertificate(keys.aliases().nextElement()).getEncoded();
      return HexFormat.of().toHexDigits(Hash64.of(certificate));
    } catch (IOException | GeneralSecurityException unreadable) {
      throw new ClusterException(
          "The key (%s) is damaged, or the password beside it belongs to another key. Maybe copy the whole folder again?"
              .formatted(store));
    }
  }

  /**
   * Returns Artery's TLS settings. Mutual authentication is the default, but is set explicitly
   * because security depends on it.
   */
  Map<String, Object> config() {
    String engine = "pekko.remote.artery.ssl.config-ssl-engine.";
    Map<String, Object> config = new LinkedHashMap<>();
    config.put("pekko.remote.artery.transport", "tls-tcp");
    config.put(engine + "key-store", store.toString());
    config.put(engine + "key-store-password", password);
    config.put(engine + "key-password", password);
    config.put(engine + "trust-store", store.toString());
    config.put(engine + "trust-store-password", password);
    config.put(engine + "require-mutual-authentication", "on");
    return config;
  }
}
