package dev.cascade.jvm.story.store;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.crypto.Cipher;

/** The answers to MySQL's plugins mysql_native_password and caching_sha2_password. */
record MySqlPassword(String text) {
  static final String NATIVE = "mysql_native_password";

  byte[] scrambled(String plugin, byte[] nonce) throws GeneralSecurityException {
    if (text.isEmpty()) {
      return new byte[0];
    }
    boolean isNative = plugin.equals(NATIVE);
    MessageDigest digest = MessageDigest.getInstance(isNative ? "SHA-1" : "SHA-256");
    byte[] once = digest.digest(text.getBytes(StandardCharsets.UTF_8));
    byte[] twice = digest.digest(once);
    digest.update(isNative ? nonce : twice);
    return Wire.xor(once, digest.digest(isNative ? twice : nonce));
  }

  /** For a server that has not cached it yet, and has sent its public key. */
  byte[] encrypted(String key, byte[] nonce) throws GeneralSecurityException {
    byte[] encoded = Base64.getMimeDecoder().decode(key.replaceAll("-----[^-]+-----", ""));
    Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(encoded)));
    return cipher.doFinal(Wire.xor((text + "\0").getBytes(StandardCharsets.UTF_8), nonce));
  }
}
