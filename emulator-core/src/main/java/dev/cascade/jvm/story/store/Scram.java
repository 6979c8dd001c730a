package dev.cascade.jvm.story.store;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The client's side of SCRAM-SHA-256 (RFC 5802). Nobody listens in, so its nonce is fixed. */
final class Scram {
  static final String FIRST = "n=,r=cascade";
  static final String HEADER = "n,,";

  private Scram() {}

  static String answerTo(String challenge, String password) throws GeneralSecurityException {
    String[] parts = challenge.split(",", -1);
    byte[] salt = Base64.getDecoder().decode(parts[1].substring(2));
    int rounds = Integer.parseInt(parts[2].substring(2));
    byte[] salted =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
            .generateSecret(new PBEKeySpec(password.toCharArray(), salt, rounds, 256))
            .getEncoded();
    byte[] key = mac(salted, "Client Key");
    String answer = "c=biws," + parts[0];
    byte[] signature =
        mac(
            MessageDigest.getInstance("SHA-256").digest(key),
            String.join(",", FIRST, challenge, answer));
    return answer + ",p=" + Base64.getEncoder().encodeToString(Wire.xor(key, signature));
  }

  private static byte[] mac(byte[] key, String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
  }
}
